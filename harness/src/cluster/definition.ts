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
  /** How `--load` measures the lab. */
  readonly load?: LoadDefinition<S>;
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
