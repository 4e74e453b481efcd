/** Records a run that passes, for a page. It needs only the judge that made the result, and neither files nor processes of its own. */
import type { States, Trace } from 'harness/trace';
import { replayOf } from '../judge/extra-runs.ts';
import type { SavedFailure } from '../result/failure-record.ts';
import { asDrawn } from '../result/saved-runs.ts';
import type { CheckResult } from '../result/schema.ts';
import type { Explained } from './explain.ts';

export interface PassingRun {
  readonly check: CheckResult;
  readonly trace: Trace;
  readonly states: States | undefined;
}

/**
 * The first run of the first check that has passed with simulated nodes, or the run of the failure that was `replayed`. Undefined if
 * there is none: sockets, direct calls and the model checker leave no such run.
 */
export async function recordPassingRun(
  { result, judged }: Pick<Explained, 'result' | 'judged'>,
  replayed?: SavedFailure,
  signal?: AbortSignal,
): Promise<PassingRun | undefined> {
  const simulated = result.checks.filter(({ verdict, steps = 0 }) => verdict === 'pass' && steps > 0);
  for (const check of simulated.toSorted((a, b) => Number(a.hidden) - Number(b.hidden))) {
    const saved = replayed && replayOf([{ ...asDrawn(replayed), check: check.id }]);
    const once = { ...saved, recordsFirstRun: true, maxRuns: 1, defersSearch: true, prints: undefined };
    const { trace, states } = (await judged.rerun?.(check.id, once, signal)) ?? {};
    if (trace !== undefined) return { check, trace, states };
  }
  return undefined;
}
