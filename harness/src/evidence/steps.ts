/** Questions about steps that all kinds of evidence ask. */
import { withoutPrints } from '../node/effect.ts';
import { typeOf } from '../sim/traces/causal-past.ts';
import type { TraceEffect, TraceEvent, TraceStep } from '../sim/traces/trace.ts';
import type { KeyStep } from './evidence.ts';

/** The type of a message, or the name of a timer. */
export function nameOf(part: TraceEvent | TraceEffect): string {
  if ('message' in part) return typeOf(part.message);
  if ('request' in part) return typeOf(part.request);
  if ('indication' in part) return typeOf(part.indication);
  return 'name' in part ? part.name : '';
}

/** Leaves out the messages and timers with these names, and the steps that handle nothing else. */
export function foreground(steps: readonly TraceStep[], background: readonly string[]): readonly TraceStep[] {
  const isBackground = (part: TraceEvent | TraceEffect): boolean => background.includes(nameOf(part));
  return steps.filter(
    ({ event, effects }) => !isBackground(event) || !withoutPrints(effects).every(isBackground),
  );
}

/** The number of the step that sent the message of this one. */
export function sendOf({ event }: TraceStep): number | undefined {
  return event.type === 'deliver' ? event.send : undefined;
}

/** Shrinking withholds messages that don't matter. To the nodes, that is a loss. */
export function isLost(effect: TraceEffect): boolean {
  return effect.type === 'send' && effect.fate !== 'sent' && effect.fate !== 'duplicated';
}

export function isCrashOrRestart({ event }: TraceStep): boolean {
  return event.type === 'crash' || (event.type === 'start' && event.again);
}

/** What other nodes or clients can see of a step. */
export function outputsOf({ effects }: TraceStep): readonly TraceEffect[] {
  return effects.filter(({ type }) => type === 'send' || type === 'emit');
}

/** Equal for steps that get and send the same types of messages, whatever their nodes and values. */
export function kindOf(step: TraceStep): string {
  const { event } = step;
  return `${event.type} ${nameOf(event)} → ${[...new Set(outputsOf(step).map(nameOf))]}`;
}

/** The steps of other nodes that got a message of the same broadcast, and did the same with it. */
export function siblingsOf(one: TraceStep, steps: readonly TraceStep[]): readonly TraceStep[] {
  const { event } = one;
  if (event.type !== 'deliver' || event.send === undefined) return [];
  const text = JSON.stringify(event);
  const alike = steps.filter(
    (other) =>
      sendOf(other) === event.send &&
      other.node !== one.node &&
      JSON.stringify(other.event) === text &&
      kindOf(other) === kindOf(one),
  );
  return groupsOf(alike, ({ node }) => String(node)).map(([first]) => first);
}

/** `Map.groupBy`, which Node 20 lacks. Both the groups and their items keep their order. */
export function groupBy<T>(
  items: readonly T[],
  keyOf: (item: T) => string,
): ReadonlyMap<string, readonly [T, ...T[]]> {
  const groups = new Map<string, [T, ...T[]]>();
  for (const item of items) {
    const key = keyOf(item);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [item]);
    else group.push(item);
  }
  return groups;
}

/** The groups without their keys. */
export function groupsOf<T>(
  items: readonly T[],
  keyOf: (item: T) => string,
): readonly (readonly [T, ...T[]])[] {
  return [...groupBy(items, keyOf).values()];
}

export function asContext({ step }: TraceStep): KeyStep {
  return { step, role: 'context' };
}

/** Keeps the first role of each step. */
export function distinct(keys: readonly KeyStep[]): readonly KeyStep[] {
  return groupsOf(keys, ({ step }) => String(step)).map(([first]) => first);
}
