import { withoutPrints } from '../../node/effect.ts';
import type { JsonValue, Trace, TraceStep } from './trace.ts';

/**
 * The steps that could have influenced step `last` (happened-before, Lamport 1978), and all faults before it: a crash sends no
 * message, but explains missing ones.
 */
export function causalPast(trace: Trace, last: number): Trace {
  const end = trace.steps.find(({ step }) => step === last);
  const before = trace.steps.filter(({ step }) => step <= last);
  const steps =
    end === undefined ? before : before.filter((step) => isFault(step) || happenedBefore(step, end, trace));
  return { ...trace, steps };
}

/** The last `count` steps. Up to a third of them make room for earlier faults and restarts. */
export function lastStepsAndFaults(trace: Trace, count: number): Trace {
  if (trace.steps.length <= count) return trace;
  const latestFirst = trace.steps.toReversed();
  const faults = latestFirst.filter(isDisturbance).slice(0, Math.floor(count / 3));
  const steps = [...new Set([...faults, ...latestFirst])].slice(0, count);
  return { ...trace, steps: steps.sort((a, b) => a.step - b.step) };
}

/** Whether a timer fired, and the node only set it again. */
export function isIdle({ event, effects: all }: TraceStep): boolean {
  const effects = withoutPrints(all);
  if (event.type !== 'timer' || effects.length === 0) return false;
  return effects.every((effect) => effect.type === 'setTimer' && effect.name === event.name);
}

/** The trace without timers that only repeat earlier messages, which no later step receives. Keeps the last step. */
export function withoutRepeats(trace: Trace): Trace {
  const received = new Set(
    trace.steps.map(({ event }) => (event.type === 'deliver' ? event.send : undefined)),
  );
  const seen = new Set<string>();
  const isRepeat = ({ step, node, event, effects: all }: TraceStep): boolean => {
    const effects = withoutPrints(all);
    if (event.type !== 'timer' || effects.some(({ type }) => type !== 'send' && type !== 'setTimer'))
      return false;
    const sent = effects.map((one) => (one.type === 'send' ? [one.to, one.message, one.fate] : one.type));
    const key = JSON.stringify([node, event.name, sent]);
    return seen.size === seen.add(key).size && !received.has(step);
  };
  return { ...trace, steps: trace.steps.filter((step) => !isRepeat(step) || step === trace.steps.at(-1)) };
}

/**
 * The trace without deliveries that at most send messages which lead to nothing either. Keeps the `needed` steps, and the quorum that a
 * kept delivery may complete: the node's latest message of that type from each other sender.
 */
export function withoutDeadEnds(trace: Trace, needed: readonly { readonly step: number }[]): Trace {
  const kept = new Set<number | undefined>(needed.map(({ step }) => step));
  const quorums = new Map<string, Set<number>>();
  for (const { step, node, event, effects: all } of trace.steps.toReversed()) {
    if (event.type !== 'deliver') {
      kept.add(step);
      continue;
    }
    const effects = withoutPrints(all);
    const key = `${node} ${typeOf(event.message)}`;
    const voters = quorums.get(key);
    if (kept.has(step) || effects.some(({ type }) => type !== 'send'))
      quorums.set(key, new Set([event.from]));
    else if (effects.length === 0 && voters?.has(event.from) === false) voters.add(event.from);
    else continue;
    kept.add(step).add(event.send);
  }
  return { ...trace, steps: trace.steps.filter(({ step }) => kept.has(step)) };
}

export function typeOf(message: JsonValue): string {
  return typeof message === 'object' && message !== null && 'type' in message ? String(message.type) : '';
}

/** Numbers the steps of a shortened trace from 1. */
export function renumber(trace: Trace): Trace {
  const numbers = new Map(trace.steps.map(({ step }, i) => [step, i + 1]));
  return { ...trace, steps: trace.steps.map((step, i) => withNumber(step, i + 1, numbers)) };
}

function withNumber(step: TraceStep, number: number, numbers: ReadonlyMap<number, number>): TraceStep {
  const { event } = step;
  if (event.type !== 'deliver' || event.send === undefined) return { ...step, step: number };
  const { send, ...rest } = event;
  const known = numbers.get(send);
  return { ...step, step: number, event: known === undefined ? rest : { ...rest, send: known } };
}

export function runsHandler({ event }: TraceStep): boolean {
  return ['start', 'deliver', 'timer', 'request', 'scenario'].includes(event.type);
}

/** Whether a step is a fault or its end. */
export function isFault(step: TraceStep): boolean {
  return !runsHandler(step);
}

/** Faults, restarts, and messages that the check made up. */
export function isDisturbance(step: TraceStep): boolean {
  const { event } = step;
  return (
    isFault(step) ||
    (event.type === 'start' && event.again) ||
    (event.type === 'deliver' && event.send === undefined)
  );
}

/** Whether `a` is `b` or could have influenced it, by their vector clocks. */
export function happenedBefore(a: TraceStep, b: TraceStep, { nodes }: Pick<Trace, 'nodes'>): boolean {
  if (a.node === undefined) return false;
  const index = nodes.indexOf(a.node);
  return (a.clock[index] ?? 0) <= (b.clock[index] ?? 0);
}
