import * as z from 'zod';
import type { Message } from '../node/node.ts';
import { type JsonValue, type Trace, toJson } from '../sim/traces/trace.ts';
import type { Step } from './worlds/step.ts';

const NodeId = z.int().nonnegative();
const message = z.json();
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

/** The choices that lead along a trace. Nodes start without one. */
export function choicesAlong({ steps }: Trace): readonly Choice[] {
  const choices: Choice[] = [];
  const copies = new Map<string, number>();
  for (const [i, { node, event, undone, effects }] of steps.entries()) {
    if (node !== undefined && event.type === 'deliver') {
      // A message that comes again has to be there twice first.
      const key = keyOf(event.from, node, event.message);
      const left = (copies.get(key) ?? 1) - 1;
      if (left === 0 && comesAgain(steps, i, key)) {
        choices.push({ type: 'duplicate', from: event.from, to: node, message: event.message as never });
      }
      copies.set(key, Math.max(left, comesAgain(steps, i, key) ? 1 : 0));
    }
    for (const effect of effects) {
      if (effect.type !== 'send' || node === undefined) continue;
      const key = keyOf(node, effect.to, effect.message);
      copies.set(key, (copies.get(key) ?? 0) + 1);
    }
    // A crash within a handler belongs to the handler's own step.
    const next = steps[i + 1];
    const isCut = next?.event.type === 'crash' && next.node === node && undone !== undefined;
    const cut = isCut ? { crashAfter: effects.length } : {};
    if (node === undefined) continue;
    const previous = steps[i - 1];
    if (event.type === 'crash' && previous?.node === node && previous.undone !== undefined) continue;
    if (event.type === 'lose')
      choices.push({ type: 'drop', from: event.from, to: node, message: event.message as never });
    else if (event.type === 'start') {
      if (event.again) choices.push({ type: 'restart', node, ...cut });
    } else if (event.type === 'deliver')
      choices.push({ type: 'deliver', from: event.from, to: node, message: event.message as never, ...cut });
    else if (event.type === 'timer') choices.push({ type: 'timer', node, name: event.name, ...cut });
    else if (event.type === 'scenario') choices.push({ type: 'scenario', node, name: event.name, ...cut });
    else if (event.type === 'request')
      choices.push({ type: 'request', node, client: event.client, request: event.request as never, ...cut });
    else if (event.type === 'crash') choices.push({ type: 'crash', node });
  }
  return choices;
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

/** A message as a choice contains it. */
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
