import { Temporal } from 'temporal-polyfill';

const DAYS = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'];
const WEEK = `week (?:[1-9]|[1-4]\\d|5[0-3]), (?:${DAYS.join('|')})`;
const DATE = '\\d{4}-\\d{2}-\\d{2}';
const TIME = '(?:[01]\\d|2[0-3]):[0-5]\\d';

/** A day in `labs/course.json`: `week 17, Thursday` or `2027-04-29`. */
export const WRITTEN_DAY = new RegExp(`^(?:${WEEK}|${DATE})$`);
/** A time in `labs/course.json`: `week 4, Thursday 23:59` or `2027-01-28T23:59`. */
export const WRITTEN_TIME = new RegExp(`^(?:${WEEK} ${TIME}|${DATE}T${TIME})$`);

/** Labs may be due out of order, but not by half a year. */
const MAX_WEEKS_BACK = 26;

/**
 * The ISO year of a week in a term that starts in `year`: the next one, if the week would be long before one of the `earlier`
 * dates of the term.
 */
export function yearOfWeek(written: string, year: number, earlier: readonly string[]): number {
  const week = /^week (\d+)/.exec(written)?.[1];
  const [start] = earlier;
  if (week === undefined || start === undefined || start >= firstMonday(year + 1).toString()) return year;
  const limit = firstMonday(year)
    .add({ weeks: Number(week) + MAX_WEEKS_BACK })
    .toString();
  return earlier.some((date) => date >= limit) ? year + 1 : year;
}

/**
 * Converts a day or time from `labs/course.json` to ISO 8601. Weeks are those of the ISO year `year`. Returns undefined for
 * a week without a year. Throws `RangeError` for a date that doesn't exist.
 */
export function resolveDate(written: string, year: number | undefined): string | undefined {
  const [, week, day = '', time] = /^week (\d+), (\w+)(?: (.+))?$/.exec(written) ?? [];
  if (week === undefined) {
    if (!exists(written)) throw new RangeError(`${written} is not in the calendar; check the day and month`);
    return written;
  }
  if (year === undefined) return undefined;
  if (Number(week) > weeksIn(year))
    throw new RangeError(`${year} has only ${weeksIn(year)} weeks; use an earlier week or an exact date`);
  const date = firstMonday(year).add({ days: (Number(week) - 1) * 7 + DAYS.indexOf(day) });
  return time === undefined ? date.toString() : `${date}T${time}`;
}

/** The Monday of ISO week 1, which contains January 4. */
function firstMonday(year: number): Temporal.PlainDate {
  const january4 = Temporal.PlainDate.from({ year, month: 1, day: 4 });
  return january4.subtract({ days: january4.dayOfWeek - 1 });
}

function weeksIn(year: number): number {
  return firstMonday(year).until(firstMonday(year + 1)).days / 7;
}

function exists(date: string): boolean {
  try {
    Temporal.PlainDateTime.from(date, { overflow: 'reject' });
    return true;
  } catch {
    return false;
  }
}
