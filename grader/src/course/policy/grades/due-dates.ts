import { Temporal } from 'temporal-polyfill';
import type { DatedCourse } from '../course.ts';
import { daysLate, deadlineAt, lastInstant } from '../lateness.ts';
import type { Submission } from '../submissions.ts';
import type { DueDates, Extension } from './assessment.ts';

/** When `lab` is due for a student. The latest extension counts, unless it is earlier than the deadline. */
export function dueDatesOf(
  course: DatedCourse,
  lab: string,
  extensions: readonly Extension[],
  forgivenDays = 0,
): DueDates {
  const entry = course.labs.find(({ id }) => id === lab);
  if (entry === undefined) throw new RangeError(`${lab} is not in the course`);
  const { maxLateDays } = course.slipDays;
  // Local times in ISO 8601 can be compared as strings.
  const extension = extensions
    .filter((one) => one.lab === lab && one.until > entry.deadline)
    .reduce<Extension | undefined>(
      (latest, one) => (latest === undefined || one.until > latest.until ? one : latest),
      undefined,
    );
  const deadline = deadlineAt(course, extension?.until ?? entry.deadline);
  const lastDay = lastInstant(deadlineAt(course, course.lastDay));
  const due = lastInstant(deadline);
  const closes = Temporal.Instant.compare(due, lastDay) > 0 ? due : lastDay;
  if (maxLateDays === undefined || entry.grading === 'practice')
    return { deadline, extension, cutoff: closes, closes };
  const latest = lastInstant(deadline, maxLateDays + forgivenDays);
  return {
    deadline,
    extension,
    cutoff: Temporal.Instant.compare(latest, closes) < 0 ? latest : closes,
    closes,
  };
}

/** How many days late a submission is. 0 if its time is unknown. */
export function daysLateOf({ deadline }: DueDates, { first: { at } }: Submission): number {
  return at === undefined ? 0 : daysLate(deadline, at);
}
