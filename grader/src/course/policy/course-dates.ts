import { Temporal } from 'temporal-polyfill';
import type { ParsedTime } from '../../files/times.ts';

const DAYS = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'];
const WEEK = new RegExp(`^week ([1-9]|[1-4]\\d|5[0-3]), (${DAYS.join('|')})( .+)?$`);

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
 * Converts a day or time from `labs/course.json` to ISO 8601. A week and a weekday can stand for the date, and `parse` reads all else.
 * Weeks are those of the ISO year `year`. Returns undefined for a week without a year. Throws `RangeError` for an invalid text.
 */
export function resolveDate(
  written: string,
  year: number | undefined,
  parse: (text: string) => ParsedTime,
): string | undefined {
  if (!/week/i.test(written)) {
    const { value, problem } = parse(written);
    if (problem !== undefined) throw new RangeError(problem);
    return value;
  }
  const [, week, day = '', time = ''] = WEEK.exec(written) ?? [];
  // Any year will do to check the time of day.
  const date = week && firstMonday(year ?? 2000).add({ days: (Number(week) - 1) * 7 + DAYS.indexOf(day) });
  const value = date && parse(`${date}${time}`).value;
  if (!value)
    throw new RangeError(
      `"${written}" is not valid; write a week (1 to 53) and a day, such as "week 4, Thursday 23:59" for a deadline, or "week 17, Thursday" for the oral exam`,
    );
  if (year === undefined) return undefined;
  if (Number(week) > weeksIn(year))
    throw new RangeError(`${year} has only ${weeksIn(year)} weeks; use an earlier week or an exact date`);
  return value;
}

/** The Monday of ISO week 1, which contains January 4. */
function firstMonday(year: number): Temporal.PlainDate {
  const january4 = Temporal.PlainDate.from({ year, month: 1, day: 4 });
  return january4.subtract({ days: january4.dayOfWeek - 1 });
}

function weeksIn(year: number): number {
  return firstMonday(year).until(firstMonday(year + 1)).days / 7;
}
