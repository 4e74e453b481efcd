/**
 * Only the default branch submits, and no other branch holds back a verdict or a score.
 * If a lab fails after its deadline, staff grade or ignore its branches before the grade is final. Otherwise, a branch is only a note.
 */

import { isPractice } from '../../../../course/policy/grades/lab-grade.ts';
import { lastInstant } from '../../../../course/policy/lateness.ts';
import { isBy } from '../../../../course/policy/submissions.ts';
import type { Book } from '../../book/book.ts';
import { pendingRows } from '../../book/pending.ts';
import type { StudentLab } from '../../scores/student-lab.ts';
import type { Observation } from '../../tables/collected.ts';
import type { Found } from '../finding.ts';
import { enterWork } from '../remedy.ts';
import { lastSearch } from './last-search.ts';

export type UnmergedBranch = Extract<Observation, { kind: 'other-branch' }>;

/** The branches with work on the lab that is not submitted. They don't depend on any result, so students may always hear of them. */
export function unmergedBranches(book: Book, { work }: StudentLab): UnmergedBranch[] {
  return (lastSearch(book, work)?.findings ?? [])
    .filter((seen) => seen.kind === 'other-branch')
    .filter(({ commit }) => book.rowsOf(work.lab, work.owner).every((row) => row.commit !== commit));
}

export function unmergedWork(one: StudentLab, book: Book): Found[] {
  return unmergedBranches(book, one).map(({ kind, name, commit, clone, pushedAt }) => ({
    kind,
    subject: commit,
    category: hasFailed(book, one) ? undefined : 'note',
    text: `the branch “${name}” has work that is not on the default branch`,
    remedies: [
      enterWork(clone, commit, pushedAt, `Grade “${name}”`),
      { type: 'confirm', label: 'Ignore the branch' },
    ],
  }));
}

function hasFailed({ course, now }: Book, { assessment, work }: StudentLab): boolean {
  const { lab, line, dueDates } = assessment;
  if (line.passed || isPractice(course, lab)) return false;
  const isDue = !isBy(now, lastInstant(dueDates.deadline));
  return isDue && pendingRows(course, assessment, work).length === 0;
}
