/**
 * What a yes to the unanswered edits of the rules would do to a student's grade.
 *
 * The grade is computed under both sets of rules, and compared. If the edited rules need a lab to be collected or graded again, its
 * new score is unknown, and that counts as a change too.
 */

import { gradesOf } from '../../../../course/policy/grades/grades.ts';
import { labName } from '../../../../course/policy/lab-id.ts';
import { unlessInvalid } from '../../../../usage-error.ts';
import type { Book } from '../../facts/book/book.ts';
import { oncePerBook } from '../../facts/book/once-per-lab.ts';
import { awaitedBy } from '../../grades/age/awaited.ts';
import { editedRules, rulesAfter } from '../../grades/age/rules.ts';
import { studentLab } from '../../grades/student-lab.ts';
import { bookWith, differences, type Standing, standingOf } from '../../grades/what-if.ts';
import { BLOCKING, findingsOf } from '../holds/rules.ts';

/** Such as `lab grade: 80.00 → 75.00`. Empty if the answer doesn't matter to this student. */
export function ruleEffects(book: Book, login: string): string[] {
  if (editedRules(book).undecided.length === 0) return [];
  const edited = editedBook(book);
  const after = edited && unlessInvalid(() => outcomeOf(edited, login));
  if (after === undefined) return ["unknown, because the edit doesn't fit the term's tables or other rules"];
  const before = outcomeOf(book, login);
  const changed = differences(before.standing, after.standing)
    .filter(({ lab, name }) => lab === undefined || name === 'result')
    .map(({ lab, name, text }) => `${lab === undefined ? name : labName(lab)}: ${text}`);
  const reopened = after.needs.filter((need) => !before.needs.includes(need));
  return [...changed, ...reopened];
}

const editedBook = oncePerBook((book): Book | undefined =>
  unlessInvalid(() => bookWith(book, { course: rulesAfter(book.course, editedRules(book).undecided) })),
);

interface Outcome {
  readonly standing: Standing;
  /** Why scores can still change. */
  readonly needs: readonly string[];
}

function outcomeOf(book: Book, login: string): Outcome {
  const grades = gradesOf(book.course, book.recordOf(login));
  const needs = grades.labs.flatMap(({ lab }) => {
    const one = studentLab(book, login, lab, grades);
    const isHeld = findingsOf(book, one, BLOCKING).some(({ isBlocking }) => isBlocking);
    return [
      ...(awaitedBy(book, one) ? [`${labName(lab)} can get more work`] : []),
      ...(isHeld ? [`${labName(lab)} must be graded or reviewed again`] : []),
    ];
  });
  return { standing: standingOf(book, grades), needs };
}
