import type { NodeHandlers } from '../../node/handlers.ts';
import type { Env, Message, NodeId } from '../../node/node.ts';

/** A node that can show its state to the properties of an exploration. */
export interface InspectableNode extends NodeHandlers {
  /** Returns plain data that properties can compare. */
  inspect?(): unknown;
}

/**
 * Makes a node. A search calls it many times, and each call must return a new node. Read the exports of `student` inside it, so that each
 * node can get its own modules.
 */
export type MakeNode<N extends InspectableNode = InspectableNode> = (env: Env) => N;

/** Something that happens to a node from outside, at any moment of a run. */
export type ScenarioEvent<N extends InspectableNode = InspectableNode> = {
  readonly node: NodeId;
  /** How often it happens in a run at most. Default 1. */
  readonly times?: number;
} & (
  | { readonly name: string; run(node: N): void }
  /** A client's request. `client` need not be a node. */
  | { readonly name?: string; readonly client: NodeId; readonly request: Message }
);
