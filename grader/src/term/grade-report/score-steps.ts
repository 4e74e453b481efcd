/** The steps from the points of a lab's checks to its score, in the order in which `limitedScore` and `labLine` take them. */

import type { Adjustment } from '../../course/policy/adjustments.ts';
import type { Course } from '../../course/policy/course.ts';
import { deductionOf, givenScore, type LabAssessment } from '../../course/policy/grades/grades.ts';
import { extraDayName } from '../../course/policy/grades/late-text.ts';
import { FULL_POINTS } from '../../course/policy/pass-mark.ts';
import { Rational } from '../../course/policy/rational.ts';
import { formatCount } from '../../plain-text.ts';
import { adjustmentText } from '../gradebook/gradebook.ts';

export interface Step {
  /** What it adds to the score. A step with 0 is only a remark. */
  readonly points: Rational;
  readonly text: string;
}

interface Ceiling {
  readonly max: number;
  readonly text: string;
}

const FULL: Ceiling = { max: FULL_POINTS, text: `because a score is at most ${FULL_POINTS}` };

/** Such as `−2.5 by Tove: a file is missing`. */
export function formatStep({ points, text }: Step): string {
  if (points.equals(Rational.ZERO)) return text;
  return `${points.exceeds(Rational.ZERO) ? '+' : '−'}${points.toDecimal().replace('-', '')} ${text}`;
}

export function loss(points: number, text: string): Step {
  return { points: Rational.of(-points), text };
}

/** The points of the checks, before any limit. Without a submission, the steps start from full points. */
export function checkedPoints({ counted: { submission } }: LabAssessment): number {
  return submission?.first.limit?.pointsBefore ?? submission?.points ?? FULL_POINTS;
}

/** Their sum is the score minus `checkedPoints`. A lab without a score has none. */
export function scoreSteps(course: Course, assessment: LabAssessment): Step[] {
  if (givenScore(assessment) === undefined) return [];
  const { adjustment, counted, line } = assessment;
  const steps: Step[] = [];
  let score = Rational.of(checkedPoints(assessment));
  const add = (points: Rational, text: string): void => {
    steps.push({ points, text });
    score = score.plus(points);
  };
  const lowerTo = ({ max, text }: Ceiling): void => {
    if (score.exceeds(Rational.of(max))) add(Rational.of(max).minus(score), text);
  };
  const ceiling = ceilingOf(assessment);
  const rows = adjustment.rows.filter(({ kind, value }) => kind === 'points' && Number(value) !== 0);
  const { setTo } = adjustment;
  if (counted.submission === undefined && !adjustment.isCarried)
    lowerTo({ max: 0, text: 'because no submission counts' });
  if (setTo === undefined) {
    lowerTo(ceiling);
    for (const { value, by, reason } of rows) add(Rational.parse(value), `by ${by}: ${reason}`);
    if (Rational.ZERO.exceeds(score)) add(Rational.ZERO.minus(score), 'because a score is never below 0');
  } else {
    add(setTo.minus(score), replacementText(adjustment.rows, setTo));
    for (const row of rows)
      add(Rational.ZERO, `Without effect: ${adjustmentText(row)} by ${row.by}: ${row.reason}`);
  }
  lowerTo(ceiling);
  const deduction = deductionOf(assessment);
  if (deduction !== undefined)
    add(Rational.ZERO.minus(deduction), `for ${formatCount(line.ledger.extra, extraDayName(course))}`);
  return steps;
}

/** The lowest of the safety limit, the cap of a resit and full points. A limit that makes no difference is left out. */
function ceilingOf({ limit, resit }: LabAssessment): Ceiling {
  const cap = resit?.cap ?? FULL_POINTS;
  if (limit?.isCostly && limit.points < cap)
    return { max: limit.points, text: `for the safety limit of ${formatCount(limit.points, 'point')}` };
  if (cap === FULL_POINTS) return FULL;
  return { max: cap, text: `because the resit gives at most ${formatCount(cap, 'point')}` };
}

function replacementText(rows: readonly Adjustment[], setTo: Rational): string {
  const row = rows.findLast(
    ({ kind, value }) =>
      (kind === 'misconduct' || kind === 'carried-over') &&
      value !== '' &&
      setTo.equals(Rational.parse(value)),
  );
  if (row === undefined) throw new RangeError(`no adjustment sets the score to ${setTo.toDecimal()}`);
  return `${row.by} recorded ${adjustmentText(row)}`;
}
