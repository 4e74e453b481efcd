/** Which failures limit the score to the pass mark, or cost a whole part. */
import type { Outcome } from 'harness/core';
import type { ExpectedCheck, Lab } from '../../course/catalogue.ts';
import { formatFailure } from '../result/failure-text.ts';
import type { CheckFailure, CheckResult, Reason, Result } from '../result/schema.ts';

/** Whether a failure of the check can limit the score. */
export function canLimit(
  { manifest }: Pick<Lab, 'manifest'>,
  { hidden, bonus, part }: ExpectedCheck,
): boolean {
  return !hidden && !bonus && !manifest.parts.some(({ id, isOptional }) => id === part && isOptional);
}

/** Whether students see this failure with `--check`. Checks without random runs have no seed. */
export function isPublicFailure(
  { hidden, failure }: Pick<CheckResult, 'hidden' | 'failure'>,
  seed: number,
): boolean {
  return !hidden && failure !== undefined && (failure.seed ?? seed) === seed;
}

export function isUnsafe({
  verdict,
  failure,
}: {
  verdict: CheckResult['verdict'];
  failure?: Pick<CheckFailure, 'guarantee'> | undefined;
}): boolean {
  return verdict === 'fail' && failure?.guarantee?.kind === 'safety';
}

/** The optional part whose feature broke a guarantee in a check of another part. */
export function blamedPart({
  failure,
}: {
  failure?: Pick<CheckFailure, 'guarantee'> | undefined;
}): string | undefined {
  return failure?.guarantee?.part;
}

/** Whether a failure counts as one of a required part: a check of an optional part may show harm in a run without it. */
export function isAboutRequiredPart(check: Pick<CheckResult, 'part' | 'failure'>, { parts }: Parts): boolean {
  return (
    check.failure?.isWithoutPart === true ||
    !parts.some(({ id, isOptional }) => id === check.part && isOptional)
  );
}

/** Whether this outcome of the check costs its whole part, or limits the score. */
export function isGrave({ id, isBasic }: ExpectedCheck, outcome: Outcome): boolean {
  return (
    outcome.id === id &&
    outcome.verdict === 'fail' &&
    blamedPart(outcome) === undefined &&
    (isBasic === true || isUnsafe(outcome))
  );
}

/** Whether this outcome of the check limits the score, if it had the public seed. */
export function isLimiting(lab: Pick<Lab, 'manifest'>, check: ExpectedCheck, outcome: Outcome): boolean {
  const isRequired = canLimit(lab, check) || (!check.hidden && outcome.failure?.isWithoutPart === true);
  return isRequired && isGrave(check, outcome);
}

/** Whether the first wrong step of a run can lead to harm, although this run shows none. */
export function isDangerous(
  lab: Pick<Lab, 'manifest'>,
  { guarantee, run }: Pick<CheckFailure, 'guarantee'> & WithWrongStep,
): boolean {
  return guarantee?.kind !== 'safety' && includesSafety(lab, run?.firstViolation?.explains);
}

/** Whether one of these guarantees is about safety. */
export function includesSafety({ manifest }: Pick<Lab, 'manifest'>, ids: readonly string[] = []): boolean {
  return manifest.guarantees?.some(({ id, kind }) => kind === 'safety' && ids.includes(id)) === true;
}

interface Parts {
  readonly parts: readonly { readonly id: string; readonly isOptional?: boolean | undefined }[];
}

interface WithWrongStep {
  readonly run?:
    | { readonly firstViolation?: { readonly explains?: readonly string[] | undefined } | undefined }
    | undefined;
}

/** Whether a check failed because its code is still to be written or doesn't compile. It has no run to show. */
export function isUnwritten({ failure }: Pick<CheckResult, 'failure'>): boolean {
  return failure?.kind === 'not-implemented' || failure?.kind === 'blocked';
}

/** Why the score is limited, if it is. `checks`: those of the required parts. */
export function reasonToLimit(checks: readonly CheckResult[], seed: number): Reason | undefined {
  const failed = checks.filter(
    (check) => check.verdict === 'fail' && isPublicFailure(check, seed) && blamedPart(check) === undefined,
  );
  const stuck = failed.filter((check) => failsBasicScenario(check, seed));
  const check = failed.find(isUnsafe) ?? stuck.find((one) => !isUnwritten(one)) ?? stuck[0];
  return check && reasonOf(check);
}

/** Why an optional part with these checks earns nothing, if it does. */
export function reasonToForfeit(checks: readonly CheckResult[], seed: number): Reason | undefined {
  const unsafe = checks.filter((check) => isUnsafe(check) || blamedPart(check) !== undefined);
  const check = unsafe.find((one) => isPublicFailure(one, seed)) ?? unsafe[0];
  if (check !== undefined) return reasonOf(check);
  const stuck = checks.find((one) => failsBasicScenario(one, seed));
  if (stuck === undefined || checks.every(isUnwritten)) return undefined;
  return { check: stuck.id, text: `its basic scenario “${stuck.title}” fails` };
}

function failsBasicScenario(check: CheckResult, seed: number): boolean {
  return (
    check.isBasic === true &&
    check.verdict === 'fail' &&
    isPublicFailure(check, seed) &&
    !isStoppedByJail(check)
  );
}

/** The checks that cost an optional part by the harm that they show, and not because the part doesn't work yet. */
function harmfulForfeits({ parts, checks }: Pick<Result, 'parts' | 'checks'>): string[] {
  const isStuck = (check: CheckResult): boolean =>
    check.isBasic === true && !isUnsafe(check) && blamedPart(check) === undefined;
  return parts
    .flatMap(({ forfeited }) => forfeited?.check ?? [])
    .filter((id) => !checks.some((check) => check.id === id && isStuck(check)));
}

/** Whether an optional part earns nothing, and fails its basic scenario. What else it breaks then says nothing about its safety. */
export function isUnfinished(part: string, { parts, checks }: Pick<Result, 'parts' | 'checks'>): boolean {
  return (
    parts.some(({ id, forfeited }) => id === part && forfeited !== undefined) &&
    checks.some((check) => check.part === part && check.isBasic === true && check.verdict === 'fail')
  );
}

/** Whether a part is optional, and its basic scenario found that its code is still to be written. */
export function isNotBegun(part: string, { parts, checks }: Pick<Result, 'parts' | 'checks'>): boolean {
  return (
    parts.some(({ id, isOptional }) => id === part && isOptional) &&
    checks.some((check) => check.part === part && check.isBasic && check.failure?.kind === 'not-implemented')
  );
}

/** Whether a check belongs to a part that wasn't begun. Its failure would accuse correct code, so only `--only` explains it. */
export function isPremature(check: CheckResult, result: Pick<Result, 'parts' | 'checks' | 'only'>): boolean {
  return result.only === undefined && !isAboutRequiredPart(check, result) && isNotBegun(check.part, result);
}

/** The checks that limit the score, or whose harm costs a whole part. */
export function gravestChecks(result: Pick<Result, 'limit' | 'parts' | 'checks'>): string[] {
  return [...(result.limit ? [result.limit.check] : []), ...harmfulForfeits(result)];
}

/** The first check that shows unsafe code although the score is not limited. Staff review such a result if it passes. */
export function unlimitedHarm(result: Pick<Result, 'limit' | 'parts' | 'checks'>): CheckResult | undefined {
  if (result.limit !== undefined) return undefined;
  const forfeits = harmfulForfeits(result);
  // A student's copy doesn't say which guarantee a secret run broke.
  return result.checks.find(
    (check) =>
      isUnsafe(check) || (forfeits.includes(check.id) && check.failure?.guarantee?.kind !== 'progress'),
  );
}

/** The checks that broke a safety guarantee in a run that students can't see. */
export function secretViolations({ checks, seed }: Pick<Result, 'checks' | 'seed'>): CheckResult[] {
  return checks.filter((check) => isUnsafe(check) && !isPublicFailure(check, seed));
}

/** The checks in which the longer search of official grading found harm, each with that failure. */
export function harmOfSearch({
  checks,
  extra,
  grading,
}: Pick<Result, 'checks' | 'extra' | 'grading'>): CheckResult[] {
  return (grading && extra ? extra.failures : []).flatMap(({ id, failure }): CheckResult[] => {
    const check = checks.find((one) => one.id === id);
    return check === undefined ? [] : [{ ...check, verdict: 'fail', output: '', failure }];
  });
}

/** All checks share the resources of the jail, so this failure comes from no run, and `--check` can't show it. */
function isStoppedByJail({ runs, failure }: CheckResult): boolean {
  return runs === 0 && failure?.kind === 'thrown' && failure.cause === undefined;
}

/** The check's own failure has the whole text. */
const MAX_TEXT_LENGTH = 300;

function reasonOf({ id, title, failure }: CheckResult): Reason {
  const whole = failure === undefined ? title : failure.guarantee?.text || formatFailure(failure);
  const [line = ''] = whole.split('\n');
  const text = line.length > MAX_TEXT_LENGTH ? `${line.slice(0, MAX_TEXT_LENGTH)}…` : line;
  return { check: id, ...(failure?.guarantee && { guarantee: failure.guarantee.id }), text };
}
