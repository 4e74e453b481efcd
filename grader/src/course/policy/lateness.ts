import { Temporal } from 'temporal-polyfill';
import type { Course } from './course.ts';
import { isBy } from './submissions.ts';
import { timeCache } from './time-cache.ts';

/** A deadline in local time. */
export interface Deadline {
  /** Such as `2020-03-19T23:59`. Submissions within this minute are on time. */
  readonly local: string;
  /** IANA name, such as `Europe/Oslo`. */
  readonly timeZone: string;
  /** Added to the deadline, and to the end of each late day. */
  readonly graceMinutes: number;
}

export function deadlineAt({ timeZone, slipDays }: Course, local: string): Deadline {
  return { local, timeZone, graceMinutes: slipDays.graceMinutes };
}

const cached = timeCache<Temporal.Instant>();
const DAY_MS = 86_400_000;

/**
 * The last instant at which a submission is at most `days` days late: the local time of the deadline that many calendar days
 * later, plus `graceMinutes`. A deadline of 23:59 ends at 23:59:59.999, and one that occurs twice at the second.
 */
export function lastInstant({ local, timeZone, graceMinutes }: Deadline, days = 0): Temporal.Instant {
  return cached(`${local} ${timeZone} ${graceMinutes} ${days}`, () =>
    Temporal.PlainDateTime.from(local)
      .with({ second: 59, millisecond: 999 })
      .add({ days })
      .toZonedDateTime(timeZone, { disambiguation: 'later' })
      .toInstant()
      .add({ minutes: graceMinutes }),
  );
}

/**
 * How many days late `instant` is. Started days count as whole days. Days are calendar days in local time, so daylight saving
 * time needs no special rule.
 */
export function daysLate(deadline: Deadline, instant: Temporal.Instant | string): number {
  const at = typeof instant === 'string' ? instant : instant.toString();
  const endOfDay = (day: number) => lastInstant(deadline, day);
  const isAfter = (day: number) => !isBy(at, endOfDay(day));
  if (!isAfter(0)) return 0;
  const elapsed = (Date.parse(at) - endOfDay(0).epochMilliseconds) / DAY_MS;
  // Local days have 23 to 25 hours, so this is at most one too low.
  let days = Math.max(1, Math.floor(elapsed) - 1);
  while (isAfter(days)) days++;
  return days;
}
