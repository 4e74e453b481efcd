import { isFault, typeOf } from './causal-past.ts';
import type { Trace, TraceStep } from './trace.ts';

/**
 * The steps that handled the last request of a waiting client, each time that the client sent it, or a message that it led to.
 * Returns an empty list if the trace doesn't have the request.
 */
export function stalledRequest({ steps }: Trace, waitingClients: readonly number[]): readonly TraceStep[] {
  const keyOf = ({ event }: TraceStep) =>
    event.type === 'request' && waitingClients.includes(event.client) ? JSON.stringify(event) : undefined;
  const key = steps.map(keyOf).findLast((one) => one !== undefined);
  const handled = new Set<number>();
  return steps.filter((one) => {
    const { step, event } = one;
    const isCaused = event.type === 'deliver' && event.send !== undefined && handled.has(event.send);
    const isHandled = isCaused || (key !== undefined && keyOf(one) === key);
    if (isHandled) handled.add(step);
    return isHandled;
  });
}

/** The last `count` steps. Up to a third of them make room for earlier faults, which often explain why nothing happens. */
export function lastStepsAndFaults(trace: Trace, count: number): Trace {
  if (trace.steps.length <= count) return trace;
  return firstOf(trace, [...lastFaults(trace, count), ...trace.steps.toReversed()], count);
}

/**
 * At most `count` steps that explain why a request stalled: faults, its own steps, and the retries of nodes since then, with what became
 * of their messages. Steps repeat in such a run, so each kind gets its turn, and rare kinds come before heartbeats.
 */
export function explainStall(trace: Trace, request: readonly TraceStep[], count: number): Trace {
  const since = request[0]?.step ?? 0;
  const retries = byKind(
    trace.steps.filter((one) => one.step > since && one.event.type === 'timer' && sentTypes(one).length > 0),
  );
  const [rarest = []] = retries;
  const lastRetries = new Set(retries.map((steps) => steps.at(-1)?.step));
  const answers = byKind(
    trace.steps.filter(({ event }) => event.type === 'deliver' && lastRetries.has(event.send)),
  );
  const kinds = [...byKind(request), ...retries, ...answers];
  const turns = [0, -1, 1].flatMap((index) => kinds.flatMap((steps) => steps.at(index) ?? []));
  return firstOf(
    trace,
    [...lastFaults(trace, count), ...rarest.slice(-3), ...turns, ...request.toReversed()],
    count,
  );
}

/** Restarts count too, and so do messages that the check made up. */
function lastFaults({ steps }: Trace, stepCount: number): readonly TraceStep[] {
  const isUnusual = ({ event }: TraceStep): boolean =>
    (event.type === 'start' && event.again) || (event.type === 'deliver' && event.send === undefined);
  return steps
    .filter((step) => isFault(step) || isUnusual(step))
    .reverse()
    .slice(0, Math.floor(stepCount / 3));
}

/** The trace with only the first `count` different ones of `wanted`. */
function firstOf(trace: Trace, wanted: readonly TraceStep[], count: number): Trace {
  return { ...trace, steps: [...new Set(wanted)].slice(0, count).sort((a, b) => a.step - b.step) };
}

/** Groups steps by the types of their event and their messages. Small groups come first. */
function byKind(steps: readonly TraceStep[]): readonly (readonly TraceStep[])[] {
  const groups = new Map<string, TraceStep[]>();
  for (const step of steps) {
    const { event } = step;
    const cause = event.type === 'deliver' ? typeOf(event.message) : event.type === 'request' && step.node;
    const kind = JSON.stringify([event.type, cause, sentTypes(step)]);
    const group = groups.get(kind) ?? [];
    group.push(step);
    groups.set(kind, group);
  }
  return [...groups.values()].sort((a, b) => a.length - b.length);
}

function sentTypes({ effects }: TraceStep): readonly string[] {
  return [...new Set(effects.flatMap((effect) => (effect.type === 'send' ? typeOf(effect.message) : [])))];
}
