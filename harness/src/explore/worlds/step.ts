import type { Effect } from '../../node/effect.ts';
import type { NodeEvent } from '../../node/handlers.ts';
import type { Message, NodeId } from '../../node/node.ts';
import type { Snapshot } from '../../node/state/snapshot.ts';
import type { Tree } from '../../node/state/tree.ts';
import type { NetworkChange } from '../../sim/network/network-change.ts';

/** An event of an exploration. */
export type Event =
  | NodeEvent
  /** A message to the node is lost. */
  | { readonly type: 'drop'; readonly from: NodeId; readonly message: Message };

/** One step of a run, as plain data. */
export interface Step {
  readonly node: NodeId;
  readonly event: Event;
  /** What the handler asked for, without what a crash undid. */
  readonly effects: readonly Effect[];
  /** The node crashed during the handler, before these effects. */
  readonly undone?: readonly Effect[];
  /** Of a step that is reported. */
  readonly details?: EffectDetails;
}

/** A change of the network between the steps of an interactive run. */
export interface NetworkStep {
  readonly network: NetworkChange;
}

/** What can't be seen of a step from outside. */
export interface EffectDetails {
  /** The method that ran, such as `onMessage`. */
  readonly handler?: string;
  /** The stacks at which its effects were asked for. */
  readonly stacks: readonly string[];
  readonly prints?: readonly string[];
  /** The node after it, each field by its path. */
  readonly state: Snapshot;
  /** The node after its handler, even if it then crashed. */
  readonly fields?: Tree;
}

/** What runs at an event, as the student wrote it: `onMessage(2, prepare)`. */
export function handlerOf(event: Event | 'inspect'): string {
  if (event === 'inspect') return 'inspect()';
  switch (event.type) {
    case 'start':
      return 'onStart()';
    case 'deliver':
      return `onMessage(${event.from}, ${event.message.type})`;
    case 'timer':
      return `onTimer("${event.name}")`;
    case 'request':
      return `onRequest(${event.client}, ${event.request.type})`;
    case 'scenario':
      return `"${event.name}"`;
    default:
      return event.type;
  }
}
