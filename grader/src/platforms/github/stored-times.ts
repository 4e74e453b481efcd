/**
 * Collecting again can find another time for the files of a stored push, after a correction by staff or a fix of the tool. It replaces
 * the stored time only if it is earlier, the work was accepted already, and no score was released since. Otherwise, staff are asked.
 */

import { isBy } from '../../course/policy/submissions.ts';
import { type Book, type OtherFileTime, type Owner, releaseFor } from '../../term/gradebook/gradebook.ts';
import type { SubmissionLine } from '../../term/grading/submissions-file.ts';

interface Kept {
  readonly lines: readonly SubmissionLine[];
  readonly otherTimes: readonly OtherFileTime[];
}

/** `found` has the times of `withFileTimes`. */
export function keepStoredTimes(book: Book, work: Owner, found: readonly SubmissionLine[]): Kept {
  const rows = book.rowsOf(work.lab, work.owner);
  const rowOf = (line: SubmissionLine): SubmissionLine | undefined =>
    rows.find((row) => row.commit === line.commit && isSamePush(row, line));
  const lines = new Map(found.map((line) => [line, line]));
  const otherTimes: OtherFileTime[] = [];
  for (const line of found) {
    const { commit, submittedAt: pushedAt } = line;
    const stored = rowOf(line)?.writtenAt;
    if (stored === undefined || pushedAt === undefined) continue;
    // A new line with the first comments of this code would give it another time too.
    const original = found.find((other) => isSamePush(other, line) && rowOf(other) === undefined);
    const { writtenAt = stored } = original ?? line;
    const isEarlier = Date.parse(writtenAt) < Date.parse(stored);
    const isReplaced = isEarlier && isAccepted(book, work, stored) && !isReleasedSince(book, work, pushedAt);
    if (!isReplaced || Date.parse(line.writtenAt ?? stored) > Date.parse(stored))
      lines.set(line, { ...line, writtenAt: stored });
    if (isReplaced) continue;
    if (original !== undefined) lines.delete(original);
    // Without a correction, a later time only means that GitHub no longer lists a push. That of an outsider's push was decided by staff.
    const isLater = writtenAt !== stored && rowOf(line)?.writtenBy === undefined && wasCorrected(book, work);
    if (isEarlier || isLater) otherTimes.push({ kind: 'other-file-time', name: commit, pushedAt, writtenAt });
  }
  // A row that was stored without its pusher gets none after a release, so that the released score stands.
  const kept = [...lines.values()].map((line) => {
    const row = line.writtenBy === undefined ? undefined : rowOf(line);
    const isSettled =
      row && row.writtenBy === undefined && isReleasedSince(book, work, row.submittedAt ?? '');
    return isSettled ? { ...line, writtenBy: undefined, ownWorkAt: undefined } : line;
  });
  return { lines: kept, otherTimes };
}

export function isReleasedSince(book: Book, { lab, members }: Owner, at: string): boolean {
  return members.some(
    (login) => Date.parse(releaseFor(book.releases, lab, login)?.at ?? '') > Date.parse(at),
  );
}

function isSamePush(a: SubmissionLine, b: SubmissionLine): boolean {
  return a.submittedAt === b.submittedAt && a.sequence === b.sequence && a.timeSource === b.timeSource;
}

/** With an earlier time, work that was too late could replace a better submission. */
function isAccepted(book: Book, { lab, members }: Owner, writtenAt: string): boolean {
  return members.every((login) => isBy(writtenAt, book.datesOf(login, lab).cutoff));
}

/** Also if the correction was undone. */
function wasCorrected(book: Book, { lab, owner, members }: Owner): boolean {
  return (
    book.rowsOf(lab, owner).some(({ timeSource }) => timeSource === 'staff') ||
    book.decisions.of(...members).some((one) => one.lab === lab && one.table === 'submissions.csv')
  );
}
