import * as z from 'zod';
import type { Message } from '../node/node.ts';
import { JsonValue, type Trace, type TraceEvent, type TraceStep, toJson } from '../sim/traces/trace.ts';
import type { Step } from './worlds/step.ts';

const NodeId = z.int().nonnegative();
const message = JsonValue;
const crashAfter = z.int().nonnegative().optional();

/** An event that a person makes happen. It contains the message itself, so it can be repeated after the code changed. */
export const Choice = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('deliver'), from: NodeId, to: NodeId, message, crashAfter }),
  z.strictObject({ type: z.literal('duplicate'), from: NodeId, to: NodeId, message }),
  z.strictObject({ type: z.literal('drop'), from: NodeId, to: NodeId, message }),
  z.strictObject({ type: z.literal('timer'), node: NodeId, name: z.string(), crashAfter }),
  /** An event of the scenario, such as `trust(1)`. */
  z.strictObject({ type: z.literal('scenario'), node: NodeId, name: z.string(), crashAfter }),
  z.strictObject({ type: z.literal('request'), node: NodeId, client: NodeId, request: message, crashAfter }),
  z.strictObject({ type: z.literal('crash'), node: NodeId }),
  z.strictObject({ type: z.literal('restart'), node: NodeId, crashAfter }),
]);
export type Choice = z.infer<typeof Choice>;

/** The choices that repeat a trace. The first start of a node needs no choice. */
export function choicesAlong({ steps }: Trace): readonly Choice[] {
  const choices: Choice[] = [];
  const copiesInFlight = new Map<string, number>();
  for (const [i, step] of steps.entries()) {
    const { node, event, effects } = step;
    if (node === undefined) continue;
    if (event.type === 'deliver') {
      // If the last copy of a message arrives again later, it must be duplicated before this delivery.
      const key = keyOf(event.from, node, event.message);
      const left = (copiesInFlight.get(key) ?? 1) - 1;
      const isRepeated = comesAgain(steps, i, key);
      if (left === 0 && isRepeated)
        choices.push({ type: 'duplicate', from: event.from, to: node, message: event.message as never });
      copiesInFlight.set(key, Math.max(left, isRepeated ? 1 : 0));
    }
    for (const effect of effects) {
      if (effect.type !== 'send') continue;
      const key = keyOf(node, effect.to, effect.message);
      copiesInFlight.set(key, (copiesInFlight.get(key) ?? 0) + 1);
    }
    // A crash within a handler is a step of its own in a trace, but is part of the handler's choice.
    if (isCutByCrash(steps[i - 1], step)) continue;
    const cut = isCutByCrash(step, steps[i + 1]) ? { crashAfter: effects.length } : {};
    const choice = choiceOfEvent(node, event, cut);
    if (choice !== undefined) choices.push(choice);
  }
  return choices;
}

/** Whether `next` is a crash that interrupted the handler of `step`. */
function isCutByCrash(step: TraceStep | undefined, next: TraceStep | undefined): boolean {
  return step?.undone !== undefined && next?.event.type === 'crash' && next.node === step.node;
}

function choiceOfEvent(node: number, event: TraceEvent, cut: { crashAfter?: number }): Choice | undefined {
  switch (event.type) {
    case 'deliver':
      return { type: 'deliver', from: event.from, to: node, message: event.message as never, ...cut };
    case 'lose':
      return { type: 'drop', from: event.from, to: node, message: event.message as never };
    case 'timer':
    case 'scenario':
      return { type: event.type, node, name: event.name, ...cut };
    case 'request':
      return { type: 'request', node, client: event.client, request: event.request as never, ...cut };
    case 'crash':
      return { type: 'crash', node };
    case 'start':
      return event.again ? { type: 'restart', node, ...cut } : undefined;
    default:
      return undefined;
  }
}

function keyOf(from: number, to: number, message: JsonValue): string {
  return `${from} ${to} ${JSON.stringify(message)}`;
}

/** Whether the message that arrives in step `at` arrives once more before it is sent again. */
function comesAgain(steps: Trace['steps'], at: number, key: string): boolean {
  for (const { node, event, effects } of steps.slice(at + 1)) {
    if (node === undefined) continue;
    if (event.type === 'deliver' && keyOf(event.from, node, event.message) === key) return true;
    if (effects.some((one) => one.type === 'send' && keyOf(node, one.to, one.message) === key)) return false;
  }
  return false;
}

/** The choices that repeat a step of a search. */
export function choicesOfStep({ node, event, effects, undone }: Step): readonly Choice[] {
  const cut = undone === undefined ? {} : { crashAfter: effects.length };
  switch (event.type) {
    case 'deliver':
      return [{ type: 'deliver', from: event.from, to: node, message: jsonOf(event.message), ...cut }];
    case 'drop':
      return [{ type: 'drop', from: event.from, to: node, message: jsonOf(event.message) }];
    case 'timer':
    case 'scenario':
      return [{ type: event.type, node, name: event.name, ...cut }];
    case 'request':
      return [{ type: 'request', node, client: event.client, request: jsonOf(event.request), ...cut }];
    case 'crash':
      return [{ type: 'crash', node }];
    case 'start':
      return event.again ? [{ type: 'restart', node, ...cut }] : [];
  }
}

/** Converts a message to the JSON form that a choice stores. */
export function jsonOf(message: Message): Extract<Choice, { type: 'deliver' }>['message'] {
  return toJson(message) as never;
}

/** A choice in a few words. */
export function formatChoice(choice: Choice): string {
  switch (choice.type) {
    case 'deliver':
    case 'duplicate':
    case 'drop':
      return `${choice.type} ${typeOf(choice.message)} ${choice.from} → ${choice.to}`;
    case 'timer':
      return `timer "${choice.name}" of ${choice.node}`;
    case 'scenario':
      return `${choice.name} at ${choice.node}`;
    case 'request':
      return `${typeOf(choice.request)} to ${choice.node}`;
    case 'crash':
    case 'restart':
      return `${choice.type} ${choice.node}`;
  }
}

function typeOf(message: unknown): string {
  const type: unknown = typeof message === 'object' && message !== null ? Reflect.get(message, 'type') : '';
  return String(type);
}
