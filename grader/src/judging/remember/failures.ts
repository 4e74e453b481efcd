import type { Extra } from '../judge/extra-runs.ts';
import { isUnwritten } from '../points/limit.ts';
import {
  isViolation,
  nameOfWrongStep,
  type SavedFailure,
  type SavedFailures,
} from '../result/saved-failures.ts';
import type { CheckResult, Result } from '../result/schema.ts';

/** Saves new failures and wrong steps, and deletes those that are fixed. `saved`: those from before this result. */
export function rememberFailures(
  memory: SavedFailures,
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
    } else if (other !== undefined) memory.save(id, true, other.failure, wasViolation);
    else if (verdict === 'pass' && isFixed && extra?.postponed?.includes(id) !== true) memory.forget(id);
  }
  for (const { check, wrongStep } of saved) {
    const hasPassed = result.checks.some(({ id, verdict }) => id === check && verdict === 'pass');
    if (wrongStep !== undefined && hasPassed) memory.forget(nameOfWrongStep(wrongStep));
  }
  rememberWrongSteps(memory, result);
}

/** A replay keeps its saved run, but it can find new ones. */
export function rememberReplay(memory: SavedFailures, result: Result, replayed: SavedFailure): void {
  for (const { id, failure } of result.extra?.failures ?? []) memory.save(id, true, failure, true);
  rememberWrongSteps(memory, result);
  const failed = result.checks.find(({ verdict }) => verdict === 'fail');
  rememberShrunk(memory, replayed, failed);
}

/** Replaces a failure that was saved unshrunk by that of its replay. */
function rememberShrunk(memory: SavedFailures, saved: SavedFailure, check: CheckResult | undefined): void {
  if (saved.failure.run?.isUnshrunk !== true || check?.failure?.run === undefined || isUnwritten(check))
    return;
  memory.save(check.id, saved.fresh, { seed: saved.failure.seed, ...check.failure }, isViolation(saved));
}

function rememberWrongSteps(memory: SavedFailures, result: Result): void {
  for (const { requirement, check, failure } of result.deductions ?? []) {
    if (failure !== undefined) memory.saveWrongStep(requirement, check, failure);
  }
}
