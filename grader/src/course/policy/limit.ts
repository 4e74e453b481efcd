import { type Adjustment, adjustedScore, type LabAdjustment } from './adjustments.ts';
import { Rational } from './rational.ts';
import type { Limit, Submission } from './submissions.ts';

/** The safety limit of a submission, for one student. */
export interface AppliedLimit extends Limit {
  readonly liftedBy: Adjustment | undefined;
  /** Whether lifting it would raise the score. Unfinished work is often below its limit anyway. */
  readonly isCostly: boolean;
  /** The points of adjustments that don't count because of it. */
  readonly ignoredPoints: Rational;
}

/** Whether an id or its start names this submission, or one that differs only in comments and formatting. */
export function hasCommit({ equivalentCommits }: Submission, id: string): boolean {
  return equivalentCommits.some((commit) => commit.startsWith(id));
}

/** The score of a submission with its adjustments, before late days. Only `lift-limit` takes it above a limit. */
export function limitedScore(
  submission: Submission,
  adjustment: LabAdjustment,
): { readonly score: Rational; readonly limit?: AppliedLimit } {
  const adjusted = adjustedScore(Rational.of(submission.points), adjustment);
  const { limit } = submission.first;
  if (limit === undefined) return { score: adjusted };
  const unlimited = adjustedScore(Rational.of(limit.pointsBefore), adjustment);
  const liftedBy = adjustment.rows.find(
    ({ kind, value }) => kind === 'lift-limit' && hasCommit(submission, value),
  );
  const score = liftedBy === undefined ? Rational.min(adjusted, Rational.of(limit.points)) : unlimited;
  const wanted = adjustment.setTo ?? Rational.of(submission.points).plus(adjustment.points);
  const ignoredPoints = adjusted.exceeds(score) ? wanted.minus(score) : Rational.ZERO;
  return { score, limit: { ...limit, liftedBy, isCostly: unlimited.exceeds(score), ignoredPoints } };
}
