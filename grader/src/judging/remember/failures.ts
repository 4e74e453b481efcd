import type { Extra } from '../judge/extra-runs.ts';
import { isUnwritten } from '../points/limit.ts';
import { isViolation, nameOfWrongStep, type SavedFailure } from '../result/failure-record.ts';
import type { FailureStore } from '../result/failure-store.ts';
import type { CheckFailure, Result } from '../result/schema.ts';

/** Saves new failures and wrong steps, and deletes those that are fixed. `saved`: those from before this result. */
export function rememberFailures(
  memory: FailureStore,
  result: Result,
  extra: Extra | undefined,
  saved: readonly SavedFailure[],
): void {
  for (const check of result.checks) {
    const { id, verdict, failure } = check;
    const before = saved.find((one) => one.check === id && one.wrongStep === undefined);
    const wasViolation = before !== undefined && isViolation(before);
    const other = result.extra?.failures.findLast((one) => one.id === id);
    const tries = extra?.outcomes.filter((one) => one.saved && one.outcome.id === id) ?? [];
    const isFixed =
      tries.length === 0 ? before?.fresh !== true : tries.every(({ outcome }) => outcome.verdict === 'pass');
    if (verdict === 'fail' && failure !== undefined) {
      if (!isUnwritten(check)) memory.save(id, false, failure, wasViolation);
    } else if (other !== undefined) memory.save(id, true, withSeed(other.failure, before), wasViolation);
    else if (verdict === 'pass' && isFixed && extra?.postponed?.includes(id) !== true) memory.forget(id);
  }
  for (const { check, wrongStep } of saved) {
    const hasPassed = result.checks.some(({ id, verdict }) => id === check && verdict === 'pass');
    if (wrongStep !== undefined && hasPassed) memory.forget(nameOfWrongStep(wrongStep));
  }
  rememberWrongSteps(memory, result);
}

/** A replay keeps its saved run, unless that is unshrunk or the whole check had to run. It can also find new ones. */
export function rememberReplay(
  memory: FailureStore,
  result: Result,
  replayed: SavedFailure,
  hasRunWhole: boolean,
): void {
  for (const { id, failure } of result.extra?.failures ?? []) memory.save(id, true, failure, true);
  rememberWrongSteps(memory, result, replayed);
  const check = result.checks.find(({ verdict }) => verdict === 'fail');
  if (check?.failure === undefined || isUnwritten(check)) return;
  const isShrunkNow = replayed.failure.run?.isUnshrunk === true && check.failure.run !== undefined;
  if (hasRunWhole || isShrunkNow) memory.replace(replayed, check.id, withSeed(check.failure, replayed));
}

/** `replayed` with the run that fails in the `result` of its replay. Without one, it stays as it is. */
export function asFoundAgain(replayed: SavedFailure, { checks, deductions = [] }: Result): SavedFailure {
  const { isOutdated: _, hasOtherDelays: __, ...current } = replayed;
  const found =
    replayed.wrongStep === undefined
      ? checks.find((check) => check.id === replayed.check && !isUnwritten(check))
      : deductions.find(({ requirement }) => requirement === replayed.wrongStep);
  return found?.failure === undefined ? replayed : { ...current, failure: withSeed(found.failure, replayed) };
}

/** A repeated run doesn't know its seed, which a replay needs once the checks change. */
function withSeed(failure: CheckFailure, repeated: SavedFailure | undefined): CheckFailure {
  return { ...failure, seed: failure.seed ?? repeated?.failure.seed };
}

function rememberWrongSteps(memory: FailureStore, result: Result, replayed?: SavedFailure): void {
  for (const { requirement, check, failure } of result.deductions ?? []) {
    if (failure !== undefined) memory.saveWrongStep(requirement, check, withSeed(failure, replayed));
  }
}
