import * as z from 'zod';
import { FieldRow } from '../node/state/fields.ts';
import { JsonValue, TraceStep } from '../sim/traces/trace.ts';

/**
 * Why a step is shown.
 * - `wrong`: it broke a rule first. `cause`: the earlier step that the rule blames, or the one that should have made progress.
 * - `contradicted`: the earlier step that the wrong one contradicts. `write`: it last wrote a value that the wrong one read.
 * - `conflict`: an event that a broken guarantee is about. `harm`: the last of these.
 * - `progress`: the last one before a stall. `unanswered`: a request that waits. `repeated`: it begins a turn that repeats. `last-timer`: a timer
 *   that was never set again.
 * - `counted`: it sent messages that a check counted. `excess`: the first that was too many.
 */
const Role = z.enum([
  'wrong',
  'cause',
  'contradicted',
  'write',
  'conflict',
  'harm',
  'progress',
  'unanswered',
  'repeated',
  'last-timer',
  'counted',
  'excess',
  'threw',
  'context',
]);

export const KeyStep = z.object({
  /** Its number in the trace. */
  step: z.int(),
  role: Role,
  /** The index of the effect that matters, without counting prints. */
  effect: z.int().optional(),
  /** In a stall: the index of a lost message that its receiver never got afterwards, likewise. */
  missed: z.int().optional(),
  /** How many turns or messages it stands for. */
  count: z.int().optional(),
  /** What it took from the node's state that the failure then missed, such as `sessions[101]`. */
  removed: z.string().optional(),
  /** The requests and answers in it that the failure names. */
  marks: z
    .array(z.object({ client: z.string(), name: z.string(), isAnswer: z.boolean() }))
    .readonly()
    .optional(),
  changes: z.array(z.string()).readonly().optional(),
});
export type KeyStep = z.infer<typeof KeyStep>;

const NodeStatus = z.object({
  node: z.int(),
  isUp: z.boolean(),
  /** Its role and position, in the words of the lab. */
  text: z.string().optional(),
  /** Its last indication, if the lab has no such words. */
  last: JsonValue.optional(),
  /** The names of its pending timers. */
  timers: z.array(z.string()).readonly(),
});
export type NodeStatus = z.infer<typeof NodeStatus>;

/** Messages or requests of one type, between the reported step `after` and the next one. */
const InputCount = z.object({ after: z.int(), example: JsonValue, count: z.int() });

/** What the failing node received between the reported steps. Steps have their numbers in the whole run. */
export const Inbox = z.object({
  node: z.int(),
  counts: z.array(InputCount).readonly(),
  steps: z.array(TraceStep).readonly(),
});
export type Inbox = z.infer<typeof Inbox>;

/** The few steps of a run that show its failure. */
export const Evidence = z.object({
  /** The most important first. */
  steps: z.array(KeyStep).readonly(),
  /** The messages and timers that reports leave out of these steps. */
  background: z.array(z.string()).readonly().optional(),
  /** Only in a result, whose trace has the steps of the inbox. Earlier versions lack it. */
  inbox: Inbox.omit({ steps: true }).optional(),
  /** After a stall: the nodes at the end. */
  nodes: z.array(NodeStatus).readonly().optional(),
  /** The fields of those that are up. */
  fields: z.array(FieldRow).readonly().optional(),
});
export type Evidence = z.infer<typeof Evidence>;
