import type { Message, NodeId } from '../node/node.ts';
import { type waitOnce, waitPatiently } from '../system/machine-load.ts';
import type { ClusterView, LabConsole, NodeFacts } from './lab-console.ts';

/** Gets each indication, and `undefined` after any other change of a node. */
type Listener = (node: NodeId, indication: Message | undefined) => void;

/** What the console knows about the nodes, in the lab's terms. */
export class ClusterState implements ClusterView {
  readonly nodes: readonly NodeId[];
  readonly lab: LabConsole;
  readonly isUp: (node: NodeId) => boolean;
  readonly listeners = new Set<Listener>();
  readonly #indications = new Map<NodeId, Map<string, Message>>();
  readonly #facts = new Map<NodeId, NodeFacts>();

  constructor(
    nodes: readonly NodeId[],
    isUp: (node: NodeId) => boolean,
    makeConsole: ((cluster: ClusterView) => LabConsole) | undefined,
  ) {
    this.nodes = nodes;
    this.isUp = isUp;
    this.lab = makeConsole?.(this) ?? {};
  }

  get members(): readonly NodeId[] {
    return this.lab.members?.() ?? this.nodes;
  }

  /** The running node that believes that it leads. Of several, the one with the most followers. */
  get leader(): NodeId | undefined {
    const up = this.members.filter(this.isUp);
    const followerCount = (leader: NodeId): number => up.filter((id) => this.#leaderOf(id) === leader).length;
    return up
      .filter((id) => this.#leaderOf(id) === id)
      .sort((a, b) => followerCount(b) - followerCount(a))[0];
  }

  /** Says so if too few nodes are up for even correct code to make progress. */
  get outage(): string | undefined {
    const { length } = this.members;
    const upCount = this.members.filter(this.isUp).length;
    const quorum = this.lab.quorumOf?.(length) ?? 1;
    if (upCount >= quorum) return undefined;
    if (upCount === 0) return `${formatNodes(this.members, 'is', 'are')} down. Try: start all`;
    return `only ${upCount} of ${length} nodes ${upCount === 1 ? 'is' : 'are'} up, and a quorum is ${quorum}. Try: start all`;
  }

  last(node: NodeId, type: string): Message | undefined {
    return this.#indications.get(node)?.get(type);
  }

  lastOfEachType(node: NodeId): readonly Message[] {
    return [...(this.#indications.get(node)?.values() ?? [])];
  }

  facts(node: NodeId): NodeFacts {
    return this.#facts.get(node) ?? {};
  }

  setFacts(node: NodeId, facts: NodeFacts): void {
    this.#facts.set(node, facts);
  }

  addStep(node: NodeId, indications: readonly Message[]): void {
    const own = this.#indications.get(node) ?? new Map<string, Message>();
    this.#indications.set(node, own);
    // After each indication, since one step may have several of the same type.
    for (const indication of [...indications, undefined]) {
      if (indication !== undefined) own.set(indication.type, indication);
      for (const listener of this.listeners) listener(node, indication);
    }
  }

  addCrash(node: NodeId): void {
    this.#indications.delete(node);
    this.addStep(node, []);
  }

  /** Returns whether the condition came to hold within `ms`, and before the signal. By default, a busy machine gets more time. */
  async waitFor(
    holds: () => boolean,
    ms: number,
    signal: AbortSignal,
    wait: typeof waitOnce = waitPatiently,
  ): Promise<boolean> {
    if (holds() || signal.aborted) return holds();
    return new Promise((resolve) => {
      const end = (): void => {
        cancelLimit();
        this.listeners.delete(check);
        signal.removeEventListener('abort', end);
        resolve(holds());
      };
      const check = (): void => {
        if (holds()) end();
      };
      const cancelLimit = wait(ms, end);
      this.listeners.add(check);
      signal.addEventListener('abort', end);
    });
  }

  formatStatus(): string {
    const rows = this.members.map((id) => {
      if (!this.isUp(id)) return `node ${id}  down`;
      return [`node ${id}`, 'up  ', this.#roleOf(id), this.lab.statusOf?.(id)].filter(Boolean).join('  ');
    });
    return rows.map((row) => row.trimEnd()).join('\n');
  }

  #roleOf(id: NodeId): string | undefined {
    if (this.lab.leaderOf === undefined) return undefined;
    const leader = this.#leaderOf(id);
    if (leader === undefined) return 'no leader';
    return leader === id ? 'leads    ' : `follows ${leader}`;
  }

  #leaderOf(node: NodeId): NodeId | undefined {
    const leader = this.lab.leaderOf?.(node);
    return this.nodes.find((id) => id === leader);
  }
}

/** `node 2 is` or `nodes 0, 1 and 2 are`. */
export function formatNodes(ids: readonly NodeId[], singular: string, plural: string = singular): string {
  if (ids.length === 1) return `node ${ids[0]} ${singular}`;
  return `nodes ${ids.slice(0, -1).join(', ')} and ${ids.at(-1)} ${plural}`;
}
