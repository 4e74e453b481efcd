import { type Adjustment, adjustedScore, type LabAdjustment } from './adjustments.ts';
import { Rational } from './rational.ts';
import type { Limit, Submission } from './submissions.ts';

/** The safety limit of a submission, for one student. */
export interface AppliedLimit extends Limit {
  readonly liftedBy: Adjustment | undefined;
  /** Whether lifting it would raise the score. Unfinished work is often below its limit anyway. */
  readonly isCostly: boolean;
}

/** The points of adjustments that don't count, because the safety limit or a resit's cap allows only `max`. */
export interface IgnoredPoints {
  readonly points: Rational;
  readonly max: number;
}

/** Whether an id or its start names this submission, or one that differs only in comments and formatting. */
export function hasCommit({ equivalentCommits }: Submission, id: string): boolean {
  return equivalentCommits.some((commit) => commit.startsWith(id));
}

/**
 * The score of a submission with its adjustments, before late days. The safety limit and the `cap` of a resit work alike: a deduction
 * comes off the capped points, and nothing takes the score above them. Only `lift-limit` removes a limit.
 */
export function limitedScore(
  submission: Submission,
  adjustment: LabAdjustment,
  cap = 100,
): { readonly score: Rational; readonly ignored?: IgnoredPoints; readonly limit?: AppliedLimit } {
  const { limit } = submission.first;
  const unlimited = capped(limit?.pointsBefore ?? submission.points, cap, adjustment);
  if (limit === undefined) return unlimited;
  const liftedBy = adjustment.rows.find(
    ({ kind, value }) => kind === 'lift-limit' && hasCommit(submission, value),
  );
  const own = liftedBy ? unlimited : capped(submission.points, Math.min(cap, limit.points), adjustment);
  return { ...own, limit: { ...limit, liftedBy, isCostly: unlimited.score.exceeds(own.score) } };
}

function capped(
  points: number,
  max: number,
  adjustment: LabAdjustment,
): { score: Rational; ignored?: IgnoredPoints } {
  const [earned, highest] = [Rational.of(Math.min(points, max)), Rational.of(max)];
  const score = adjustedScore(earned, adjustment);
  if (!score.exceeds(highest)) return { score };
  const wanted = adjustment.setTo ?? earned.plus(adjustment.points);
  return { score: highest, ignored: { points: wanted.minus(highest), max } };
}
