/** The moments at which a term changes by itself, in milliseconds. */

import type { DatedCourse } from '../../../../course/policy/course.ts';
import type { LabAssessment } from '../../../../course/policy/grades/assessment.ts';
import { dueDatesOf } from '../../../../course/policy/grades/due-dates.ts';
import { isPractice } from '../../../../course/policy/grades/lab-grade.ts';
import { lastInstant } from '../../../../course/policy/lateness.ts';
import { isBy } from '../../../../course/policy/submissions.ts';
import type { Book } from '../../facts/book/book.ts';

/** The end of the usual deadline of a lab. */
export function dueAt(course: DatedCourse, lab: string): number {
  return lastInstant(dueDatesOf(course, lab, []).deadline).epochMilliseconds;
}

/** The end of the free slip days. Feedback names hidden checks, so a lab's first release waits for it. */
export function freeUntil(course: DatedCourse, lab: string): number {
  const { deadline, cutoff } = dueDatesOf(course, lab, []);
  const end = lastInstant(deadline, isPractice(course, lab) ? 0 : course.slipDays.free);
  return Math.min(end.epochMilliseconds, cutoff.epochMilliseconds);
}

/** After each of these, a student's source is worth another look. */
export function checkpointsOf(course: DatedCourse, { lab, dueDates, windows }: LabAssessment): number[] {
  const extended = dueDates.extension ? [lastInstant(dueDates.deadline)] : [];
  const attempts = new Map(windows.map(({ resit, end }) => [resit, end]));
  return [freeUntil(course, lab), ...[...extended, ...attempts.values()].map((end) => end.epochMilliseconds)];
}

/** The local time until which an extension or resit still runs, if any. */
export function runningUntil(
  { now }: Book,
  { dueDates: { extension, deadline }, resits }: LabAssessment,
): string | undefined {
  const isExtended = extension !== undefined && isBy(now, lastInstant(deadline));
  return resits.findLast(({ end }) => isBy(now, end))?.until ?? (isExtended ? deadline.local : undefined);
}
