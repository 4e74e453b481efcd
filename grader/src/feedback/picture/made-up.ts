import { groupBy, type Trace, type TraceStep } from 'harness/trace';

/** What a trace has of one node's past. */
interface Past {
  /** By receiver and message: the first step that sent it. */
  readonly firstSends: ReadonlyMap<string, number>;
  /** By a tick of the node's clock: the step from which on the trace has all its steps up to that tick. */
  readonly completeAt: readonly number[];
}

/** The deliveries that the check sent in the name of a node. That is certain only if no step that could have sent one is left out. */
export function madeUpIn({ nodes, steps }: Trace): ReadonlySet<TraceStep> {
  const stepsOf = groupBy(steps, ({ node }) => `${node}`);
  const pasts = new Map<number, Past>();
  const isMadeUp = ({ step, node, event, clock }: TraceStep): boolean => {
    if (event.type !== 'deliver' || event.send !== undefined) return false;
    const sender = nodes.indexOf(event.from);
    const past = pasts.get(event.from) ?? pastOf(stepsOf.get(`${event.from}`) ?? [], sender);
    pasts.set(event.from, past);
    const lastTick = (clock[sender] ?? 0) - Number(node === event.from);
    if ((past.completeAt[lastTick] ?? step) >= step) return false;
    // A step that was added for the excerpt isn't linked to the arrivals of its messages.
    return (past.firstSends.get(JSON.stringify([node, event.message])) ?? step) >= step;
  };
  return new Set(steps.filter(isMadeUp));
}

/** `index` is the node's place in a clock. */
function pastOf(steps: readonly TraceStep[], index: number): Past {
  const firstSends = new Map<string, number>();
  const firstTicks = new Map<number | undefined, number>();
  for (const { step, clock, effects } of steps.toReversed()) {
    firstTicks.set(clock[index], step);
    for (const one of effects)
      if (one.type === 'send') firstSends.set(JSON.stringify([one.to, one.message]), step);
  }
  const completeAt = [Number.NEGATIVE_INFINITY];
  for (let step = firstTicks.get(1); step !== undefined; step = firstTicks.get(completeAt.length))
    completeAt.push(Math.max(step, completeAt.at(-1) ?? step));
  return { firstSends, completeAt };
}
