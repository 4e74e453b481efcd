/** Where work comes from, and whether the private folder has all of it. Times are in milliseconds. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { LabAssessment } from '../../../../course/policy/grades/assessment.ts';
import { recordedAt } from '../../../../course/policy/recorded-order.ts';
import { isInTime } from '../../../../course/policy/submissions.ts';
import { toUtc } from '../../../../files/times.ts';
import { byLogin, byOwner } from '../../../lookup.ts';
import type { Book } from '../../facts/book/book.ts';
import { oncePerBook, oncePerLab } from '../../facts/book/once-per-lab.ts';
import type { OwnerWork } from '../../facts/book/work.ts';
import type { Source } from '../../facts/store/seen.ts';
import { isSighting, isSource, readSeen } from '../../facts/store/seen.ts';
import { hasCanvasCourse } from '../../facts/tables/canvas-course.ts';
import { isFromPlatform } from '../../facts/tables/push-history.ts';
import { isUpload, timesOf } from '../../facts/tables/submissions.ts';
import type { StudentLab } from '../student-lab.ts';

/** Work that may exist, or still come, without being in the private folder. */
export interface Unseen {
  /** Undefined if the lab was never collected. */
  readonly source: Source | undefined;
  /** The last moment at which work is accepted. */
  readonly until: number;
  /** Up to when the source was seen, or 0. */
  readonly seenAt: number;
  /** When the last download was made that left the student out, or 0. Only a person can say that she had no work then. */
  readonly leftOutAt: number;
}

/** The lines of `seen.jsonl`, with today's names. Those about a whole lab have the owner ''. */
export const seenIn = oncePerBook(({ folder, withOwnerNow }) => {
  const all = readSeen(folder).map((line) => withOwnerNow({ ...line, owner: line.owner ?? '' }));
  return { lines: all.filter(isSighting), of: byOwner(all) };
});

/** The source of all who have no other one comes first. Empty if staff enter the work by hand, or nothing was collected yet. */
export const sourcesOf = oncePerLab((book, lab): readonly Source[] => {
  const rows = book.work.flatMap((one) => (one.lab === lab ? book.rowsOf(lab, one.owner) : []));
  const searches = book.searches.filter((one) => one.lab === lab);
  const isRecorded = (source: Source): boolean =>
    seenIn(book)
      .of(lab, '')
      .some(({ what }) => what === source);
  const hasRepositories =
    searches.some(({ repository }) => repository !== undefined) || rows.some(isFromPlatform);
  const uploads = isFromCanvas(book, lab) ? 'canvas' : 'download';
  if (uploads === 'canvas' || isRecorded('download') || rows.some(isUpload))
    return hasRepositories ? ['github', uploads] : [uploads];
  return hasRepositories || isRecorded('github') || searches.length > 0 ? ['github'] : [];
});

/** A term can change between Canvas itself and its downloads, so the last collection decides. */
function isFromCanvas(book: Book, lab: string): boolean {
  const last = lastCollected(book, lab, 'canvas');
  return last > 0 && last >= lastCollected(book, lab, 'download') && hasCanvasCourse(book.folder);
}

/** When the whole lab was last collected from Canvas or a download, or 0. */
export function lastCollected(book: Book, lab: string, source: Source): number {
  const lines = seenIn(book).of(lab, '');
  return Math.max(0, ...lines.flatMap(({ what, at }) => (what === source && at ? Date.parse(at) : [])));
}

/** False if the term has collected work, but has no record of when. It keeps all values until it is collected again. */
export const knowsItsAge = oncePerBook((book) => {
  const { lines } = seenIn(book);
  return (
    collectsWork(book) ||
    (lines.length > 0 && book.course.labs.every(({ id }) => sourcesOf(book, id).length === 0))
  );
});

/** Whether any work of the lab was collected or entered. */
export const isUnderway = oncePerLab(
  ({ waivers, work, searches }, lab) =>
    waivers.some(({ waives }) => waives.includes('collected-labs')) ||
    searches.some((one) => one.lab === lab && !one.isPending) ||
    work.some((one) => one.lab === lab && one.pushes.length + one.graded.length > 0),
);

/** Whether a collection of any lab is recorded, or the first one is about to come. */
const collectsWork = oncePerBook(
  (book) =>
    seenIn(book).lines.some(({ what }) => isSource(what)) ||
    ((existsSync(join(book.folder, 'github.json')) || hasCanvasCourse(book.folder)) &&
      book.course.labs.every(({ id }) => !isUnderway(book, id))),
);

/** Work may exist in a lab that was never collected. Entries by hand rule that out only in a term that collects no work. */
export function isUncollected(
  book: Book,
  { assessment: { lab, line, adjustment }, work }: StudentLab,
): boolean {
  if (line.work.kind !== 'nothing') return false;
  if (collectsWork(book)) return work.pushes.length + sourcesOf(book, lab).length === 0;
  return (
    !isUnderway(book, lab) &&
    !adjustment.rows.some(({ kind, value }) => kind === 'points' && Number(value) >= 0)
  );
}

export function hasRepository(book: Book, { lab, owner }: OwnerWork): boolean {
  return book.searchesOf(lab, owner).some(({ repository }) => repository !== undefined);
}

export function lastAccepted({ windows }: LabAssessment): number {
  return Math.max(...windows.map(({ end }) => end.epochMilliseconds));
}

/** How `confirmations.csv` says that no more work will come. A later extension or resit has another key. */
export function completionKey(assessment: LabAssessment): string {
  const { dueDates, resits } = assessment;
  const ends = [dueDates.deadline.local, ...resits.map(({ until }) => until)];
  return `no-more-work ${ends.join(' ')} ${toUtc(lastAccepted(assessment))}`;
}

const confirmationsOf = oncePerBook(({ confirmations }) => byLogin(confirmations));

/** Whether staff said by the time `at` that no more work will come from one of these students, or from anyone if none is known. */
export function wasCompleted(book: Book, lab: string, logins: readonly string[], at: string): boolean {
  const rows =
    logins.length === 0 ? book.confirmations : logins.flatMap((login) => confirmationsOf(book)(login));
  return rows.some(
    (row) =>
      row.lab === lab &&
      row.anomaly.startsWith('no-more-work ') &&
      recordedAt(row, book.course.timeZone) < Date.parse(at),
  );
}

/** Whether staff said that no more work will come, and none was accepted since. */
export function isComplete(book: Book, { login, assessment, work }: StudentLab): boolean {
  const hasWorkSince = (time: number): boolean =>
    work.pushes.some(
      (row) =>
        time < Date.parse(row.submittedAt ?? '') &&
        assessment.windows.some((one) => isInTime(timesOf(row), one)),
    );
  return confirmationsOf(book)(login).some(
    (row) =>
      row.lab === work.lab &&
      row.anomaly === completionKey(assessment) &&
      !hasWorkSince(recordedAt(row, book.course.timeZone)),
  );
}
