/** When a release is early. Feedback names hidden checks, which would help students who are still working. */

import { localTime, plainTime } from '../../../../course/policy/dates.ts';
import { dueDatesOf } from '../../../../course/policy/grades/due-dates.ts';
import { labName } from '../../../../course/policy/lab-id.ts';
import { toUtc } from '../../../../files/times.ts';
import { UsageError } from '../../../../usage-error.ts';
import type { Book } from '../../facts/book/book.ts';
import { dueAt, freeUntil } from './moments.ts';

/** Times are in milliseconds. */
interface LabDates {
  readonly dueAt: number;
  readonly freeUntil: number;
  readonly isReleased: boolean;
}

/** The first release of a lab waits for the free slip days. A correction shows nothing new, so it waits only for the deadline. */
export function earlyUntil(lab: LabDates): number {
  return lab.isReleased ? lab.dueAt : lab.freeUntil;
}

function endOfWait({ course, releases }: Book, lab: string, reveal: boolean): number {
  // The first release with `reveal` shows something new, so it is no correction.
  const isReleased = releases.some((one) => one.lab === lab && (one.reveal || !reveal));
  return earlyUntil({ dueAt: dueAt(course, lab), freeUntil: freeUntil(course, lab), isReleased });
}

/** Why the lab can't be released yet without `--early`, if it can't. */
export function waitText(book: Book, lab: string, reveal = false): string | undefined {
  const end = endOfWait(book, lab, reveal);
  if (end < Date.parse(book.now)) return undefined;
  return `Feedback names hidden checks, so ${labName(lab)} isn't ${reveal ? 'revealed' : 'released'} until ${localTime(toUtc(end), book.course.timeZone)} has passed.`;
}

export function requireWaitIsOver(book: Book, lab: string, reveal: boolean): void {
  const text = waitText(book, lab, reveal);
  if (text !== undefined)
    throw new UsageError(`${text} Nothing was released. To do it sooner, run \`release\` with --early.`);
}

/** Before the deadline itself, `--early` isn't enough: a person must also answer this question. */
export function earlyQuestion({ course, now }: Book, lab: string): string | undefined {
  if (dueAt(course, lab) < Date.parse(now)) return undefined;
  const deadline = plainTime(dueDatesOf(course, lab, []).deadline.local);
  return `${labName(lab)} is not due until ${deadline}, and a release can't be undone. Release it early?`;
}
