import type { Course } from '../../../../course/policy/course.ts';
import type { PassMark } from '../../../../course/policy/pass-mark.ts';
import { searchFactorOf } from '../../../../course/policy/search-factor.ts';
import { isFinal } from '../../../../judging/result/final.ts';
import type { Result } from '../../../../judging/result/schema.ts';

/** How a result was graded. The shards of a run must agree in all of this. */
export type Conditions = Readonly<
  Record<'checks' | 'tool' | 'version of Node' | 'seeds', string | undefined>
>;

export function conditionsOf({ grading, tool }: Result): Conditions {
  return {
    checks: grading?.hashes.checks,
    tool: grading?.hashes.tool,
    'version of Node': majorVersion(tool.node),
    seeds: grading?.seeds.join(', '),
  };
}

export function differences(a: Conditions, b: Conditions): (keyof Conditions)[] {
  return (Object.keys(a) as (keyof Conditions)[]).filter((name) => a[name] !== b[name]);
}

export function majorVersion(version: string): string {
  return version.replace(/^v?(\d+).*$/, '$1');
}

/** Whether a change of the rules can change a result's points. A result without the setting doesn't depend on it. */
export function hasOtherRules(
  { safetyLimit, limit, passAbove }: Result,
  rules: PassMark & Pick<Course, 'safetyLimit'>,
): boolean {
  if (safetyLimit !== undefined && safetyLimit !== (rules.safetyLimit === true)) return true;
  return limit !== undefined && passAbove !== rules.passAbove;
}

/** How many times their usual runs the random checks of a result have made. */
export function searchedSoFar({ grading }: Result): number {
  return grading?.searchFactor ?? 1;
}

/**
 * Whether a result would pass, and has had a shorter search for harm than the course asks for. `isPassed`: it does so with points from
 * staff, or a lifted limit. A result without a `searchFactor` needs no search.
 */
export function needsSearch(result: Result, course: Pick<Course, 'searchFactor'>, isPassed = false): boolean {
  return (
    result.grading?.searchFactor !== undefined &&
    searchedSoFar(result) < searchFactorOf(course) &&
    (result.outlook === 'passed' || isPassed) &&
    result.extra === undefined &&
    isFinal(result)
  );
}
