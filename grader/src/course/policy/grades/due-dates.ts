import { Temporal } from 'temporal-polyfill';
import type { DatedCourse } from '../course.ts';
import { daysLate, deadlineAt, lastInstant } from '../lateness.ts';
import { spanOf } from '../sections.ts';
import type { Submission } from '../submissions.ts';
import type { DueDates, Extension, Schedule } from './assessment.ts';

/**
 * A student's dates for a lab. All else that needs a deadline starts here.
 * The latest extension counts, unless it is earlier than the deadline of her section or group.
 */
export function dueDatesOf(
  course: DatedCourse,
  lab: string,
  { deadlines, extensions }: Schedule,
  forgivenDays = 0,
): DueDates {
  const entry = labIn(course, lab);
  const usual = deadlineAt(course, deadlines?.get(lab) ?? spanOf(entry.deadline).last);
  // Local times in ISO 8601 can be compared as strings.
  const extension = extensions
    .filter((one) => one.lab === lab && one.until > usual.local)
    .reduce<Extension | undefined>(
      (latest, one) => (latest === undefined || one.until > latest.until ? one : latest),
      undefined,
    );
  const deadline = extension === undefined ? usual : deadlineAt(course, extension.until);
  const lastDay = lastInstant(deadlineAt(course, course.lastDay));
  const due = lastInstant(deadline);
  const closes = Temporal.Instant.compare(due, lastDay) > 0 ? due : lastDay;
  if (entry.grading === 'practice')
    return { deadline, usual, extension, cutoff: closes, closes, freeUntil: due };
  const { maxLateDays, free } = course.slipDays;
  const cutoff =
    maxLateDays === undefined ? closes : earlier(lastInstant(deadline, maxLateDays + forgivenDays), closes);
  return {
    deadline,
    usual,
    extension,
    cutoff,
    closes,
    freeUntil: earlier(lastInstant(deadline, free), cutoff),
  };
}

/** The dates of a student without extensions in each section of a lab, the earliest first. */
export function sectionDatesOf(course: DatedCourse, lab: string): [DueDates, ...DueDates[]] {
  const datesAt = (time: string): DueDates =>
    dueDatesOf(course, lab, { deadlines: new Map([[lab, time]]), extensions: [] });
  const { first, later } = spanOf(labIn(course, lab).deadline);
  return [datesAt(first), ...later.map(datesAt)];
}

function labIn({ labs }: DatedCourse, lab: string): DatedCourse['labs'][number] {
  const entry = labs.find(({ id }) => id === lab);
  if (entry === undefined) throw new RangeError(`${lab} is not in the course`);
  return entry;
}

function earlier(a: Temporal.Instant, b: Temporal.Instant): Temporal.Instant {
  return Temporal.Instant.compare(a, b) < 0 ? a : b;
}

/** How many days late a submission is. 0 if its time is unknown. */
export function daysLateOf({ deadline }: Pick<DueDates, 'deadline'>, { first: { at } }: Submission): number {
  return at === undefined ? 0 : daysLate(deadline, at);
}
