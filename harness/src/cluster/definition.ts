import { type BundledFile, loadBundledFile } from '../checks/load-checks.ts';
import type { Env, Message, NodeId } from '../node/node.ts';
import type { Monitor } from '../sim/monitors/monitor.ts';
import type { JsonValue } from '../sim/traces/trace.ts';
import type { ClusterView, LabConsole, NodeFacts } from './lab-console.ts';

/** How a lab runs as real processes. `S` are the exports of the submission that it uses. */
export interface ClusterDefinition<S> {
  /** The default number of nodes. Their ids count from 0. */
  readonly nodes: number;
  /** Makes a node in its own process. What the lab writes to `facts` reaches the `ClusterView` with the next step. */
  readonly node: (student: S, env: Env, facts: NodeFacts) => object;
  /** Monitors of the run. Clocks and links are real, so leave out rules about times. */
  readonly monitors?: (nodes: readonly NodeId[], cluster: ClusterView) => readonly Monitor[];
  /** The lab's words, and what `status` shows. */
  readonly console?: (cluster: ClusterView) => LabConsole;
  /** How `--load` measures replicas with a leader. */
  readonly load?: LoadDefinition<S>;
  /** What `--load` counts in a lab without `load`. */
  readonly costs?: CostDefinition;
  /** A command to start with, such as `propose tea`. */
  readonly example?: string;
}

/** The requests of clients that measure throughput and latency. */
export interface LoadDefinition<S> {
  /** Makes one of several equal nodes. */
  readonly node: (student: S, env: Env) => object;
  /** The request with this number, from 1, of a client. */
  readonly request: (client: number, number: number) => JsonValue;
  /** The request that an indication answers, if it answers one. */
  readonly answered: (
    indication: Message,
  ) => { readonly client: number; readonly number: number } | undefined;
  /** The node that an indication names as the leader. */
  readonly leader: (indication: Message) => NodeId | undefined;
}

/** Workloads for which `--load` counts the retries, syncs and messages of a request. Any node takes requests. */
export interface CostDefinition {
  /** The lab's word for a request, such as `transfer`. */
  readonly unit: string;
  /** Each is a row of the table. */
  readonly workloads: readonly Workload[];
  /** The request that an indication answers, if it answers one. */
  readonly answered: LoadDefinition<unknown>['answered'];
  /** A client repeats its request at the next node after a random time in this range, in ms. */
  readonly retryAfter: { readonly min: number; readonly max: number };
  /** The lab's own columns. */
  readonly counts?: readonly MessageCount[];
}

/** Clients that send their requests with the same number at the same moment. */
export interface Workload {
  readonly name: string;
  /** The number of clients. Their ids count from 1. */
  readonly clients: number;
  /** The request with this number, from 1, of a client. */
  readonly request: (client: number, number: number) => JsonValue;
}

/** Counts something that messages show, such as aborted transactions. */
export interface MessageCount {
  /** The title of the column, such as `aborts`. */
  readonly name: string;
  /** Its line in the table's legend. */
  readonly meaning: string;
  /** Messages with the same key count once, and those without a key don't count. */
  readonly keyOf: (message: Message) => string | undefined;
}

/** Declares how a lab runs as real processes: the default export of its `cluster.ts`. */
export function defineCluster<S>(definition: ClusterDefinition<S>): ClusterDefinition<S> {
  return definition;
}

/** Loads a lab's bundled `cluster.ts`. `author` is the module `harness/author`. */
export function loadDefinition(file: BundledFile, author: object): ClusterDefinition<unknown> {
  const { default: definition }: { default?: ClusterDefinition<unknown> } = loadBundledFile(file, author);
  if (definition === undefined)
    throw new Error(`${file.name} has no default export. Write: export default defineCluster({ … })`);
  return definition;
}
