/** All that can fail a student or lower a grade: the conditions of `withOutlook` and `finalGradeOf`, and the decisions of staff. */

import type { AdjustmentKind } from '../policy/adjustments.ts';
import { needsApproval } from '../policy/approval.ts';
import { type Course, hasOralExam } from '../policy/course.ts';
import { finalParts, lettersOf } from '../policy/grades/final-grade.ts';
import { hasGradedLabs } from '../policy/grades/lab-grade.ts';
import { labNumber } from '../policy/lab-id.ts';
import { lateRuleOf } from '../policy/late-rule.ts';
import { markText, passes, passMarkOf } from '../policy/pass-mark.ts';

/** The requirements come first, and then what can make a student miss them. Later sections have the details. */
export function passingRules(course: Course): string[] {
  const required = course.labs.filter(({ grading }) => grading !== 'practice');
  const approved = course.labs.filter(({ id }) => needsApproval(course, id));
  const lowestLetter = lettersOf(course).findLast(({ isFailing }) => !isFailing);
  const lateRules = required.flatMap(({ id }) => lateRuleOf(course, id) ?? []);
  const rules = [
    required.length > 0 &&
      `To pass the course, you must pass ${labNames(required)}. Each lab has 100 points, and the table says how many you need.`,
    hasGradedLabs(course) &&
      `Your lab grade is the weighted mean of the labs that have a weight. It must be ${markText(passMarkOf(course))}.`,
    approved.length > 0 && `A teaching assistant must approve your work in ${labNames(approved)}.`,
    course.oralExamRequired
      ? 'You must pass the oral exam.'
      : hasOralExam(course) && 'If you are called to the oral exam, you must pass it.',
    ...finalParts(course).map(
      ({ name, share, mark, outOf }) =>
        share > 0 &&
        !passes(0, mark) &&
        `You need ${markText(mark, outOf)} of ${outOf} points in the part "${name}".`,
    ),
    lowestLetter && `Your final grade must be ${lowestLetter.letter} or better.`,
    course.safetyLimit && "A score that is held at the safety limit doesn't pass.",
    lateRules.some(({ cost, fails }) => cost !== undefined || fails !== 'never')
      ? 'Late work can lower your grade or make you fail, and work that is too late is ignored.'
      : required.length > 0 && 'Work that is too late is ignored.',
    required.length < course.labs.length &&
      "A practice lab gets a score, but doesn't affect your grade. The rules for late work don't apply to it.",
  ];
  return rules.filter((rule) => typeof rule === 'string');
}

type Decision = (course: Course) => string | false | undefined;

/** A new kind must be listed here. Those without a text can't fail a student or lower a score. */
const DECISIONS: Readonly<Record<AdjustmentKind, Decision | undefined>> = {
  points: () =>
    'Staff can add or deduct points, such as when a hidden check or a longer search shows that your code is unsafe.',
  misconduct: () => 'For misconduct, such as copying, staff can lower your score, down to 0.',
  'oral-not-passed': (course) =>
    !course.oralExamRequired &&
    !hasOralExam(course) &&
    "Staff can ask you to explain your code. If you can't, they can fail you.",
  'oral-absent': ({ oralExamRequired }) =>
    oralExamRequired && "If you miss the oral exam and staff give you no other date, you don't pass.",
  // The section on approval has it.
  'not-approved': undefined,
  'carried-over': () => 'If staff carry over a score from an earlier term, it counts instead of new work.',
  'late-registration': undefined,
  'lift-limit': undefined,
  approved: undefined,
  resit: undefined,
  'oral-passed': undefined,
  note: undefined,
  comment: undefined,
  marks: undefined,
  revoke: undefined,
};

export function staffRules(course: Course): string[] {
  return Object.values(DECISIONS).flatMap((text) => text?.(course) || []);
}

/** `Lab 3`, `Labs 1, 2 and 4`. */
export function labNames(labs: readonly { readonly id: string }[]): string {
  const numbers = labs.map(({ id }) => labNumber(id));
  const last = numbers.pop();
  return numbers.length === 0 ? `Lab ${last}` : `Labs ${numbers.join(', ')} and ${last}`;
}
