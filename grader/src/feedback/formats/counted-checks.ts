import type { CheckResult, Result } from '../../judging/result/schema.ts';
import { checksInScope } from './check-text.ts';

/**
 * The checks in scope, for platforms that add up their points. Those accept no negative points, so the points above the limit
 * are taken from the last checks.
 */
export function countedChecks(result: Result): readonly CheckResult[] {
  const checks = checksInScope(result);
  let left = result.limit?.points ?? Number.POSITIVE_INFINITY;
  return checks.map((check) => {
    const earned = Math.min(check.earned, left);
    left -= earned;
    return { ...check, earned };
  });
}
