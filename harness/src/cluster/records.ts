import * as z from 'zod';
import type { Effect } from '../node/effect.ts';
import type { HandledEvent } from '../node/handlers.ts';
import { toMessage } from '../node/message.ts';
import type { Message } from '../node/node.ts';
import { fromJson, JsonValue, Trace } from '../sim/traces/trace.ts';

const NodeId = z.int().nonnegative();

/** A cluster to run. */
export const ClusterJob = z.object({
  /** The bundled submission and its source map. */
  submission: z.string(),
  map: z.string(),
  /** The folder of the student's files, for messages. */
  sourceFolder: z.string().optional(),
  /** The command that checks these files, for messages. */
  checkCommand: z.string().optional(),
  /** The exports that the lab uses, and the student file of each. */
  exports: z.record(z.string(), z.string()),
  /** The lab's bundled `cluster.ts`, as CommonJS. */
  definition: z.object({ name: z.string(), code: z.string() }),
  /** The number of nodes; by default that of the lab. */
  nodes: z.int().positive().optional(),
  /** The folder for the nodes' durable storage. Nothing else may use it. */
  folder: z.string(),
  /** The file for the trace, or for the measurements. */
  output: z.string(),
  /** Measure the nodes under load instead of following commands. */
  load: z.boolean(),
});
export type ClusterJob = z.infer<typeof ClusterJob>;

/** The recording of a cluster, with the first step that broke a rule. */
export const ClusterRecording = z.object({
  trace: Trace,
  firstViolation: z.object({ step: z.int(), node: NodeId, text: z.string() }).optional(),
});
export type ClusterRecording = z.infer<typeof ClusterRecording>;

/** The first line that a node's process reads. */
export const NodeJob = z.object({
  id: NodeId,
  nodes: z.array(NodeId),
  submission: z.string(),
  exports: z.record(z.string(), z.string()),
  definition: z.object({ name: z.string(), code: z.string() }),
  folder: z.string(),
  /** The port of its last process, or 0 for any port. */
  port: z.int(),
  /** Proves that a process belongs to this cluster. */
  token: z.string(),
  again: z.boolean(),
  /** The nodes behind a partition. */
  unreachable: z.array(NodeId),
  /** `load`: all nodes are alike, and report only their indications, because reports take time. */
  purpose: z.enum(['trace', 'load']),
});
export type NodeJob = z.infer<typeof NodeJob>;

/** A command to a node's process, as a JSON line. */
export const NodeCommand = z.discriminatedUnion('type', [
  /** The ports of all nodes that listen. The first of these commands starts the node. */
  z.object({ type: z.literal('peers'), ports: z.array(z.tuple([NodeId, z.int()])) }),
  z.object({ type: z.literal('request'), client: NodeId, request: JsonValue }),
  z.object({ type: z.literal('kill') }),
  /** Messages to these nodes are lost from now on. The process confirms this command and the next two with `done`. */
  z.object({ type: z.literal('cut'), nodes: z.array(NodeId) }),
  z.object({ type: z.literal('pause') }),
  z.object({ type: z.literal('resume') }),
]);
export type NodeCommand = z.infer<typeof NodeCommand>;

const ReportedEvent = z.discriminatedUnion('type', [
  z.object({ type: z.literal('start'), again: z.boolean() }),
  /** `count` numbers the messages on a link, from 0 in each life of the sender. */
  z.object({ type: z.literal('deliver'), from: NodeId, life: z.int(), count: z.int(), message: JsonValue }),
  z.object({ type: z.literal('timer'), name: z.string() }),
  z.object({ type: z.literal('request'), client: NodeId, request: JsonValue }),
]);

const ReportedEffect = z.discriminatedUnion('type', [
  z.object({
    type: z.literal('send'),
    to: NodeId,
    message: JsonValue,
    count: z.int(),
    isCut: z.boolean().optional(),
  }),
  z.object({ type: z.literal('setTimer'), name: z.string(), ms: z.number() }),
  z.object({ type: z.literal('cancelTimer'), name: z.string() }),
  z.object({ type: z.literal('put'), key: z.string(), value: JsonValue }),
  z.object({ type: z.literal('sync') }),
  z.object({ type: z.literal('emit'), indication: JsonValue }),
  z.object({ type: z.literal('log'), text: z.string() }),
]);

/** A record that a node's process writes to `RECORD_FD`, as a JSON line. It reports a step before it carries out its effects. */
export const NodeRecord = z.discriminatedUnion('type', [
  z.object({ type: z.literal('listening'), port: z.int(), life: z.int() }),
  z.object({ type: z.literal('done') }),
  z.object({
    type: z.literal('step'),
    at: z.number(),
    event: ReportedEvent,
    effects: z.array(ReportedEffect),
    facts: z.record(z.string(), JsonValue).optional(),
  }),
  z.object({ type: z.literal('threw'), call: z.string(), message: z.string(), stack: z.string() }),
]);
export type NodeRecord = z.infer<typeof NodeRecord>;
export type NodeStep = Extract<NodeRecord, { type: 'step' }>;

/** Reads an event from JSON. Messages are frozen copies, as in the simulator. */
export function parseEvent(event: NodeStep['event']): HandledEvent {
  switch (event.type) {
    case 'deliver':
      return { type: 'deliver', from: event.from, message: parseMessage(event.message) };
    case 'request':
      return { type: 'request', client: event.client, request: parseMessage(event.request) };
    default:
      return event;
  }
}

export function parseEffect(effect: NodeStep['effects'][number]): Effect {
  switch (effect.type) {
    case 'send':
      return { type: 'send', to: effect.to, message: parseMessage(effect.message) };
    case 'put':
      return { ...effect, value: fromJson(effect.value) };
    case 'emit':
      return { type: 'emit', indication: fromJson(effect.indication) as Message };
    default:
      return effect;
  }
}

function parseMessage(json: JsonValue): Message {
  // Its sender has checked the size.
  return toMessage(fromJson(json), 'message', Number.POSITIVE_INFINITY);
}
