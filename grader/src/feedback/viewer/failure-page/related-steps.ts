import { happenedBefore, type Trace, type TraceStep } from 'harness/trace';

const FAULTS: ReadonlySet<TraceStep['event']['type']> = new Set(['crash', 'pause', 'lose', 'network']);

/** The steps that could have caused a step (happened-before, Lamport 1978), and all faults before it, which explain missing messages. */
export function causesOf(chosen: TraceStep, trace: Trace): ReadonlySet<number> {
  const causes = new Set<number>();
  // Vector clocks leave out clients, whose requests can follow from earlier answers.
  const ends = new Map([[chosen.node, chosen]]);
  const askers = new Set(chosen.event.type === 'request' ? [chosen.event.client] : []);
  for (const step of trace.steps.filter((one) => one.step < chosen.step).reverse()) {
    const isKnown = [...ends.values()].some((end) => happenedBefore(step, end, trace));
    const isHeard = step.effects.some(
      (one) => one.type === 'emit' && !one.isLost && askers.has(one.client ?? -1),
    );
    if (isHeard && !isKnown) ends.set(step.node, step);
    if (!isKnown && !isHeard && chosen.node !== undefined && !FAULTS.has(step.event.type)) continue;
    causes.add(step.step);
    if (step.event.type === 'request') askers.add(step.event.client);
  }
  return new Set([...causes].reverse());
}
