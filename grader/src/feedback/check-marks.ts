import { isWarning } from '../judging/points/deductions.ts';
import { isUnsafe } from '../judging/points/limit.ts';
import type { CheckResult, Result } from '../judging/result/schema.ts';

/** The signs in front of checks and stages. */
export const CHECK_MARKS = { pass: '✓', fail: '✗', warning: '!', inconclusive: '?', 'not-run': '·' } as const;

export type CheckMark = keyof typeof CHECK_MARKS;

/**
 * The mark for a line that shows the points of `checks`, which together have this verdict. A failure can cost nothing, and checks that
 * pass can lose points for a wrong step, or fail in a run that is not scored.
 */
export function markBeside(
  verdict: CheckResult['verdict'],
  checks: readonly CheckResult[],
  result: Result,
): CheckMark {
  if (verdict === 'not-run') return verdict;
  if (checks.some((check) => failsBeyondPoints(check, result))) return 'fail';
  const hasAllPoints = checks.every(({ earned, points }) => earned === points);
  const hasDangerousStep = result.deductions?.some(
    (one) => checks.some(({ id }) => id === one.check) && !isWarning(one, result),
  );
  if (verdict === 'pass') return hasAllPoints && !hasDangerousStep ? 'pass' : 'warning';
  return verdict === 'fail' && hasAllPoints ? 'warning' : verdict;
}

/** Whether a check has a failure that matters whatever its own points are. */
export function failsBeyondPoints(check: CheckResult, { extra, parts }: Result): boolean {
  return (
    isUnsafe(check) ||
    (check.verdict === 'fail' && check.isBasic === true) ||
    parts.some(({ forfeited }) => forfeited?.check === check.id) ||
    extra?.failures.some(({ id }) => id === check.id) === true
  );
}
