import { Temporal } from 'temporal-polyfill';
import type { Course } from '../course/policy/course.ts';
import { daysLate, lastInstant } from '../course/policy/lateness.ts';
import type { Result } from './schema.ts';

/** How late a submission would be at `now`, without extensions. Empty if the deadline is not known. */
export function latenessNow(
  course: Course,
  lab: string,
  now: Temporal.Instant = Temporal.Now.instant(),
): Pick<Result, 'lateness'> {
  const deadline = course.labs.find(({ id }) => id === lab)?.deadline;
  if (deadline === undefined) return {};
  const { timeZone, lastDay } = course;
  const { graceMinutes } = course.slipDays;
  const isClosed =
    lastDay !== undefined &&
    Temporal.Instant.compare(now, lastInstant({ local: lastDay, timeZone }, graceMinutes)) > 0;
  return {
    lateness: {
      deadline,
      timeZone,
      at: now.toString({ smallestUnit: 'second' }),
      days: daysLate({ local: deadline, timeZone }, now, graceMinutes),
      ...(isClosed ? { closedSince: lastDay } : {}),
    },
  };
}
