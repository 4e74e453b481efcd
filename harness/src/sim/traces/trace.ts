import * as z from 'zod';
import type { Value } from '../../node/node.ts';
import { NetworkChange } from '../network/network-change.ts';

/**
 * A message or value as JSON. Values that JSON lacks become `{ $: 'undefined' }`, `{ $: 'bigint', text: '7' }` or
 * `{ $: 'number', text: 'NaN' }`. An object with a field named `$` becomes `{ $: 'object', entries }`.
 */
export type JsonValue =
  | null
  | boolean
  | number
  | string
  | readonly JsonValue[]
  | { readonly [field: string]: JsonValue };

/** A predicate, because a recursive schema would slow down every schema that contains it. It doesn't copy the value. */
export const JsonValue: z.ZodType<JsonValue> = z.custom<JsonValue>(isJson, 'must be a JSON value');

function isJson(value: unknown): boolean {
  if (value === null || typeof value === 'string' || typeof value === 'boolean') return true;
  if (typeof value !== 'object') return Number.isFinite(value);
  // `every` skips the holes of a list, and `includes` finds them.
  if (Array.isArray(value)) return !value.includes(undefined) && value.every(isJson);
  const prototype = Object.getPrototypeOf(value);
  const isPlain = prototype === null || Object.getPrototypeOf(prototype) === null;
  return isPlain && Object.values(value).every(isJson);
}

/** Converts a message or value to JSON. */
export function toJson(value: Value): JsonValue {
  switch (typeof value) {
    case 'undefined':
      return { $: 'undefined' };
    case 'bigint':
      return { $: 'bigint', text: String(value) };
    case 'number':
      return Number.isFinite(value) && !Object.is(value, -0)
        ? value
        : { $: 'number', text: Object.is(value, -0) ? '-0' : String(value) };
    case 'object': {
      if (value === null) return null;
      if (isList(value)) return value.map(toJson);
      const entries = Object.entries(value).map(([field, held]): [string, JsonValue] => [
        field,
        toJson(held),
      ]);
      if (entries.some(([field]) => field === '$' || field === '__proto__')) return { $: 'object', entries };
      return Object.fromEntries(entries);
    }
    default:
      return value;
  }
}

/** Converts the result of `toJson` back. */
export function fromJson(json: JsonValue): Value {
  if (typeof json !== 'object' || json === null) return json;
  if (isList(json)) return json.map(fromJson);
  const { $, text, entries } = json;
  if ($ === 'undefined') return undefined;
  if ($ === 'bigint') return BigInt(String(text));
  if ($ === 'number') return text === '-0' ? -0 : Number(text);
  const pairs =
    $ === 'object' && Array.isArray(entries) ? (entries as [string, JsonValue][]) : Object.entries(json);
  const value: Record<string, Value> = {};
  for (const [field, held] of pairs) {
    Object.defineProperty(value, field, { value: fromJson(held), enumerable: true, configurable: true });
  }
  return value;
}

function isList<T>(value: object | readonly T[]): value is readonly T[] {
  return Array.isArray(value);
}

const NodeId = z.int().nonnegative();

const TraceEvent = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('start'), again: z.boolean() }),
  /** `send` is the step that sent the message; none if the check did. */
  z.strictObject({ type: z.literal('deliver'), from: NodeId, message: JsonValue, send: z.int().optional() }),
  z.strictObject({ type: z.literal('timer'), name: z.string() }),
  z.strictObject({
    type: z.literal('request'),
    client: NodeId,
    request: JsonValue,
    isLateCopy: z.literal(true).optional(),
  }),
  /** `lost` are the keys with unsynced puts. */
  z.strictObject({ type: z.literal('crash'), lost: z.array(z.string()).readonly() }),
  z.strictObject({ type: z.literal('pause') }),
  z.strictObject({ type: z.literal('resume') }),
  /** An event that the check defines, such as `trust(2)`. */
  z.strictObject({ type: z.literal('scenario'), name: z.string() }),
  /** A message to the node is lost in flight. */
  z.strictObject({ type: z.literal('lose'), from: NodeId, message: JsonValue }),
  /** With `isOver`, the fault that `change` began ends. */
  z.strictObject({
    type: z.literal('network'),
    change: NetworkChange,
    isOver: z.literal(true).optional(),
  }),
]);

const TraceEffect = z.discriminatedUnion('type', [
  z.strictObject({
    type: z.literal('send'),
    to: NodeId,
    message: JsonValue,
    /** A `Fate` of the network, or `down`: the message arrived at a node that was down. */
    fate: z.enum(['sent', 'duplicated', 'lost', 'cut', 'withheld', 'down']),
    /** The number of the message on its link, from 0. */
    count: z.int(),
  }),
  z.strictObject({ type: z.literal('setTimer'), name: z.string(), ms: z.number() }),
  z.strictObject({ type: z.literal('cancelTimer'), name: z.string() }),
  /** Only published examples lack the value. */
  z.strictObject({ type: z.literal('put'), key: z.string(), value: JsonValue.optional() }),
  z.strictObject({ type: z.literal('sync') }),
  z.strictObject({
    type: z.literal('emit'),
    indication: JsonValue,
    /** The client that it answers, and whether the network lost the answer. */
    client: NodeId.optional(),
    isLost: z.literal(true).optional(),
  }),
  z.strictObject({ type: z.literal('log'), text: z.string() }),
]);

/** A place in the bundled submission or, with `path`, in the student's files. */
const At = z.strictObject({
  fn: z.string(),
  line: z.number(),
  column: z.number(),
  path: z.string().optional(),
});

/** The inside of a step. Recorded only for runs that are reported. */
const StepDetails = z.strictObject({
  /** The handler that ran, such as `PaxosNode.onMessage`. */
  handler: z.string().optional(),
  /** The outermost function of the submission, at the first effect. */
  entered: At.optional(),
  /** The place of each effect, including effects that a crash prevented. */
  asked: z.array(At.nullable()).readonly().optional(),
  /** The state after the step, each field by its path. Absent if the step didn't change it. */
  state: z.record(z.string(), z.string()).optional(),
});
export type StepDetails = z.infer<typeof StepDetails>;

/** A slot in the log of a node. */
const LogEntry = z.strictObject({
  /** The value. Final entries of a slot with different texts are marked as a conflict. */
  text: z.string(),
  /** Shown below the value, such as `term 3`. */
  note: z.string(),
  /** `open`: it may still be replaced. `final`: it must never change. `stale`: the node may have lost it. */
  state: z.enum(['open', 'final', 'stale']),
});
export type LogEntry = z.infer<typeof LogEntry>;

/** What the lab's handout calls the parts of a log. */
const LogWords = z.strictObject({
  /** What a node did to get an open entry, such as `voted for`. */
  open: z.string(),
  /** Likewise for a final entry, such as `executed`. */
  final: z.string(),
  /** A position in the log. The default is `slot`. */
  slot: z.string().optional(),
});
export type LogWords = z.infer<typeof LogWords>;

const LogChange = z.union([
  /** Without `entry`, the slot becomes empty. */
  z.strictObject({ node: NodeId, slot: z.int(), entry: LogEntry.optional() }),
  z.strictObject({ node: NodeId, snapshot: z.int() }),
]);
export type LogChange = z.infer<typeof LogChange>;

export const TraceStep = z.strictObject({
  /** From 1, in the order of the run. A shortened trace has new numbers. */
  step: z.int().positive(),
  /** Virtual time in ms. */
  time: z.int().nonnegative(),
  /** The node that took the step; none for changes of the network. */
  node: NodeId.optional(),
  event: TraceEvent,
  /** The effects that were carried out. */
  effects: z.array(TraceEffect).readonly(),
  /** How many further effects a crash within the handler prevented. */
  undone: z.int().optional(),
  /** Vector clock after the step, in the order of `nodes` (Fidge 1988, Mattern 1989). */
  clock: z.array(z.int()).readonly(),
  /** How many of the trace's `logChanges` had happened before and after the step. */
  logRange: z.tuple([z.int(), z.int()]).readonly().optional(),
  /** The nodes that are down after the step. Only a shortened trace needs it. */
  down: z.array(NodeId).readonly().optional(),
  details: StepDetails.optional(),
});

/** The steps of one run, version 1: for reports, diagrams, replays and exports. Times are virtual, in ms. */
export const Trace = z.strictObject({
  schema: z.literal('trace/1'),
  nodes: z.array(NodeId).readonly(),
  /** How many steps the whole run had; `steps` may hold only some of them. */
  length: z.int(),
  /** The run has no clock, as in the model checker: all times are 0. */
  untimed: z.literal(true).optional(),
  /** Answers to clients are marked, so pictures give clients lanes. */
  hasClients: z.literal(true).optional(),
  /** The changes of the nodes' logs in order, including those of steps that are left out. */
  logChanges: z.array(LogChange).readonly().optional(),
  logWords: LogWords.optional(),
  steps: z.array(TraceStep).readonly(),
});
export type Trace = z.infer<typeof Trace>;
export type TraceStep = z.infer<typeof TraceStep>;
export type TraceEvent = z.infer<typeof TraceEvent>;
export type TraceEffect = z.infer<typeof TraceEffect>;
