/** The one parser for dates and times that people write: in course.json, flags, tables and forms. */
import { Temporal } from 'temporal-polyfill';

/** A time in ISO 8601, or a message that starts with the quoted text. The caller adds the file, row and column. */
export type ParsedTime =
  | { readonly value: string; readonly problem?: undefined }
  | { readonly value?: undefined; readonly problem: string };

/** In ISO 8601. `clock` and `offset` are empty if the text has none. */
interface Parts {
  readonly date: string;
  readonly clock: string;
  readonly offset: string;
}

const MAX_LENGTH = 100;
const MONTHS = 'january february march april may june july august september october november december'.split(
  ' ',
);
const WEEKDAY = /^(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*\.?,? /;
const CLOCK =
  /^(.+?\d\.?)(?:t|,? (?:at )?)(\d{1,2})(?:[:.](\d\d)(?:[:.](\d\d(?:[.,]\d{1,9})?))?|(?= ?[ap]))(?: ?([ap])\.?m\.?)? ?(z|utc|gmt)?(?:([+-])(\d\d?)(?::?(\d\d))?)?$/;
/** As `git log` prints it: the year follows the time of day. */
const YEAR_LAST = /^([a-z]+ \d\d?) (\d\d:\d\d:\d\d(?: utc| gmt)?) (\d{4})/;

/** A date, with the time of day and the offset if the text has them. */
export function parseDateOrTime(text: string): ParsedTime {
  const parts = parseParts(text);
  if (typeof parts === 'object') return { value: format(parts) };
  return fail(text, parts ?? 'is not a date or time; write one such as 2027-03-12 or 2027-03-12 23:59');
}

/** A date without a time of day. */
export function parseDate(text: string): ParsedTime {
  const parts = parseParts(text);
  if (typeof parts !== 'object') return fail(text, parts ?? 'is not a date; write one such as 2027-03-12');
  return parts.clock === ''
    ? { value: parts.date }
    : fail(text, `has a time of day; write only ${parts.date}`);
}

/** A minute on the clocks of `timeZone`, such as `2020-02-23T23:59`. A time with an offset is converted. */
export function parseLocalTime(text: string, timeZone: string): ParsedTime {
  const parts = parseParts(text);
  if (typeof parts !== 'object')
    return fail(text, parts ?? 'is not a local time; write one such as 2027-03-12 23:59');
  if (parts.clock === '') return fail(text, `has no time of day; write one such as ${parts.date} 23:59`);
  const local =
    parts.offset === '' ? format(parts) : Temporal.Instant.from(format(parts)).toString({ timeZone });
  return { value: local.slice(0, 'YYYY-MM-DDThh:mm'.length) };
}

/** An instant in UTC. Without `timeZone`, the text must have an offset. */
export function parseInstant(text: string, timeZone?: string): ParsedTime {
  const parts = parseParts(text);
  if (typeof parts === 'string') return fail(text, parts);
  if (parts?.offset) return { value: Temporal.Instant.from(format(parts)).toString() };
  if (timeZone === undefined)
    return fail(text, 'is not a time with an offset; write one such as 2020-02-20T22:10:00Z');
  if (parts === undefined) return fail(text, 'is not a time; write one such as 2027-03-12 23:59');
  return {
    value: Temporal.PlainDateTime.from(format(parts)).toZonedDateTime(timeZone).toInstant().toString(),
  };
}

/** When work arrived, in UTC. A time that the clocks skip or repeat needs its offset. */
export function parseArrival(text: string, timeZone: string): ParsedTime {
  const parts = parseParts(text);
  if (typeof parts !== 'object' || parts.offset !== '' || parts.clock === '')
    return parseInstant(text, timeZone);
  const local = Temporal.PlainDateTime.from(format(parts));
  const first = local.toZonedDateTime(timeZone, { disambiguation: 'earlier' });
  const second = local.toZonedDateTime(timeZone, { disambiguation: 'later' });
  if (first.equals(second)) return { value: first.toInstant().toString() };
  const what = first.toPlainDateTime().equals(local) ? 'occurs twice' : 'does not exist';
  const forms = [first, second].map(({ offset }) => format({ ...parts, offset }));
  return fail(text, `${what} in ${timeZone}, because the clocks change; write ${forms.join(' or ')}`);
}

function fail(text: string, problem: string): ParsedTime {
  return { problem: `"${text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text}" ${problem}` };
}

function format({ date, clock, offset }: Parts): string {
  return clock === '' ? date : `${date}T${clock}${offset}`;
}

/** Returns a message if the text is ambiguous, and undefined if it is no time at all. */
function parseParts(written: string): Parts | string | undefined {
  if (written.length > MAX_LENGTH) return undefined;
  const text = written
    .trim()
    .toLowerCase()
    .replace(/\s+/g, ' ')
    .replace(WEEKDAY, '')
    .replace(YEAR_LAST, '$1 $3 $2');
  if (/^\d{5}([.,]\d+)?$/.test(text))
    return "is a spreadsheet's number for a date; format the column as YYYY-MM-DD hh:mm";
  const [, day = text, hour, minute = '00', second, half, utc, sign, hours = '0', minutes = '00'] =
    CLOCK.exec(text) ?? [];
  const [date, other] = possibleDates(day);
  if (date === undefined && /^\d{4}-\d\d-\d\d$/.test(day))
    return 'is not in the calendar; check the day and month';
  if (date === undefined) return parseRareIso(written);
  if (other !== undefined) return `can mean ${date} or ${other}; write the date as YYYY-MM-DD`;
  if (hour === undefined) return { date, clock: '', offset: '' };
  if (Number(hour) > (half ? 12 : 23) || Number(hours) > 23) return undefined;
  if ([minute, second ?? '00', minutes].some((part) => part >= '60')) return parseRareIso(written);
  const hourOfDay = half ? (Number(hour) % 12) + (half === 'p' ? 12 : 0) : hour;
  return {
    date,
    clock: `${pad(hourOfDay)}:${minute}${second ? `:${second.replace(',', '.')}` : ''}`,
    offset: sign ? `${sign}${pad(hours)}:${minutes}` : utc ? 'Z' : '',
  };
}

/** Forms of ISO 8601 without separators, with a leap second, or with the name of a time zone. */
function parseRareIso(text: string): Parts | undefined {
  for (const type of [Temporal.Instant, Temporal.PlainDateTime]) {
    try {
      const [, date, clock = '', offset = ''] =
        /^([\d-]{10})T([^Z]+)(Z?)$/.exec(type.from(text).toString()) ?? [];
      return date === undefined ? undefined : { date, clock: /\d[T ]\d/i.test(text) ? clock : '', offset };
    } catch {
      // Not of this type.
    }
  }
  return undefined;
}

/** All dates that a text can mean in some country. */
function possibleDates(text: string): string[] {
  const words = text.replace(/(?<=\d)(st|nd|rd|th)\b|\.$/g, '').split(/[-/., ]+/);
  if (words.length !== 3) return [];
  const [a = '', b = '', c = ''] = words;
  const [yearFirst, dayFirst, monthFirst] = [isoDate(a, b, c), isoDate(c, b, a), isoDate(c, a, b)];
  // Dates with dots start with the day, and a short year comes first only in YY-MM-DD.
  const dates = [
    a.length === 4 || /^\d\d-\d\d-\d\d$/.test(text) ? yearFirst : undefined,
    dayFirst,
    /^\d+\./.test(text) ? undefined : monthFirst,
  ];
  return [...new Set(dates.filter((date) => date !== undefined))];
}

function isoDate(year: string, month: string, day: string): string | undefined {
  if (!/^(\d\d){1,2}$/.test(year) || !/^\d\d?$/.test(day)) return undefined;
  const number = /^\d\d?$/.test(month)
    ? month
    : MONTHS.findIndex((name) => month.length >= 3 && name.startsWith(month)) + 1;
  const date = `${year.padStart(4, '20')}-${pad(number)}-${pad(day)}`;
  return new Date(date).getUTCDate() === Number(day) ? date : undefined;
}

function pad(number: number | string): string {
  return String(number).padStart(2, '0');
}

/** The current time in UTC, to the second. */
export function now(): string {
  return Temporal.Now.instant().round('second').toString();
}

/** A time in UTC, without fractions of a second. */
export function toUtc(time: string | number): string {
  return `${new Date(time).toISOString().slice(0, 19)}Z`;
}
