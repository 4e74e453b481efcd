/** The rule about students whose section gives them no deadline. */

import { lastInstant } from '../../../../course/policy/lateness.ts';
import { isBySection, spanOf, timesFor } from '../../../../course/policy/sections.ts';
import { isBy } from '../../../../course/policy/submissions.ts';
import type { Book } from '../../facts/book/book.ts';
import type { StudentLab } from '../../grades/student-lab.ts';
import type { Found } from '../finding.ts';
/** Her partner is held back too, if his work is late and her section might make it less so. */
export function unknownSections({ login, work, assessment }: StudentLab, book: Book): Found[] {
  const deadline = book.course.labs.find(({ id }) => id === work.lab)?.deadline;
  if (deadline === undefined || !isBySection(deadline)) return [];
  const { usual } = assessment.dueDates;
  const canGain =
    usual.local < spanOf(deadline).last &&
    (assessment.daysLate > 0 ||
      work.pushes.some(({ submittedAt: at }) => at && !isBy(at, lastInstant(usual))));
  return (canGain ? work.members : [login]).flatMap((member): Found | [] => {
    const { section = '', source } = book.enrollment.byLogin.get(member) ?? {};
    const listed = timesFor(deadline, section);
    if (listed.length === 1) return [];
    const problem =
      section === ''
        ? 'has no section'
        : `is in “${section}”, which ${listed.length === 0 ? 'has no deadline' : 'is more than one section'}`;
    const names = new Intl.ListFormat('en', { type: 'disjunction' }).format(Object.keys(deadline));
    const text = `${source}: ${member} ${problem}; write ${names} in the column section`;
    const forPartner =
      member === login ? {} : { textForStudent: 'the deadline of the group is not known yet' };
    return { kind: 'unknown-section', subject: member, text, ...forPartner };
  });
}

/** False if the roster doesn't say which of the lab's deadlines is hers, or her partner's may be later. */
export function knowsDeadline(
  { course, enrollment, datesOf, workOf }: Book,
  login: string,
  lab: string,
): boolean {
  const deadline = course.labs.find(({ id }) => id === lab)?.deadline;
  if (deadline === undefined || !isBySection(deadline)) return true;
  const isLast = datesOf(login, lab).usual.local === spanOf(deadline).last;
  const members = isLast ? [login] : (workOf(login).find((work) => work.lab === lab)?.members ?? []);
  return members.every((one) => timesFor(deadline, enrollment.byLogin.get(one)?.section ?? '').length === 1);
}
