import {
  type Effect,
  formatNodes,
  formatValue,
  type Mistake,
  type NodeId,
  type ObservedStep,
} from 'harness/author';
import { type History, isHeartbeat } from './history.ts';

const HANDLERS: Readonly<Record<string, string>> = {
  start: 'onStart',
  deliver: 'onMessage',
  timer: 'onTimer',
};

/** Describes how a step broke a rule. `text` continues "node 3 …". `effect` is the index of the wrong effect. */
export function mistake({ event }: ObservedStep, { className }: History, text: string, effect = -1): Mistake {
  const handlers = [`${className}.${HANDLERS[event.type]}`];
  return effect < 0 ? { text, handlers } : { text, handlers, effect };
}

/** Requires one message of this type to each of these nodes, and no other heartbeat. Without a type, no heartbeat is allowed. */
export function requireMessages(
  step: ObservedStep,
  history: History,
  type: string | undefined,
  nodes: readonly NodeId[],
): Mistake | undefined {
  if (step.effects.length === 0 && nodes.length === 0) return undefined;
  const expected = type === undefined ? 'no message' : `only ${type}`;
  // A message of another kind is a mistake here only if it replaces the right one. Extra ones have a rule of their own.
  const isMissing =
    type !== undefined &&
    !step.effects.some((effect) => effect.type === 'send' && effect.message.type === type);
  return (
    forbid(
      step,
      history,
      (effect) =>
        effect.type === 'send' &&
        effect.message.type !== type &&
        (isMissing || isHeartbeat(effect.message)) &&
        `sent ${formatValue(effect.message.type)} to node ${effect.to}; expected ${expected}`,
    ) ??
    requireNodes(step, history, type, `sent ${type} to`, nodes, (effect) =>
      effect.type === 'send' && effect.message.type === type ? effect.to : undefined,
    )
  );
}

/** Requires one call of `suspect` or `restore` for each of these nodes. The calls inside a `LeaderNode` are not visible. */
export function requireCalls(
  step: ObservedStep,
  history: History,
  method: 'suspect' | 'restore',
  nodes: readonly NodeId[],
): Mistake | undefined {
  if (history.className === 'LeaderNode') return undefined;
  return requireNodes(step, history, method, `called ${method} for`, nodes, (effect) =>
    effect.type === 'emit' && effect.indication.type === method ? Number(effect.indication.id) : undefined,
  );
}

/** Forbids the effects that `describe` describes. */
export function forbid(
  step: ObservedStep,
  history: History,
  describe: (effect: Effect) => string | false,
): Mistake | undefined {
  for (const [index, effect] of step.effects.entries()) {
    const text = describe(effect);
    if (text !== false) return mistake(step, history, text, index);
  }
  return undefined;
}

/**
 * Requires a Set field with these nodes. This and the next rules accept a getter in place of a field. Explorations don't show fields,
 * so the rules pass there.
 */
export function requireSet(
  step: ObservedStep,
  history: History,
  field: 'alive' | 'suspected',
  nodes: ReadonlySet<NodeId>,
): Mistake | undefined {
  const detector = history.detectorOf(step);
  if (detector === undefined) return undefined;
  const value: unknown = Reflect.get(detector, field);
  const actual = readNodes(value);
  if (actual === undefined) {
    const text = `has ${field} = ${formatValue(value)}; expected ${formatSet(nodes)}`;
    return { ...mistake(step, history, text), field };
  }
  if (actual.length === nodes.size && actual.every((id) => nodes.has(id))) return undefined;
  const text = `has ${field} = ${formatSet(actual)}; expected ${formatSet(nodes)}`;
  return { ...mistake(step, history, text), field };
}

export function requireDelay(step: ObservedStep, history: History): Mistake | undefined {
  const detector = history.detectorOf(step);
  if (detector === undefined) return undefined;
  const actual = Reflect.get(detector, 'delay');
  if (actual === history.after(step).delay) return undefined;
  if (typeof actual !== 'number')
    return mistake(step, history, `has delay = ${formatValue(actual)}; expected a number`);
  const text = `has a delay of ${formatValue(actual)} ms; expected ${formatDelay(step, history)}`;
  return {
    ...mistake(step, history, text),
    field: 'delay',
    named: history.lastReplies(step, history.restored(step)),
  };
}

/** Formats the correct delay after a step, and why it has changed. */
export function formatDelay(step: ObservedStep, history: History): string {
  const { delay } = history.after(step);
  const restored = history.restored(step);
  return restored.length === 0 ? `${delay} ms` : `${delay} ms after restoring ${formatNodes(restored)}`;
}

/** Requires that `suspected` contains each of these nodes, or none of them. */
export function requireSuspected(
  step: ObservedStep,
  history: History,
  nodes: readonly NodeId[],
  expected: boolean,
): Mistake | undefined {
  const detector = history.detectorOf(step);
  if (detector === undefined) return undefined;
  const suspected = readNodes(Reflect.get(detector, 'suspected'));
  const wrong = nodes.find((id) => suspected?.includes(id) !== expected);
  if (wrong === undefined) return undefined;
  const text = expected
    ? `does not have node ${wrong} in suspected, although it did not reply`
    : `has node ${wrong} in suspected, although it counts as alive`;
  return {
    ...mistake(step, history, text),
    field: 'suspected',
    named: expected ? [] : history.lastReplies(step, [wrong]),
  };
}

/** Reads a Set of node ids from the submission. Returns `undefined` for any other value. */
function readNodes(value: unknown): readonly NodeId[] | undefined {
  if (!(value instanceof Set)) return undefined;
  // The submission may have changed the methods of its Set.
  const ids: unknown[] = [...Set.prototype.values.call(value)];
  return ids.every((id) => typeof id === 'number') ? ids : undefined;
}

function requireNodes(
  step: ObservedStep,
  history: History,
  type: string | undefined,
  action: string,
  expected: readonly NodeId[],
  nodeOf: (effect: Effect) => NodeId | undefined,
): Mistake | undefined {
  const missing = [...expected];
  const actual: NodeId[] = [];
  let wrongEffect = -1;
  for (const [index, effect] of step.effects.entries()) {
    const node = nodeOf(effect);
    if (node === undefined) continue;
    actual.push(node);
    if (missing.includes(node)) missing.splice(missing.indexOf(node), 1);
    else if (wrongEffect < 0) wrongEffect = index;
  }
  if (wrongEffect < 0 && missing.length === 0) return undefined;
  const text = `${action} ${formatNodes(actual)}; expected ${formatNodes(expected)}`;
  const wrong = mistake(step, history, text, wrongEffect);
  return wrongEffect < 0 ? { ...wrong, due: type } : wrong;
}

function formatSet(ids: Iterable<NodeId>): string {
  return formatValue(new Set([...ids].sort((a, b) => a - b)));
}
