import type { DurableStore } from '../../node/durable-store.ts';
import type { NodeId } from '../../node/node.ts';
import { encodeState } from '../../node/state/encode.ts';
import { Interner, keyOf } from '../tables/interner.ts';
import type { NodeState } from './node-state.ts';
import type { InspectableNode } from './setup.ts';

/**
 * With `sorted`, node states that differ only in the insertion order of Maps, Sets and fields are the same. With `kept`, they
 * differ.
 */
export type StateOrder = 'sorted' | 'kept';

/** Node states that are the same under the `StateOrder`. */
interface StateClass {
  readonly node: NodeId;
  /** The distinct insertion orders. The first one represents the class. */
  readonly variants: NodeState[];
}

export interface Classified {
  readonly id: number;
  readonly variant: number;
  readonly isNew: boolean;
}

/** The states of all nodes, as far as their fields tell them apart. Each class of states has an id. */
export class NodeStates {
  /** The length of all encodings that are kept. */
  characters = 0;
  readonly #constants: ReadonlySet<object>;
  readonly #order: StateOrder;
  /** By encoding with `kept` order. */
  readonly #known = new Map<string, Classified>();
  /** A step that stores nothing keeps its store. */
  readonly #storeKeys = new WeakMap<DurableStore, string>();
  readonly #classes = new Interner<StateClass>();

  /** `constants` are objects that stand for themselves in a state, such as each node's `Env`. */
  constructor(constants: ReadonlySet<object>, order: StateOrder) {
    this.#constants = constants;
    this.#order = order;
  }

  /** Finds the class and variant of a state. `instance` is a node in this state, unless the node is down. */
  classify(node: NodeId, state: NodeState, instance?: InspectableNode): Classified {
    // Most states are known, and then one encoding is enough.
    const kept = this.#encode(node, state, instance, 'kept');
    const known = this.#known.get(kept);
    if (known !== undefined) return known;
    this.characters += kept.length;
    const key = this.#order === 'kept' ? kept : this.#encode(node, state, instance, 'sorted');
    const id = this.#classes.id(key, { node, variants: [] });
    const { variants } = this.#classes.get(id);
    const variant = variants.push(state) - 1;
    this.#known.set(kept, { id, variant, isNew: false });
    return { id, variant, isNew: true };
  }

  nodeOf(id: number): NodeId {
    return this.#classes.get(id).node;
  }

  variants(id: number): readonly NodeState[] {
    return this.#classes.get(id).variants;
  }

  /** Returns the state that represents the class. */
  state(id: number): NodeState {
    return this.#classes.get(id).variants[0] as NodeState;
  }

  #encode(
    node: NodeId,
    { store, timers }: NodeState,
    instance: InspectableNode | undefined,
    order: StateOrder,
  ): string {
    let key =
      instance === undefined
        ? `${node} down`
        : `${node} ${encodeState(instance, this.#constants, { order, frozen: 'values' })}`;
    key += this.#keyOfStore(store);
    for (const { name, ms } of timers) key += ` timer ${ms} ${name.length}:${name}`;
    return key;
  }

  /** Encoded separately: it makes no difference whether the node holds the stored object itself or an equal one. */
  #keyOfStore(store: DurableStore): string {
    let key = this.#storeKeys.get(store);
    if (key !== undefined) return key;
    key = store.durable.size > 0 ? ` durable ${keyOf(store.durable)}` : '';
    if (store.unsynced.size > 0) key += ` unsynced ${keyOf(store.unsynced)}`;
    this.#storeKeys.set(store, key);
    return key;
  }
}
