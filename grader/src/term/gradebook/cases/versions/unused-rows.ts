/** A typed row that counts for no one may have the work of a student who fails without it. */
import { gradesOf } from '../../../../course/policy/grades/grades.ts';
import { sameName } from '../../../names.ts';
import type { Book } from '../../facts/book/book.ts';
import type { StudentLab } from '../../grades/student-lab.ts';
import type { Found } from '../finding.ts';
import { canImprove } from '../missing-work.ts';
import { enterWork } from '../remedy.ts';
import { idOfRow } from '../version-text.ts';

/** A student without other work is held back, so that she isn't told that she submitted nothing. */
export function unusedOnlyWork(one: StudentLab, book: Book): Found[] {
  return one.assessment.submissions.length === 0 ? rowsThatMayHelp(one, book) : [];
}

/** A student with other work gets its score, because she may need it for a repair. */
export function unusedFurtherWork(one: StudentLab, book: Book): Found[] {
  return one.assessment.submissions.length > 0 ? rowsThatMayHelp(one, book) : [];
}

function rowsThatMayHelp(one: StudentLab, book: Book): Found[] {
  const { login, work, assessment } = one;
  const rows = book.unusedRows().filter(({ lab, owner }) => {
    // If the name is right, the lab may be wrong.
    if (lab !== work.lab) return sameName(owner, work.owner);
    const student = book.enrollment.byLogin.get(book.enrollment.ids.loginFor(owner));
    return student === undefined || work.members.includes(student.login);
  });
  if (rows.length === 0 || !canImprove(assessment)) return [];
  if (assessment.line.passed && gradesOf(book.course, book.recordOf(login)).finalPassed !== false) return [];
  return rows.map((row) => {
    const { lab, repository, commit, submittedAt: at, source } = row;
    const entry = enterWork(repository, commit, at, 'Count it as their submission');
    return {
      kind: 'unused-row',
      subject: idOfRow(row).slice(0, 12),
      text: `the work in ${source} counts for no one, and may belong here`,
      remedies: [...(lab === work.lab ? [entry] : []), { type: 'confirm', label: 'Ignore the row' }],
    };
  });
}
