/** A stall hides no harm: it ends no search, its wait costs no budget, and any harm is reported instead of it. */
import { type Failure, isUnsafe } from '../run/failure.ts';
import type { Candidate, HarmSearch } from './harm-search.ts';
import type { Runs } from './runs.ts';
import type { FailedRun } from './shrink-failure.ts';

/** The steps for searching on from wrong steps. */
const MAX_EXTRA_STEPS = 80_000;
/** A run counts as at least so many steps, because starting it takes time too. */
const MIN_RUN_STEPS = 100;
const BRANCHES_PER_RUN = 2;
const GRAVITY = { inOptionalPart: 0, other: 1, unsafeInOptionalPart: 2, unsafe: 3 };

/**
 * Runs all samples, and the branches of `search` if runs can be continued in other ways. Returns the gravest failure. If the search
 * `isDeferred`, it returns the first one, and the usage says whether it could find more.
 */
export async function findHarm(
  runs: Runs,
  samples: readonly (readonly unknown[])[],
  search: HarmSearch | undefined,
  isDeferred: boolean,
): Promise<FailedRun | undefined> {
  let stepsLeft = isDeferred ? 0 : MAX_EXTRA_STEPS;
  let found: FailedRun | undefined;
  const rest = search === undefined ? samples.slice((await runs.whilePassing(samples)).length) : samples;
  function* candidates(): Generator<Candidate> {
    for (const [i, sample] of rest.entries()) {
      yield { values: sample, knownSteps: 0 };
      for (let count = 0; stepsLeft > 0 && (count < BRANCHES_PER_RUN || i === rest.length - 1); count++) {
        const branch = search?.next();
        if (branch === undefined) break;
        yield branch;
      }
    }
  }
  for (const candidate of candidates()) {
    const { values, knownSteps } = candidate;
    const { steps, stuckSteps = 0, leads, failure } = await runs.attempt(values);
    if (knownSteps > 0) stepsLeft -= Math.max(steps - stuckSteps, MIN_RUN_STEPS);
    search?.add(candidate, leads);
    if (failure === undefined) continue;
    found = graver(found, { values, failure });
    if (isFinal(failure) || isDeferred) break;
  }
  if (isDeferred)
    runs.usage.needsSearch ||= found === undefined ? search?.next() !== undefined : !isFinal(found.failure);
  return found;
}

/** A further round has one run for each sample. Once a step was wrong, `search` replaces every second one. Returns the gravest failure. */
export async function findHarmInRound(
  runs: Runs,
  samples: readonly (readonly unknown[])[],
  search: HarmSearch | undefined,
  isSpent: () => boolean,
): Promise<FailedRun | undefined> {
  let found: FailedRun | undefined;
  for (const [i, sample] of samples.entries()) {
    if (isSpent()) break;
    const candidate = (i % 2 === 1 && search?.next()) || { values: sample, knownSteps: 0 };
    const { leads, failure } = await runs.attempt(candidate.values);
    search?.add(candidate, leads);
    if (failure === undefined) continue;
    found = graver(found, { values: candidate.values, failure });
    if (isFinal(failure)) break;
  }
  return found;
}

/** The first one, unless the other one is worse. */
export function graver<F extends FailedRun>(first: F | undefined, other: F): F {
  return first === undefined || gravityOf(other.failure) > gravityOf(first.failure) ? other : first;
}

/** Whether no later run can be worse, or further runs would only take time. */
export function isFinal(failure: Failure): boolean {
  const canGoOn = failure.cause === undefined && ['property', 'expectation', 'thrown'].includes(failure.kind);
  return !canGoOn || failure.run === undefined || gravityOf(failure) === GRAVITY.unsafe;
}

function gravityOf(failure: Failure): number {
  if (failure.guarantee?.part !== undefined)
    return isUnsafe(failure) ? GRAVITY.unsafeInOptionalPart : GRAVITY.inOptionalPart;
  return isUnsafe(failure) ? GRAVITY.unsafe : GRAVITY.other;
}
