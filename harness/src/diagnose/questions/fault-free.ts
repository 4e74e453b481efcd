/** Finds the mistakes that stall a run although nothing goes wrong around it. Anyone can see why, even without knowing the algorithm. */
import { isUnsafe } from '../../run/failure.ts';
import type { Observed } from '../observe.ts';
import { isHarm } from '../trials.ts';
import type { Mistake } from './mistakes.ts';
import { firstOfEachCheck, runOf, type Traced, type Twins } from './twins.ts';

const MAX_RUNS = 4;
/** One stall isn't enough: slow links or rival leaders can cause it. */
const MIN_STALLS = 2;

/** The first run of a few checks without faults. */
export async function faultFreeRuns(runs: readonly Observed[], twins: Twins): Promise<readonly Observed[]> {
  const found: Observed[] = [];
  for (const run of firstOfEachCheck(runs))
    if (found.length < MAX_RUNS && isFaultFree(await twins.traceOne({ ...runOf(run), index: 0 })))
      found.push(run);
  return found;
}

/** A run that has faults counts too, if the mistake stalls it before the first. */
export async function isPlain(
  mistake: Mistake,
  runs: readonly Observed[],
  maxCost: number,
  twins: Twins,
): Promise<boolean> {
  let stallCount = 0;
  for (const { body } of firstOfEachCheck(runs.filter(({ hits }) => hits[mistake.site.id]))) {
    const changed = await twins.traceOne({ body, maxCost, stopAtViolation: false }, mistake);
    const { failure } = changed;
    if (failure && isHarm(failure) && !isUnsafe(failure) && isFaultFree(changed)) stallCount++;
    if (stallCount >= MIN_STALLS) return true;
  }
  return false;
}

/** Several nodes run, and the check neither disturbs them nor sends messages of its own. */
function isFaultFree({ simulation, trace }: Traced): boolean {
  return (
    simulation?.isLossy === false &&
    trace !== undefined &&
    trace.nodes.length > 1 &&
    trace.steps.every(({ event }) =>
      event.type === 'deliver' ? event.send !== undefined : /^(start|timer|request)$/.test(event.type),
    )
  );
}
