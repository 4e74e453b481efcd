import { FULL_POINTS } from '../../../../course/catalogue.ts';
import type { Course } from '../../../../course/policy/course.ts';
import type { Grades } from '../../../../course/policy/grades/assessment.ts';
import type { Work } from '../../../../course/policy/grades/lab-grade.ts';
import type { Doubt } from '../../../../course/policy/grades/outlook.ts';
import { withOutlook } from '../../../../course/policy/grades/outlook.ts';
import { Rational } from '../../../../course/policy/rational.ts';

/** What can be said while the labs `open` aren't final: no letter, and a failure only if full points in them wouldn't end it. */
export function untilFinal(
  course: Course,
  grades: Grades,
  marks: ReadonlyMap<string, Rational>,
  doubts: ReadonlyMap<string, Doubt>,
  open: readonly string[],
): Grades {
  const pending = { ...grades, final: undefined, letter: undefined, finalPassed: undefined };
  if (grades.finalPassed !== false) return pending;
  const best: Work = { kind: 'handed-in', score: Rational.of(FULL_POINTS), days: 0 };
  const hopes = new Map(doubts);
  for (const { lab, line } of grades.labs)
    if (open.includes(lab)) hopes.set(lab, { worst: line.work, ...doubts.get(lab), best });
  const { labPartPassed, finalPassed } = withOutlook(course, grades, marks, hopes);
  return { ...pending, labPartPassed, finalPassed };
}
