import { isDeepStrictEqual } from 'node:util';
import type { Course } from '../../../course/policy/course.ts';
import { deductionOf, givenScore, type LabAssessment } from '../../../course/policy/grades/grades.ts';
import { passes, passMarkOf } from '../../../course/policy/pass-mark.ts';
import { Rational } from '../../../course/policy/rational.ts';
import { formatCount } from '../../../plain-text.ts';
import { forLogin, type Release, type ReleasedScore, type Verdict } from '../facts/tables/releases.ts';
import { approvalSummary, formatApproval, VERDICT_TEXTS, verdictOf } from './verdict.ts';

/** A student's current score in one lab, as a release records it. */
export function releasedScore(assessment: LabAssessment): ReleasedScore {
  if (assessment.exemption !== undefined) return { exempt: true };
  const { days } = assessment.line.ledger;
  const points = givenScore(assessment)?.toDecimal();
  const deducted = deductionOf(assessment)?.toDecimal();
  const approval = approvalSummary(assessment);
  return {
    ...(points === undefined ? {} : { points }),
    ...(deducted === undefined ? {} : { deducted }),
    ...(days === 0 ? {} : { days }),
    ...(assessment.limit?.isCostly ? { limitedTo: assessment.limit.points } : {}),
    ...(assessment.limit?.liftedBy ? { limitLifted: true } : {}),
    ...(assessment.adjustment.oralNotPassed ? { oralNotPassed: true } : {}),
    verdict: verdictOf(assessment),
    ...(approval === undefined ? {} : { approval }),
  };
}

export function formatScore(score: ReleasedScore): string {
  const { points = 'no', days, deducted, oralNotPassed, exempt, verdict, approval } = score;
  if (exempt) return 'exempt';
  const late = days === undefined ? '' : `, ${formatCount(days, 'late day')}`;
  const cost = deducted === undefined ? '' : ` (${deducted} deducted)`;
  return [
    `${points} ${points === '1' ? 'point' : 'points'}${limitSuffix(score)}${late}${cost}`,
    ...(verdict === 'out-of-days' ? [VERDICT_TEXTS[verdict]] : []),
    ...(oralNotPassed ? ['oral exam not passed'] : []),
    ...(approval === undefined ? [] : [formatApproval(approval, verdict === 'waiting')]),
  ].join(', ');
}

/** The current score for staff, such as `55 points, 2 late days, not passed`. Work that has no points yet has not failed. */
export function describeScore(assessment: LabAssessment): string {
  const score = releasedScore(assessment);
  const isTooLow = score.verdict === 'too-few-points' && score.points !== undefined;
  return `${formatScore(score)}${isTooLow ? ', not passed' : ''}`;
}

/** Follows the points of a score. */
export function limitSuffix({ limitedTo, limitLifted }: ReleasedScore): string {
  if (limitLifted) return ' (limit lifted)';
  return limitedTo === undefined ? '' : ' (limited)';
}

/** A student's score in one lab, for all outputs. */
export interface ShownScore {
  readonly status: 'draft' | 'released' | 'changed';
  /** The only score that students and Canvas get. Undefined for a draft. */
  readonly released: ReleasedScore | undefined;
  /** What the next release would record. Only for staff. */
  readonly current: ReleasedScore;
}

/** `release` is the last one to this student. */
export function shownScore(
  release: Release | undefined,
  login: string,
  assessment: LabAssessment,
): ShownScore {
  const current = releasedScore(assessment);
  if (release === undefined) return { status: 'draft', released: undefined, current };
  const released = forLogin(release.scores, login) ?? current;
  return { status: isUnchanged(released, current) ? 'released' : 'changed', released, current };
}

/** A score that was released without a verdict stands for any verdict, except a failure by slip days. */
function isUnchanged(released: ReleasedScore, current: ReleasedScore): boolean {
  const { verdict, ...rest } = current;
  return isDeepStrictEqual(
    released,
    released.verdict === undefined && verdict !== 'out-of-days' ? rest : current,
  );
}

/** The verdict that students and learning platforms get. Undefined for a draft or an exempt student. */
export function releasedVerdict(
  course: Course,
  lab: string,
  { status, released, current }: ShownScore,
): Verdict | undefined {
  if (released === undefined || released.exempt) return undefined;
  if (status === 'released') return current.verdict;
  if (released.verdict !== undefined) return released.verdict;
  // Without a released verdict, the score before the deduction decides.
  const points = Rational.sum(
    [released.points, released.deducted].flatMap((one) => pointsOf({ points: one }) ?? []),
  );
  if (!passes(points, passMarkOf(course, lab))) return 'too-few-points';
  return released.oralNotPassed ? 'oral-not-passed' : 'passed';
}

export function pointsOf({ points }: ReleasedScore): Rational | undefined {
  return points
    ?.split('/')
    .map(Rational.parse)
    .reduce((numerator, denominator) => numerator.over(denominator));
}

/** Describes how a student's score changed since its release, if it did. */
export function changesSince(
  release: Release | undefined,
  login: string,
  assessment: LabAssessment,
): string[] {
  const { status, released, current } = shownScore(release, login, assessment);
  if (released === undefined || status !== 'changed') return [];
  const hasSameText = formatScore(released) === formatScore(current);
  const format = (score: ReleasedScore): string =>
    `${formatScore(score)}${hasSameText && score.verdict ? `, ${VERDICT_TEXTS[score.verdict]}` : ''}`;
  return [`changed from ${format(released)} to ${format(current)} since the release`];
}
