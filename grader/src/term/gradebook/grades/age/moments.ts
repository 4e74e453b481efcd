/** The moments at which a term changes by itself, in milliseconds. */

import type { DatedCourse } from '../../../../course/policy/course.ts';
import type { DueDates, LabAssessment } from '../../../../course/policy/grades/assessment.ts';
import { sectionDatesOf } from '../../../../course/policy/grades/due-dates.ts';
import { labName } from '../../../../course/policy/lab-id.ts';
import type { Deadline } from '../../../../course/policy/lateness.ts';
import { lastInstant } from '../../../../course/policy/lateness.ts';
import { isBy } from '../../../../course/policy/submissions.ts';
import type { Book } from '../../facts/book/book.ts';
import { workOfOwners } from '../../facts/book/rows-of.ts';

/** The end of the first section's deadline. From then on, `deadline` collects the lab. */
export function firstDueAt(course: DatedCourse, lab: string): number {
  return Math.min(...sectionDatesOf(course, lab).map(usualEnd));
}

export function lastDueAt(course: DatedCourse, lab: string): number {
  return Math.max(...sectionDatesOf(course, lab).map(usualEnd));
}

/** The end of the last section's free slip days. Feedback names hidden checks, so a lab's first release waits for it. */
export function freeUntil(course: DatedCourse, lab: string): number {
  return Math.max(...sectionDatesOf(course, lab).map((dates) => dates.freeUntil.epochMilliseconds));
}

/** When the wait for a student's first score ends: after her own slip days, and those of the last section. */
export function ownFreeUntil(course: DatedCourse, { lab, dueDates }: LabAssessment): number {
  return Math.max(freeUntil(course, lab), dueDates.freeUntil.epochMilliseconds);
}

/** Whether the deadline of a student's section or group has passed. Her extension may still run. */
export function isDueFor({ now, datesOf }: Book, login: string, lab: string): boolean {
  return usualEnd(datesOf(login, lab)) < Date.parse(now);
}

/** The deadline of a student's section or of a group, without extensions. A name without members has that of the first section. */
export function usualDeadlineOf(book: Book, lab: string, owner: string): Deadline {
  const login = workOfOwners(book, lab, [owner])[0]?.members[0];
  return (login === undefined ? sectionDatesOf(book.course, lab)[0] : book.datesOf(login, lab)).usual;
}

function usualEnd({ usual }: DueDates): number {
  return lastInstant(usual).epochMilliseconds;
}

/** After each of these, a student's source is worth another look. */
export function checkpointsOf(course: DatedCourse, assessment: LabAssessment): number[] {
  const { lab, dueDates, windows } = assessment;
  const extended = dueDates.extension ? [lastInstant(dueDates.deadline)] : [];
  const attempts = new Map(windows.map(({ resit, end }) => [resit, end]));
  const waits = new Set([freeUntil(course, lab), ownFreeUntil(course, assessment)]);
  return [...waits, ...[...extended, ...attempts.values()].map((end) => end.epochMilliseconds)];
}

/** The local time until which an extension or resit still runs, if any. */
export function runningUntil(
  { now }: Book,
  { dueDates: { extension, deadline }, resits }: LabAssessment,
): string | undefined {
  const isExtended = extension !== undefined && isBy(now, lastInstant(deadline));
  return resits.findLast(({ end }) => isBy(now, end))?.until ?? (isExtended ? deadline.local : undefined);
}

const HALF_A_YEAR_MS = 183 * 24 * 3_600_000;

/** Why no work for a lab can have arrived at this time, if it can't. */
export function whyImpossible(
  { course, now }: Pick<Book, 'course' | 'now'>,
  lab: string,
  at: string,
): string | undefined {
  if (Date.parse(at) > Date.parse(now)) return 'is in the future';
  const isTooEarly = Date.parse(at) < firstDueAt(course, lab) - HALF_A_YEAR_MS;
  return isTooEarly ? `is more than half a year before the deadline of ${labName(lab)}` : undefined;
}
