import { withoutPrints } from '../node/effect.ts';
import type { JsonValue, Trace, TraceEffect, TraceStep } from './trace.ts';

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

/**
 * The trace without steps that only handle `background`: message types and timers, such as heartbeats. Keeps the first of equal
 * requests with equal effects, and the last step.
 */
export function withoutBackground(trace: Trace, background: readonly string[]): Trace {
  const isBackground = (part: TraceStep['event'] | TraceEffect) =>
    'message' in part
      ? background.includes(typeOf(part.message))
      : 'name' in part && background.includes(part.name);
  const requests = new Set<string>();
  const isRepeated = ({ node, event, effects }: TraceStep) => {
    if (event.type !== 'request') return false;
    const key = JSON.stringify([node, event, withoutPrints(effects)]);
    return requests.size === requests.add(key).size;
  };
  const last = trace.steps.at(-1);
  const steps = trace.steps.filter(
    (step) =>
      step === last ||
      !([step.event, ...withoutPrints(step.effects)].every(isBackground) || isRepeated(step)),
  );
  return { ...trace, steps };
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

/** Whether a step is a fault or its end, and ran no handler. */
export function isFault({ event }: TraceStep): boolean {
  return !['start', 'deliver', 'timer', 'request', 'scenario'].includes(event.type);
}

/** Whether `a` is `b` or could have influenced it, by their vector clocks. */
export function happenedBefore(a: TraceStep, b: TraceStep, { nodes }: Pick<Trace, 'nodes'>): boolean {
  if (a.node === undefined) return false;
  const index = nodes.indexOf(a.node);
  return (a.clock[index] ?? 0) <= (b.clock[index] ?? 0);
}
