/** Applies the waivers of `results/waivers.ts`: a lab that was closed without a condition stays so, while its facts are the same. */

import { isPractice } from '../../../../course/policy/grades/lab-grade.ts';
import type { Book } from '../../facts/book/book.ts';
import { oncePerLab } from '../../facts/book/once-per-lab.ts';
import { type Condition, stampOf, stampsOf, type Waiver } from '../../facts/results/waivers.ts';
import { releaseFor } from '../../facts/tables/releases.ts';
import { shownScore } from '../score.ts';
import { type StudentLab, studentLab } from '../student-lab.ts';
import { isComplete, lastAccepted } from './sources.ts';

export const stampsIn = oncePerLab(({ folder }, lab) => stampsOf(folder, lab));

/** Whether the lab was closed without `condition`, and already had the facts with these stamps. */
export function isWaivedInLab(
  book: Book,
  one: StudentLab,
  condition: Condition,
  stamps: readonly string[] = [],
): boolean {
  return waiversFor(book, one, condition, stamps).length > 0;
}

/** Like `isWaivedInLab`, for all labs that the student needs, and only with today's work and scores. */
export function isWaivedInGrade(
  book: Book,
  { login, grades }: StudentLab,
  condition: Condition,
  stamps: readonly string[] = [],
): boolean {
  const isUnchanged = (one: StudentLab): boolean =>
    waiversFor(book, one, condition, one.graded ? [...stamps, stampOf(one.graded.path)] : stamps).some(
      (waiver) => waiver.facts === undefined || hasSameScore(book, one, waiver),
    );
  return (
    book.waivers.some(({ waives }) => waives.includes(condition)) &&
    grades.labs
      .filter(
        ({ lab, exemption, adjustment }) =>
          !(exemption || adjustment.isCarried || isPractice(book.course, lab)),
      )
      .every(({ lab }) => isUnchanged(studentLab(book, login, lab, grades)))
  );
}

function hasSameScore(book: Book, { login, assessment }: StudentLab, waiver: Waiver): boolean {
  const earlier = book.releases.filter(({ at }) => has(waiver, stampOf(at)));
  return shownScore(releaseFor(earlier, assessment.lab, login), login, assessment).status !== 'changed';
}

function waiversFor(book: Book, one: StudentLab, condition: Condition, stamps: readonly string[]): Waiver[] {
  return book.waivers.filter(
    (waiver) =>
      (waiver.lab === undefined || waiver.lab === one.work.lab) &&
      waiver.waives.includes(condition) &&
      stamps.every((stamp) => has(waiver, stamp)) &&
      wasClosed(book, one, waiver),
  );
}

/** A lab was closed if it was collected after its end, or if staff had said that no more work would come. */
function wasClosed(book: Book, one: StudentLab, waiver: Waiver): boolean {
  if (waiver.collectedAt === undefined || Date.parse(waiver.collectedAt) > lastAccepted(one.assessment))
    return true;
  return isComplete(book, one) && has(waiver, stampsIn(book, one.work.lab).complete);
}

function has({ facts }: Waiver, stamp: string): boolean {
  return facts === undefined || facts.includes(stamp);
}
