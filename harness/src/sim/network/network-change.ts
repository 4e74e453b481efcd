import * as z from 'zod';

const NodeId = z.int().nonnegative();

/** Links that fail or slow down for a while. */
export const LinkFault = z.discriminatedUnion('type', [
  /** Nodes of different groups can't reach each other. */
  z.strictObject({ type: z.literal('partition'), groups: z.array(z.array(NodeId).readonly()).readonly() }),
  /** One link, one way. */
  z.strictObject({ type: z.literal('cut'), from: NodeId, to: NodeId }),
  /** The node receives nothing (`in`), or nothing that it sends arrives (`out`). */
  z.strictObject({
    type: z.literal('isolate'),
    node: NodeId,
    direction: z.enum(['in', 'out', 'both']),
  }),
  /** Two halves that only `node` connects. */
  z.strictObject({ type: z.literal('bridge'), node: NodeId }),
  /** Each node reaches only its two neighbors. */
  z.strictObject({ type: z.literal('ring') }),
  /** One link, one way, takes `ms` longer. */
  z.strictObject({ type: z.literal('slow'), from: NodeId, to: NodeId, ms: z.number() }),
]);
export type LinkFault = z.infer<typeof LinkFault>;

/** Something that happens to the network and to no single node. */
export const NetworkChange = z.discriminatedUnion('type', [
  ...LinkFault.options,
  /** A check drops messages from now on; `messages` describes them for people, such as `every prepare`. */
  z.strictObject({ type: z.literal('drop'), messages: z.string() }),
  /** The check drops no more messages. */
  z.strictObject({ type: z.literal('deliverAll') }),
  /** A message in flight is duplicated. */
  z.strictObject({ type: z.literal('duplicate'), from: NodeId, to: NodeId }),
  /** All link faults end. */
  z.strictObject({ type: z.literal('heal') }),
  /** All faults end, and messages arrive fast from now on. */
  z.strictObject({ type: z.literal('stable') }),
  /** A change of which only a description for people is known. */
  z.strictObject({ type: z.literal('other'), text: z.string() }),
]);
export type NetworkChange = z.infer<typeof NetworkChange>;
