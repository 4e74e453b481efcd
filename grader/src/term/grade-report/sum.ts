import type { Course } from '../../course/policy/course.ts';
import { gradeLines, type LabGrade, labLine } from '../../course/policy/grades/lab-grade.ts';
import { extraDayName } from '../../course/policy/grades/late-text.ts';
import { Rational } from '../../course/policy/rational.ts';
import { formatCount } from '../../plain-text.ts';

/**
 * What extra days do to the lab grade, such as `mean 93, minus 10 for 2 extra days: 83`. Undefined if the student has no extra
 * days or no lab grade.
 */
export function formatSum(
  course: Course,
  { labs, extraDays, slipCost, grade }: LabGrade,
): string | undefined {
  const onTime = labs.map(({ lab, work, ledger }) => labLine(course, lab, work, { ...ledger, extra: 0 }));
  const { mean } = gradeLines(course, onTime);
  if (extraDays === 0 || mean === undefined || grade === undefined) return undefined;
  const before = roundedDown(mean);
  const after = roundedDown(grade);
  const sumWith = (cost: Rational): string =>
    `mean ${before.toDecimal()}, minus ${cost.toDecimal()} for ${formatCount(extraDays, extraDayName(course))}: ${after.toDecimal()}`;
  if (slipCost.exceeds(mean)) return `${sumWith(slipCost)} (a grade is never below 0)`;
  // The cost is the difference of the rounded numbers, so that the sum adds up as it is shown.
  const sum = sumWith(before.minus(after));
  const isInScores = course.slipDays.mode === 'lab-score' && mean.exceeds(grade);
  return isInScores ? `${sum} (already deducted from the scores below)` : sum;
}

function roundedDown(points: Rational): Rational {
  return Rational.parse(points.toFixed2());
}
