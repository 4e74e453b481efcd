import { type Adjustment, adjustedScore } from '../../../course/policy/adjustments.ts';
import type { LabAssessment } from '../../../course/policy/grades/grades.ts';
import { limitedScore } from '../../../course/policy/limit.ts';
import { Rational } from '../../../course/policy/rational.ts';

/**
 * The adjustments of points that leave a lab's score where the earlier ones put it. That happens if the score is fixed, limited or
 * full, or the student is exempt. No student is told that such points were added.
 */
export function idlePoints({ adjustment, counted, exemption, resit }: LabAssessment): Adjustment[] {
  const rows = adjustment.rows.filter(({ kind }) => kind === 'points');
  if (exemption !== undefined) return rows;
  const scoreWithFirst = (count: number): Rational => {
    const points = Rational.sum(rows.slice(0, count).map(({ value }) => Rational.parse(value)));
    return counted.submission === undefined
      ? adjustedScore(Rational.ZERO, { ...adjustment, points })
      : limitedScore(counted.submission, { ...adjustment, points }, resit?.cap).score;
  };
  return rows.filter((_, index) => scoreWithFirst(index).equals(scoreWithFirst(index + 1)));
}
