/** Which failure a student should fix next. */

import { nameOfWrongStep } from '../result/failure-record.ts';
import { endsAlike, mayCause } from '../result/same-cause.ts';
import type { CheckFailure, CheckResult, Deduction, Result } from '../result/schema.ts';
import { isWarning } from './deductions.ts';
import { isPremature, isUnwritten } from './limit.ts';

export interface NextFailure {
  /** The name under which it is saved, for `--replay`. */
  readonly name: string;
  readonly check: CheckResult;
  readonly failure: CheckFailure;
  /** Present if the check passed, and `failure` is a wrong step in it. */
  readonly deduction?: Deduction;
  readonly isWarning?: boolean;
}

type Scored = Pick<
  Result,
  'checks' | 'parts' | 'stages' | 'deductions' | 'limit' | 'only' | 'pointsBeforeLimit'
> & {
  readonly extra?: Result['extra'];
};

/**
 * The failure that keeps the score below the pass mark, or else the simplest one of the first unfinished stage or part. There is none if
 * the next step is to write code or to make it compile. Shrinking a failure doesn't change the choice.
 */
export function nextFailure(result: Scored): NextFailure | undefined {
  if (result.checks.some(({ failure }) => failure?.kind === 'blocked')) return undefined;
  const failures = failuresInOrder(result);
  // Students may keep a warning forever, so it must not take the screen from anything else.
  if (failures[0]?.isWarning) return hasOtherWork(result) ? undefined : failures[0];
  // Stages build on each other, but parts can be solved in any order.
  const isTooEarly = ({ check }: NextFailure): boolean =>
    result.stages !== undefined &&
    result.checks.some((one) => isUnwritten(one) && positionOf(one, result) < positionOf(check, result));
  const next = [limitingCause(result, failures), failures[0]].find(
    (one) => one !== undefined && !isTooEarly(one),
  );
  const basic = failures.find((one) => failsRequiredBasics(one, result) && !isTooEarly(one));
  // Nodes that make no progress keep trying, so too many messages may be only a symptom.
  return next?.failure.run?.isTooCostly ? (basic ?? next) : next;
}

/** Whether required code is still to be written, or a run without points has failed. */
function hasOtherWork({ checks, parts, extra }: Scored): boolean {
  const isRequired = ({ part }: CheckResult): boolean =>
    parts.some(({ id, isOptional, bonus }) => id === part && !isOptional && !bonus);
  return (extra?.failures.length ?? 0) > 0 || checks.some((check) => isUnwritten(check) && isRequired(check));
}

function failsRequiredBasics({ check }: NextFailure, { parts }: Scored): boolean {
  const part = parts.find(({ id }) => id === check.part);
  return check.isBasic === true && check.verdict === 'fail' && !part?.isOptional;
}

/** The run that cuts the score, or an earlier and simpler failure: a direct call, or a run with the same cause. */
function limitingCause(
  { limit, pointsBeforeLimit = 0 }: Scored,
  failures: readonly NextFailure[],
): NextFailure | undefined {
  const limiting = failures.find(({ name }) => name === limit?.check);
  if (limiting === undefined || pointsBeforeLimit <= (limit?.points ?? 0)) return undefined;
  const { check, failure } = limiting;
  return failures.find(
    (one) =>
      one === limiting ||
      isDirectCall(one) ||
      (!one.isWarning && one.check.stage !== check.stage && mayCause(one.failure, failure)),
  );
}

function isDirectCall({ check, failure }: NextFailure): boolean {
  const { run, wire, counterexample } = failure;
  return check.verdict === 'fail' && !check.hidden && !run && !wire && counterexample.length > 0;
}

/** All failures of written code and all wrong steps, in the order in which to fix them. Warnings come last. */
export function failuresInOrder(result: Scored): readonly NextFailure[] {
  const failed = result.checks.flatMap((check): NextFailure[] =>
    check.failure === undefined || isUnwritten(check) || isPremature(check, result)
      ? []
      : [{ name: check.id, check, failure: check.failure }],
  );
  const wrongSteps = (result.deductions ?? []).flatMap((deduction): NextFailure[] => {
    const { requirement, failure } = deduction;
    const check = result.checks.find(({ id }) => id === deduction.check);
    return check && failure
      ? [
          {
            name: nameOfWrongStep(requirement),
            check,
            failure,
            deduction,
            isWarning: isWarning(deduction, result),
          },
        ]
      : [];
  });
  const verdicts: readonly CheckResult['verdict'][] = ['fail', 'inconclusive', 'pass'];
  const sorted = [...failed, ...wrongSteps].sort(
    (a, b) =>
      Number(a.isWarning ?? false) - Number(b.isWarning ?? false) ||
      turnOf(a, result) - turnOf(b, result) ||
      verdicts.indexOf(a.check.verdict) - verdicts.indexOf(b.check.verdict) ||
      Number(a.check.hidden) - Number(b.check.hidden) ||
      simplestFirst(a.failure, b.failure),
  );
  return [
    ...new Set(
      sorted.flatMap((one) => [
        ...sorted.filter((other) => buildsOn(one, other)),
        shortestLike(one, sorted),
        one,
      ]),
    ),
  ];
}

/** Whether a check with sockets needs all requirements of `base`, and more. */
function buildsOn({ check, failure }: NextFailure, base: NextFailure): boolean {
  if (failure.wire === undefined || base.check.hidden) return false;
  if (base.check.part !== check.part || base.check.verdict !== check.verdict) return false;
  const own = failure.requirements ?? [];
  const basic = base.failure.requirements ?? [];
  return (
    basic.length > 0 && basic.length < own.length && basic.every(({ id }) => own.some((one) => one.id === id))
  );
}

/** Of the checks with sockets that show the same failure, the one with the least traffic. */
function shortestLike(first: NextFailure, all: readonly NextFailure[]): NextFailure {
  const { part, verdict } = first.check;
  const length = ({ failure }: NextFailure): number => failure.wire?.length ?? 0;
  return all
    .filter(({ check }) => check.part === part && check.verdict === verdict && !check.hidden)
    .filter(({ failure }) => failure.seed === undefined && endsAlike(first.failure, failure))
    .reduce((best, one) => (length(one) < length(best) ? one : best), first);
}

interface Outline {
  readonly parts: readonly { readonly id: string }[];
  readonly stages?: readonly { readonly id: string }[] | undefined;
}

/** The index of a check's stage. Checks without one follow, by part. */
export function positionOf(
  check: Pick<CheckResult, 'stage' | 'part'>,
  { stages = [], parts }: Outline,
): number {
  const index = stages.findIndex(({ id }) => id === check.stage);
  return index >= 0 ? index : stages.length + parts.findIndex(({ id }) => id === check.part);
}

/** When to fix a failure: with its check's stage, or right after a later stage whose feature its run used, if that stage fails too. */
export function turnOf(
  { check, failure }: { readonly check: CheckResult; readonly failure: CheckFailure | undefined },
  outline: Outline & { readonly checks: readonly CheckResult[] },
): number {
  const own = positionOf(check, outline);
  const stage = failure?.run?.laterStage;
  const failed =
    stage && outline.checks.find((one) => one.stage === stage && one.verdict === 'fail' && !one.hidden);
  const later = failed ? positionOf(failed, outline) : own;
  return later > own ? later + 0.5 : own;
}

/**
 * Plain calls come before runs, runs with a wrong step before others, and scripted before random before explored. Scripted runs keep their
 * order, because authors declare the plain case first. Of the others, the shortest comes first.
 */
export function simplestFirst(a: CheckFailure, b: CheckFailure): number {
  const vagueness = ({ run, place }: CheckFailure): number =>
    run === undefined ? 0 : (place ?? run.firstViolation) ? 1 : 2;
  const breadth = ({ run, seed }: CheckFailure): number =>
    run?.trace?.untimed ? 2 : Number(seed !== undefined);
  const length = ({ run }: CheckFailure): number => run?.shrunkFrom ?? run?.steps ?? 0;
  const isScripted = breadth(a) === 0;
  return vagueness(a) - vagueness(b) || breadth(a) - breadth(b) || (isScripted ? 0 : length(a) - length(b));
}
