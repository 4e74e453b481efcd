/**
 * Only the default branch submits, and no other branch holds back a verdict or a score.
 * If a lab fails after its deadline, staff grade or ignore its branches before the grade is final. Otherwise, a branch is only a note.
 */

import { isPractice } from '../../../course/policy/grades/lab-grade.ts';
import { lastInstant } from '../../../course/policy/lateness.ts';
import { isBy } from '../../../course/policy/submissions.ts';
import {
  type Book,
  enterWork,
  type Found,
  pendingRows,
  type StudentLab,
  unmergedBranches,
} from '../../../term/gradebook/gradebook.ts';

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
