import type { NodeId } from '../node/node.ts';

/** The partition and the pauses that a user has asked for. A node stays on its side when it restarts, but a crash ends its pause. */
export class Faults {
  readonly paused = new Set<NodeId>();
  readonly #nodes: readonly NodeId[];
  /** Nodes that were cut off together share one list. The rest have none. */
  readonly #sides = new Map<NodeId, readonly NodeId[]>();

  constructor(nodes: readonly NodeId[]) {
    this.#nodes = nodes;
  }

  get isPartitioned(): boolean {
    return this.#sides.size > 0;
  }

  get isAny(): boolean {
    return this.isPartitioned || this.paused.size > 0;
  }

  get groups(): NodeId[][] {
    const sides = new Set(this.#nodes.map((id) => this.#sides.get(id)));
    return [...sides].map((side) => this.#nodes.filter((id) => this.#sides.get(id) === side));
  }

  /** From now on, these nodes reach only each other. Others that were cut off stay so. */
  cutOff(nodes: readonly NodeId[]): void {
    const side = [...nodes];
    for (const id of nodes) this.#sides.set(id, side);
  }

  heal(): void {
    this.#sides.clear();
  }

  isCutOff(node: NodeId): boolean {
    return this.#sides.has(node);
  }

  areConnected(a: NodeId, b: NodeId): boolean {
    return this.#sides.get(a) === this.#sides.get(b);
  }
}
