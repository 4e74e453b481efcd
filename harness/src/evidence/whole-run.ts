import { withRecentSlots } from '../sim/traces/shown-logs.ts';
import type { Trace } from '../sim/traces/trace.ts';

/** As JSON. That is about 10,000 steps, unless the messages are long. */
const MAX_CHARACTERS = 2_500_000;

/** A run for a page. Of one that is too large, only the `shown` steps and those nearest to step `moment` remain. */
export function wholeRun(trace: Trace, shown: readonly number[], moment: number): Trace {
  const nearestFirst = trace.steps.toSorted((a, b) => Math.abs(a.step - moment) - Math.abs(b.step - moment));
  let size = 0;
  const count = nearestFirst.findIndex((step) => {
    size += JSON.stringify(step).length;
    return size > MAX_CHARACTERS;
  });
  if (count < 0) return trace;
  const kept = new Set([...shown, ...nearestFirst.slice(0, count).map(({ step }) => step)]);
  return withRecentSlots({ ...trace, steps: trace.steps.filter(({ step }) => kept.has(step)) });
}
