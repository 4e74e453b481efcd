import type { Message, NodeId } from '../node/node.ts';
import type { ObservedStep } from '../sim/monitors/monitor.ts';
import type { JsonValue } from '../sim/traces/trace.ts';

/** A request or an indication. */
export type TypedJson = { readonly type: string; readonly [field: string]: JsonValue };

/** What the lab's code in a node's process knows and no step shows, such as the leader of a given election. */
export type NodeFacts = Record<string, JsonValue>;

/** What a lab can see of a running cluster. */
export interface ClusterView {
  readonly nodes: readonly NodeId[];
  /** The last indication of this type since the node started. */
  last(node: NodeId, type: string): Message | undefined;
  facts(node: NodeId): Readonly<NodeFacts>;
}

/** A command of a lab that sends a request, such as `deposit ann 50`. */
export interface ConsoleWord {
  /** By name, in order. A `number` is whole and positive. `text` and `nodes` take the rest of the line. */
  readonly parameters: Readonly<Record<string, 'name' | 'number' | 'text' | 'nodes'>>;
  /** Valid arguments, such as `ann 50`. Requests in JSON need the fields of some word's example. */
  readonly example: string;
  readonly help: string;
  /** It changes nothing, so it can't take effect later either. */
  readonly isRead?: boolean;
  /** Makes the client's request with this number, from 1. */
  readonly request: (args: readonly string[], client: number, number: number) => TypedJson;
}

/** The text of an answer, or the node to ask instead: negative if none is known. */
export type ConsoleAnswer = { readonly text: string } | { readonly redirect: NodeId };

/** A lab's part of the console. A submission can emit anything, so check each field. */
export interface LabConsole {
  readonly words?: Readonly<Record<string, ConsoleWord>>;
  /** What an indication says about a request, if anything. */
  readonly answer?: (indication: Message, request: TypedJson) => ConsoleAnswer | undefined;
  /** Why the nodes must not get this request, if so. */
  readonly refusal?: (request: TypedJson) => string | undefined;
  /** Why correct nodes may leave this request unanswered while the `stopped` ones are down or paused, if so. */
  readonly obstacle?: (request: TypedJson, stopped: readonly NodeId[]) => string | undefined;
  /** The fields of each type of indication, to find typing mistakes in `until`. */
  readonly indications?: Readonly<Record<string, readonly string[]>>;
  /** The leader, as far as this node knows. Anything but a node's id means none. */
  readonly leaderOf?: (node: NodeId) => unknown;
  /** The last column of `status`, such as `slot 2`. */
  readonly statusOf?: (node: NodeId) => string;
  /** The nodes that serve clients now. Default: all. */
  readonly members?: () => readonly NodeId[];
  /** How many members must reach each other for an answer. Default: one. */
  readonly quorumOf?: (memberCount: number) => number;
  /** Gets each step, also crashes. */
  readonly observe?: (step: ObservedStep) => void;
}
