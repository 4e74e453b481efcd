/** When a release is early. Feedback names hidden checks, which would help students who are still working. */

import { localTime, plainTime } from '../../../../course/policy/dates.ts';
import { dueDatesOf } from '../../../../course/policy/grades/due-dates.ts';
import { labName } from '../../../../course/policy/lab-id.ts';
import { toUtc } from '../../../../files/times.ts';
import { UsageError } from '../../../../usage-error.ts';
import type { Book } from '../../facts/book/book.ts';
import type { StudentLab } from '../student-lab.ts';
import { freeUntil, lastDueAt } from './moments.ts';

/** Times are in milliseconds. */
interface LabDates {
  readonly lastDueAt: number;
  readonly freeUntil: number;
  readonly isReleased: boolean;
}

/** The first release of a lab waits for the free slip days. A correction shows nothing new, so it waits only for the deadline. */
export function earlyUntil(lab: LabDates): number {
  return lab.isReleased ? lab.lastDueAt : lab.freeUntil;
}

function endOfWait({ course, releases }: Book, lab: string, reveal: boolean): number {
  // The first release with `reveal` shows something new, so it is no correction.
  const isReleased = releases.some((one) => one.lab === lab && (one.reveal || !reveal));
  return earlyUntil({ lastDueAt: lastDueAt(course, lab), freeUntil: freeUntil(course, lab), isReleased });
}

/** Whether a student's first score still waits for her own slip days, when the lab could be released to others. */
export function waitsForOwnDays(book: Book, { assessment, release }: StudentLab): boolean {
  const { lab, dueDates } = assessment;
  const end = dueDates.freeUntil.epochMilliseconds;
  if (release !== undefined || book.earlyLabs?.includes(lab) || end < Date.parse(book.now)) return false;
  return end > endOfWait(book, lab, false);
}

/** The book for a release with `--early`. */
export function withoutWait(book: Book, labs: readonly string[]): Book {
  return labs.every((lab) => book.earlyLabs?.includes(lab)) ? book : { ...book, earlyLabs: labs };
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
  if (lastDueAt(course, lab) < Date.parse(now)) return undefined;
  const deadline = plainTime(dueDatesOf(course, lab, { extensions: [] }).deadline.local);
  return `${labName(lab)} is not due until ${deadline}, and a release can't be undone. Release it early?`;
}
