/**
 * A new condition for final grades doesn't reopen a grade that was final before it.
 *
 * The upgrade that brings a condition takes a snapshot of each lab's facts (`results/inherited.ts`). The condition is waived if the lab
 * was closed by then, and the facts that matter to it are still those of the snapshot.
 */

import { isPractice } from '../../../course/policy/grades/lab-grade.ts';
import type { Book } from '../book/book.ts';
import { oncePerBook, oncePerLab } from '../book/once-per-lab.ts';
import { CONDITIONS, type Condition, missingConditions, stampOf, stampsOf } from '../results/inherited.ts';
import { shownScore } from '../scores/score.ts';
import { type StudentLab, studentLab } from '../scores/student-lab.ts';
import { releaseFor } from '../tables/releases.ts';
import { isComplete, lastAccepted, seenIn } from './sources.ts';

interface Snapshot {
  /** Until when the lab was collected, in milliseconds. */
  readonly seenAt: number;
  readonly has: (stamp: string) => boolean;
}

/** Until a folder is upgraded, all its facts are older than the condition. */
const EVERYTHING: Snapshot = { seenAt: Infinity, has: () => true };

export const stampsIn = oncePerLab(({ folder }, lab) => stampsOf(folder, lab));
const missingIn = oncePerBook(({ folder }) => missingConditions(folder));

/** Whether the fact with this stamp comes from a version without `condition`. */
export function isInherited(book: Book, condition: Condition, stamp: string): boolean {
  return (
    missingIn(book).includes(condition) ||
    book.course.labs.some(({ id }) => storedSnapshot(book, id, condition)?.has(stamp))
  );
}

/** Whether the lab was closed before `condition`, and already had the facts with these stamps. */
export function wasClosedWith(
  book: Book,
  one: StudentLab,
  condition: Condition,
  stamps: readonly string[],
): boolean {
  const snapshot = snapshotIfClosed(book, one, condition);
  return snapshot !== undefined && stamps.every(snapshot.has);
}

/** Like `wasClosedWith`, but only if an earlier version also released the student's score as it is now. */
export function wasReleasedWith(
  book: Book,
  one: StudentLab,
  condition: Condition,
  stamps: readonly string[],
): boolean {
  const { login, assessment, release } = one;
  if (release === undefined || shownScore(release, login, assessment).status !== 'released') return false;
  if (missingIn(book).includes(condition)) return true;
  const all = [...stamps, stampOf(release.at)];
  const snapshot = storedSnapshot(book, assessment.lab, condition);
  return snapshot !== undefined && all.every(snapshot.has) && wasClosedWith(book, one, condition, all);
}

/** Whether all labs that the student needs were closed before `condition`, with today's work and scores. */
export function wasFinalGrade(book: Book, { login, grades }: StudentLab, condition: Condition): boolean {
  return grades.labs
    .filter(
      ({ lab, exemption, adjustment }) =>
        !(exemption || adjustment.isCarried || isPractice(book.course, lab)),
    )
    .every(({ lab }) => wasFinalScore(book, studentLab(book, login, lab, grades), condition));
}

function wasFinalScore(book: Book, one: StudentLab, condition: Condition): boolean {
  const { login, graded, assessment } = one;
  const snapshot = snapshotIfClosed(book, one, condition);
  if (snapshot === EVERYTHING) return true;
  if (snapshot === undefined || (graded !== undefined && !snapshot.has(stampOf(graded.path)))) return false;
  const earlier = book.releases.filter(({ at }) => snapshot.has(stampOf(at)));
  return shownScore(releaseFor(earlier, assessment.lab, login), login, assessment).status !== 'changed';
}

/** A lab was closed if it was collected after its end, or if staff had said that no more work would come. */
function snapshotIfClosed(book: Book, one: StudentLab, condition: Condition): Snapshot | undefined {
  const { lab } = one.work;
  const snapshot = snapshotOf(book, lab, condition);
  if (snapshot === undefined || snapshot.seenAt > lastAccepted(one.assessment)) return snapshot;
  return snapshot.has(stampsIn(book, lab).complete) && isComplete(book, one) ? snapshot : undefined;
}

function snapshotOf(book: Book, lab: string, condition: Condition): Snapshot | undefined {
  if (seenIn(book).lines.length === 0 || missingIn(book).includes(condition)) return EVERYTHING;
  return storedSnapshot(book, lab, condition);
}

function storedSnapshot(book: Book, lab: string, condition: Condition): Snapshot | undefined {
  const line = seenIn(book)
    .of(lab, '')
    .find(({ what }) => what === CONDITIONS[condition].what);
  if (line === undefined) return undefined;
  const { at, hash: stamps = '' } = line;
  // Work that staff entered by hand has no time of collection.
  return { seenAt: at === undefined ? Infinity : Date.parse(at), has: (stamp) => stamps.includes(stamp) };
}
