import { Temporal } from 'temporal-polyfill';
import { parseInstant } from '../../files/times.ts';
import { timeCache } from './time-cache.ts';

const DAYS = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'];
const MONTHS = [
  'January',
  'February',
  'March',
  'April',
  'May',
  'June',
  'July',
  'August',
  'September',
  'October',
  'November',
  'December',
];

const cached = timeCache<string>();

/** Formats an instant as `Thu 19 March 2020 23:59` in a time zone. Doesn't depend on the machine's locale. */
export function localTime(instant: Temporal.Instant | string, timeZone: string): string {
  const key = `${typeof instant === 'string' ? instant : instant.epochMilliseconds} ${timeZone}`;
  return cached(key, () =>
    formatTime(Temporal.Instant.from(instant).toZonedDateTimeISO(timeZone).toPlainDateTime()),
  );
}

/** `Thu 19 March 2020 23:59`, from `2020-03-19T23:59`. */
export function plainTime(local: string): string {
  return cached(local, () => formatTime(Temporal.PlainDateTime.from(local)));
}

type Time = Temporal.PlainDateTime | Temporal.ZonedDateTime;

function formatTime(time: Time): string {
  return `${formatDate(time)} ${time.year} ${formatClock(time)}`;
}

/** `Thu 19 March`. */
export function formatDate({ dayOfWeek, day, month }: Time): string {
  return `${DAYS[dayOfWeek - 1]} ${day} ${MONTHS[month - 1]}`;
}

/** `19 Mar`. */
export function formatShortDate({ day, month }: Time): string {
  return `${day} ${MONTHS[month - 1]?.slice(0, 3)}`;
}

export function formatClock({ hour, minute }: Time): string {
  return [hour, minute].map((value) => String(value).padStart(2, '0')).join(':');
}

/** `3 days`, `1 day`. */
export function dayCount(days: number): string {
  return `${days} ${days === 1 ? 'day' : 'days'}`;
}

/**
 * The date in a text that is a date, a local time or an instant, which is converted to UTC. Undefined for any other text.
 */
export function dateOf(text: string): Temporal.PlainDate | undefined {
  const { value } = parseInstant(text, 'UTC');
  return value === undefined
    ? undefined
    : Temporal.Instant.from(value).toZonedDateTimeISO('UTC').toPlainDate();
}
