import type { NodeId } from '../../node/node.ts';
import type { JsonValue, LogEntry, LogWords, TraceStep } from './trace.ts';

/** The log of one node, as pictures show it. A slot that isn't a whole number from 0 up is ignored. */
export interface ShownLog {
  readonly entries: ReadonlyMap<number, LogEntry>;
  set(slot: number, entry: LogEntry): void;
  delete(slot: number): void;
  /** The node continues from a snapshot of all slots up to `slot`; 0 if it has none. */
  setSnapshot(slot: number): void;
}

/** What a lab adds to the pictures and reports of its runs. A submission can send and emit anything, so check each field. */
export interface RunView {
  /** The client that an indication answers. With this function, clients get lanes. */
  readonly clientOf?: (indication: JsonValue) => NodeId | undefined;
  /**
   * Updates the log of the node that took a step. It gets every step, also those that a picture leaves out. Set only what the node's own
   * messages or indications confirm, and keep a single value in slot 1. A label that contains an entry's text gets its color.
   */
  readonly updateLog?: (step: TraceStep, log: ShownLog) => void;
  /** Without them, pictures state only the text of an entry, such as `trusts 2`. */
  readonly logWords?: LogWords;
  /** The types of messages and the names of timers that explain no failure, such as those of a given failure detector. */
  readonly background?: readonly string[];
  /** Whether an indication is progress. By default, each one is. */
  readonly isProgress?: (indication: JsonValue) => boolean;
  /** The role and position of a node after a stall, such as `leader, executed 9`. By default, reports show its last indication. */
  readonly statusOf?: (node: NodeId) => string;
}

/** The view of the first monitor that has one. */
export function viewOf(monitors: readonly { readonly view?: RunView }[]): RunView | undefined {
  return monitors.find(({ view }) => view !== undefined)?.view;
}
