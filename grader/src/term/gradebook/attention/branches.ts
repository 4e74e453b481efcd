/** Work on another branch than the default one is not submitted. */

import type { Book } from '../book/book.ts';
import type { StudentLab } from '../scores/student-lab.ts';
import type { Observation } from '../tables/collected.ts';

export type UnmergedBranch = Extract<Observation, { kind: 'other-branch' }>;

/** The branches with work on the lab that is not submitted. They don't depend on any result, so students may always hear of them. */
export function unmergedBranches(book: Book, { work: { lab, owner } }: StudentLab): UnmergedBranch[] {
  const search = book.searchesOf(lab, owner).find(({ isPending }) => !isPending);
  return (search?.findings ?? [])
    .filter((seen) => seen.kind === 'other-branch')
    .filter(({ commit }) => book.rowsOf(lab, owner).every((row) => row.commit !== commit));
}
