import { type Failure, isUnsafe } from '../run/failure.ts';
import type { Candidate, HarmSearch } from './harm-search.ts';
import type { Runs } from './runs.ts';
import type { FailedRun } from './shrink-failure.ts';

/** The steps for searching on from wrong steps, and for searching on after a failure that broke no safety guarantee. */
const MAX_EXTRA_STEPS = 80_000;
/** A run counts as at least so many steps, because starting it takes time too. */
const MIN_RUN_STEPS = 100;
const BRANCHES_PER_RUN = 2;
const GRAVITY = { inOptionalPart: 0, other: 1, unsafe: 2 };

/**
 * Runs a property with an adversary or with reigns. Returns the run that broke a safety guarantee, otherwise the first one that failed: a run without
 * progress must not hide an unsafe one. `effort` multiplies the budget. With 0, the usage says whether a search could find more.
 */
export async function findHarm(
  runs: Runs,
  samples: readonly (readonly unknown[])[],
  search: HarmSearch,
  effort: number,
): Promise<FailedRun | undefined> {
  let stepsLeft = MAX_EXTRA_STEPS * effort;
  let found: FailedRun | undefined;
  function* candidates(): Generator<Candidate> {
    for (const [i, sample] of samples.entries()) {
      yield { values: sample, knownSteps: 0 };
      for (let count = 0; stepsLeft > 0 && (count < BRANCHES_PER_RUN || i === samples.length - 1); count++) {
        const branch = search.next();
        if (branch === undefined) break;
        yield branch;
      }
    }
  }
  for (const candidate of candidates()) {
    const { values, knownSteps } = candidate;
    const { steps, leads, failure } = await runs.attempt(values);
    if (knownSteps > 0 || found !== undefined) stepsLeft -= Math.max(steps, MIN_RUN_STEPS);
    search.add(candidate, leads);
    if (failure === undefined) continue;
    if (found === undefined || gravityOf(failure) > gravityOf(found.failure)) {
      found = { values, failure };
      runs.usage.stepsToFailure = runs.usage.steps;
    }
    const isFutile =
      failure.cause !== undefined || !['property', 'expectation', 'thrown'].includes(failure.kind);
    if (gravityOf(failure) === GRAVITY.unsafe || isFutile || stepsLeft <= 0) break;
  }
  if (effort === 0) {
    const isOpen =
      found === undefined ? search.next() !== undefined : gravityOf(found.failure) !== GRAVITY.unsafe;
    runs.usage.needsSearch ||= isOpen;
  }
  return found;
}

function gravityOf(failure: Failure): number {
  if (failure.guarantee?.part !== undefined) return GRAVITY.inOptionalPart;
  return isUnsafe(failure) ? GRAVITY.unsafe : GRAVITY.other;
}
