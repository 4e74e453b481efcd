import type { Guarantee } from '../../node/guarantee.ts';
import type { NodeId } from '../../node/node.ts';
import type { Envelope } from '../networks/envelopes.ts';
import { Interner } from '../tables/interner.ts';
import { PairTable } from '../tables/pair-table.ts';

/** A world as properties see it. */
export interface WorldView {
  readonly nodes: readonly NodeId[];
  /** What `inspect()` of the node returns, or `undefined` while it is down. */
  view(node: NodeId): unknown;
  isUp(node: NodeId): boolean;
  /** The state of the observer with this name. */
  observed(name: string): unknown;
  /**
   * The messages in flight. A property that reads them is evaluated in every world, which costs some µs each. Other
   * properties are evaluated once for each combination of the values that they read.
   */
  inFlight(): readonly Envelope[];
}

/** Returns `true` if the world is fine, otherwise `false` or a text that says what is wrong. */
export type Predicate = (world: WorldView) => boolean | string;

/** A property that must hold in every world. */
export interface Invariant {
  readonly name: string;
  /** Returns `true`, or what is wrong. It must depend only on the world. */
  readonly holds: Predicate;
  /** The guarantee that is broken if it doesn't hold. */
  readonly guarantee?: Guarantee;
}

/** A property of the world to find. */
export interface Goal {
  readonly name: string;
  readonly holds: Predicate;
}

/** Reads the variables of a world: what each node shows, then the state of each observer. */
export interface WorldReader {
  readonly nodes: readonly NodeId[];
  /** Returns the id of a variable's value. */
  valueId(world: Int32Array, variable: number): number;
  value(world: Int32Array, variable: number): unknown;
  isUp(world: Int32Array, node: NodeId): boolean;
  variableOf(observer: string): number;
  inFlight(world: Int32Array): readonly Envelope[];
}

const ROOT = 0;

/**
 * A predicate that is evaluated once for each combination of the values that it reads.
 *
 * The variable that it reads first is always the same, and the next one depends only on the values before. So its
 * evaluations form a decision tree, and following a path in the tree replaces an evaluation.
 */
export class Property {
  readonly #predicate: Predicate;
  readonly #reader: WorldReader;
  /** By tree node: the variable that is read there. For a leaf: -1 minus the id of the outcome. */
  readonly #tree: number[] = [];
  /** By tree node and value: the child. */
  readonly #children = new PairTable();
  readonly #outcomes = new Interner<boolean | string>();
  #readsMessages = false;

  constructor(predicate: Predicate, reader: WorldReader) {
    this.#predicate = predicate;
    this.#reader = reader;
  }

  evaluate(world: Int32Array): boolean | string {
    if (this.#readsMessages) return this.#run(world, []);
    let node = ROOT;
    while (node < this.#tree.length) {
      const variable = this.#tree[node] as number;
      if (variable < 0) return this.#outcomes.get(-1 - variable);
      node = this.#children.get(node, this.#reader.valueId(world, variable));
      if (node < 0) break;
    }
    return this.#runAndRemember(world);
  }

  #runAndRemember(world: Int32Array): boolean | string {
    const variables: number[] = [];
    const outcome = this.#run(world, variables);
    if (this.#readsMessages) return outcome;
    let node = ROOT;
    for (const variable of variables) {
      if (node === this.#tree.length) this.#tree.push(variable);
      const value = this.#reader.valueId(world, variable);
      let child = this.#children.get(node, value);
      if (child < 0) {
        // The next iteration, or the leaf below, fills it in.
        child = this.#tree.length;
        this.#children.add(node, value, child);
      }
      node = child;
    }
    if (node === this.#tree.length) {
      this.#tree.push(-1 - this.#outcomes.id(`${typeof outcome} ${outcome}`, outcome));
    }
    return outcome;
  }

  /** Evaluates the predicate and adds the variables that it reads to `variables`. */
  #run(world: Int32Array, variables: number[]): boolean | string {
    const reader = this.#reader;
    const record = (variable: number): number => {
      if (!variables.includes(variable)) variables.push(variable);
      return variable;
    };
    return this.#predicate({
      nodes: reader.nodes,
      view: (node) => reader.value(world, record(node)),
      isUp: (node) => reader.isUp(world, record(node)),
      observed: (name) => reader.value(world, record(reader.variableOf(name))),
      inFlight: () => {
        this.#readsMessages = true;
        return reader.inFlight(world);
      },
    });
  }
}
