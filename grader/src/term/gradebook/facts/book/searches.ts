/** What `collect` saw in the repositories of a student or group, beside their pushes. */

import type { Observation, Search } from '../tables/collected.ts';
import type { SubmissionRow } from '../tables/submissions.ts';
import type { Book } from './book.ts';
import type { OwnerWork } from './work.ts';

/** What `collect` saw when it last finished a search for this work. Undefined if it never did. */
export function lastSearch(book: Book, { lab, owner }: OwnerWork): Search | undefined {
  return book.searchesOf(lab, owner).find(({ isPending }) => !isPending);
}

export type UnmergedBranch = Extract<Observation, { kind: 'other-branch' }>;

/** The branches with work on the lab that is not submitted. They don't depend on any result, so students may always hear of them. */
export function unmergedBranches(book: Book, { work }: { readonly work: OwnerWork }): UnmergedBranch[] {
  return (lastSearch(book, work)?.findings ?? [])
    .filter((seen) => seen.kind === 'other-branch')
    .filter(({ commit }) => book.rowsOf(work.lab, work.owner).every((row) => row.commit !== commit));
}

/** The times that `collect` found, by the row that they are for. */
export function offeredTimes(book: Book, work: OwnerWork): Map<SubmissionRow, string> {
  const times = new Map<SubmissionRow, string>();
  for (const seen of lastSearch(book, work)?.findings ?? []) {
    if (seen.kind !== 'other-file-time') continue;
    const row = work.pushes.find((one) => one.commit === seen.name && one.submittedAt === seen.pushedAt);
    if (row?.writtenAt !== undefined) times.set(row, seen.writtenAt);
  }
  return times;
}

/** The pushes for whose files staff are offered the time `at`. Entering it keeps such a push in its place. */
export function rowsOfferedFor(book: Book, work: OwnerWork, at: string): SubmissionRow[] {
  const offered = offeredTimes(book, work);
  return work.pushes.filter((row) => [offered.get(row), row.ownWorkAt].includes(at));
}
