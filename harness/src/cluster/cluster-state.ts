import type { Message, NodeId } from '../node/node.ts';
import { type waitOnce, waitPatiently } from '../system/machine-load.ts';
import { Faults } from './faults.ts';
import type { ClusterView, LabConsole, NodeFacts } from './lab-console.ts';

/** Gets each indication, and `undefined` after any other change of a node. */
type Listener = (node: NodeId, indication: Message | undefined) => void;

/** What the console knows about the nodes, in the lab's terms. */
export class ClusterState implements ClusterView {
  readonly nodes: readonly NodeId[];
  readonly lab: LabConsole;
  readonly isUp: (node: NodeId) => boolean;
  readonly isRunning = (node: NodeId): boolean => this.isUp(node) && !this.faults.paused.has(node);
  readonly faults: Faults;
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
    this.faults = new Faults(nodes);
    this.lab = makeConsole?.(this) ?? {};
  }

  get members(): readonly NodeId[] {
    return this.lab.members?.() ?? this.nodes;
  }

  /** Like `status`, leaves out the nodes that serve no clients, unless there are only such nodes. */
  shown(ids: readonly NodeId[]): readonly NodeId[] {
    const members = ids.filter((id) => this.members.includes(id));
    return members.length > 0 ? members : ids;
  }

  /** The running node that believes that it leads. Of several, the one that reaches the most followers. */
  get leader(): NodeId | undefined {
    const followerCount = (leader: NodeId): number =>
      this.#reachedBy(leader).filter((id) => this.leaderOf(id) === leader).length;
    return this.members
      .filter((id) => this.isRunning(id) && this.leaderOf(id) === id)
      .sort((a, b) => followerCount(b) - followerCount(a))[0];
  }

  /** Says so if too few nodes reach each other for even correct code to make progress. */
  get outage(): string | undefined {
    const { members } = this;
    const quorum = this.#quorum;
    const tooFew = ({ length }: readonly NodeId[], state: string): string =>
      `only ${length} of ${members.length} nodes ${length === 1 ? 'is' : 'are'} ${state}, and a quorum is ${quorum}.`;
    const [up, running] = [members.filter(this.isUp), members.filter(this.isRunning)];
    if (running.some((id) => this.#reachedBy(id).length >= quorum)) return undefined;
    if (up.length === 0) return `${formatNodes(members, 'is', 'are')} down. Try: start all`;
    if (up.length < quorum) return `${tooFew(up, 'up')} Try: start all`;
    if (running.length === 0) return `${formatNodes(up, 'is', 'are')} paused. Try: resume all`;
    if (running.length < quorum) return `${tooFew(running, 'running')} Try: resume all`;
    return `no side of the partition has a quorum of ${quorum} running nodes. Try: heal`;
  }

  /** Likewise, for one node. */
  outageAt(node: NodeId): string | undefined {
    if (!this.isUp(node)) return `node ${node} is down. Try: start ${node}`;
    if (!this.isRunning(node)) return `node ${node} is paused. Try: resume ${node}`;
    const { length } = this.#reachedBy(node);
    if (length >= this.#quorum) return undefined;
    return `node ${node} reaches ${length} of ${this.members.length} nodes, and a quorum is ${this.#quorum}.`;
  }

  get #quorum(): number {
    return this.lab.quorumOf?.(this.members.length) ?? 1;
  }

  /** The members that can answer a node, including itself. */
  #reachedBy(node: NodeId): NodeId[] {
    return this.members.filter((id) => this.isRunning(id) && this.faults.areConnected(node, id));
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
    this.faults.paused.delete(node);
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
    const width = Math.max('down'.length, ...this.members.map((id) => this.#conditionOf(id).length));
    const rows = this.members.map((id) => {
      const details = this.isUp(id) ? [this.#roleOf(id), this.lab.statusOf?.(id)] : [];
      return [`node ${id}`, this.#conditionOf(id).padEnd(width), ...details].filter(Boolean).join('  ');
    });
    return [...rows.map((row) => row.trimEnd()), ...this.#formatSides()].join('\n');
  }

  /** If several nodes are cut off, their rows don't say whether they reach each other. */
  #formatSides(): string[] {
    const { members, faults } = this;
    if (members.filter((id) => faults.isCutOff(id)).length < 2) return [];
    const sides = faults.groups
      .map((side) => side.filter((id) => members.includes(id)))
      .filter((side) => side.length > 0);
    return [`sides: ${sides.map(nodeList).join(' | ')}`];
  }

  #conditionOf(id: NodeId): string {
    const isCutOff = this.faults.isCutOff(id);
    if (this.isRunning(id)) return isCutOff ? 'cut off' : 'up';
    return `${this.isUp(id) ? 'paused' : 'down'}${isCutOff ? ', cut off' : ''}`;
  }

  #roleOf(id: NodeId): string | undefined {
    if (this.lab.leaderOf === undefined) return undefined;
    const leader = this.leaderOf(id);
    if (leader === undefined) return 'no leader';
    return leader === id ? 'leads    ' : `follows ${leader}`;
  }

  leaderOf(node: NodeId): NodeId | undefined {
    const leader = this.lab.leaderOf?.(node);
    return this.nodes.find((id) => id === leader);
  }
}

/** `node 2 is` or `nodes 0, 1 and 2 are`. */
export function formatNodes(ids: readonly NodeId[], singular: string, plural: string = singular): string {
  return `${nodeList(ids)} ${ids.length === 1 ? singular : plural}`;
}

export function nodeList(ids: readonly NodeId[]): string {
  return ids.length === 1 ? `node ${ids[0]}` : `nodes ${ids.slice(0, -1).join(', ')} and ${ids.at(-1)}`;
}
