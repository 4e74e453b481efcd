/** Work is awaited until its source was seen after the last moment at which any can count. Times are in milliseconds. */

import { isInTime } from '../../../../course/policy/submissions.ts';
import type { Book } from '../../facts/book/book.ts';
import type { OwnerWork } from '../../facts/book/work.ts';
import type { Source } from '../../facts/store/seen.ts';
import { isUpload, timesOf } from '../../facts/tables/submissions.ts';
import type { StudentLab } from '../student-lab.ts';
import { confirmedAt, leftOutAt, waitsForDownload } from './downloads.ts';
import {
  hasRepository,
  isComplete,
  isUncollected,
  lastAccepted,
  lastCollected,
  seenIn,
  sourcesOf,
  type Unseen,
} from './sources.ts';
import { isWaivedInLab } from './waived.ts';

/** Undefined if the private folder has all work that can count. */
export function awaitedBy(book: Book, one: StudentLab): Unseen | undefined {
  const { assessment, work } = one;
  if (assessment.exemption !== undefined || assessment.adjustment.isCarried) return undefined;
  if (isComplete(book, one) && !waitsForDownload(book, one)) return undefined;
  const { lab, owner } = work;
  // The time of one repository says nothing about another that staff have entered since.
  const isSameRepository = book.searchesOf(lab, owner)[0]?.assigned === book.assignedRepository(lab, owner);
  const lines = seenIn(book)
    .of(lab, owner)
    .filter(({ what, isFileDate }) => (what === 'github' ? isSameRepository : !isFileDate));
  const all = ownSources(book, work).map((source) => ({
    source,
    until: source === 'github' ? lastPush(book, one) : lastAccepted(assessment),
    seenAt: Math.max(
      source === 'download' ? confirmedAt(book, one) : 0,
      ...lines.flatMap(({ what, at }) => (what === source && at ? Date.parse(at) : [])),
    ),
    leftOutAt: source === 'download' ? leftOutAt(book, work) : 0,
  }));
  if (sourcesOf(book, work.lab).length === 0 && isUncollected(book, one))
    return { source: undefined, until: lastAccepted(assessment), seenAt: 0, leftOutAt: 0 };
  return all.find(({ seenAt, until }) => seenAt <= until);
}

/** After `maxLateDays`, a student who has a branch or an earlier version can still submit it, until the course's last day. */
function lastPush(book: Book, one: StudentLab): number {
  const { assessment, work } = one;
  const [end, closes] = [lastAccepted(assessment), assessment.dueDates.closes.epochMilliseconds];
  if (closes <= end || isWaivedInLab(book, one, 'ignored-work')) return end;
  const accepted = work.pushes.filter((row) =>
    assessment.windows.some((window) => isInTime(timesOf(row), window)),
  );
  const hasVersions = new Set(accepted.map(({ codeHash, commit }) => codeHash ?? commit)).size > 1;
  const hasBranch = book
    .searchesOf(work.lab, work.owner)[0]
    ?.findings.some(({ kind }) => kind === 'other-branch');
  return hasVersions || hasBranch ? closes : end;
}

function ownSources(book: Book, work: OwnerWork): readonly Source[] {
  const { lab, owner, pushes } = work;
  const isElsewhere =
    pushes.length > 0 && book.searchesOf(lab, owner).length > 0 && !hasRepository(book, work);
  return sourcesOf(book, lab).filter((source, index) =>
    source === 'github' ? !isElsewhere : index === 0 || pushes.some(isUpload) || pushes.length === 0,
  );
}

/** Whether the last collection from Canvas missed work that may count. */
export function isBehindCanvas(book: Book, one: StudentLab): boolean {
  const awaited = awaitedBy(book, one);
  return awaited?.source === 'canvas' && awaited.seenAt < lastCollected(book, one.work.lab, 'canvas');
}
