import { isDeepStrictEqual } from '#host/values';
import type { Message, NodeId } from '../../node/node.ts';
import { Interner, keyOf } from '../tables/interner.ts';
import { PairTable } from '../tables/pair-table.ts';
import type { Step } from './step.ts';

/**
 * Watches the steps of a run. Its state is part of the world, so keep it small: worlds with different observer states are explored
 * separately.
 *
 * It doesn't see losses, and may miss deliveries that neither change the node nor make it send or emit.
 */
export type Observer = StateMachine | Collection;

/** An observer with a state, such as a client's history. */
export interface StateMachine<S = unknown> {
  readonly name: string;
  readonly start: S;
  /** Returns the state after `step`, or `state` itself if the step doesn't matter. It must be a pure function. */
  next(state: S, step: Step): S;
}

/** An observer that collects the distinct items of all steps. Their order doesn't matter, which makes it much faster. */
export interface Collection<T = unknown> {
  readonly name: string;
  itemsOf(step: Step): readonly T[];
}

/** Creates a state machine without losing the type of its state. */
export function observer<S>(name: string, start: S, next: (state: S, step: Step) => S): Observer {
  return { name, start, next: (state, step) => next(state as S, step) };
}

export interface Indicated {
  readonly node: NodeId;
  readonly indication: Message;
}

/** Collects the indications that nodes emitted, for properties such as "no two nodes decide differently". `types` limits it to some types. */
export function indications(name = 'indications', types?: readonly string[]): Collection<Indicated> {
  return {
    name,
    itemsOf: ({ node, effects }) =>
      effects.flatMap((effect) =>
        effect.type === 'emit' && types?.includes(effect.indication.type) !== false
          ? [{ node, indication: effect.indication }]
          : [],
      ),
  };
}

export function firstState(one: Observer): unknown {
  return 'itemsOf' in one ? [] : one.start;
}

/** Returns the state of an observer after a step, without tables. */
export function nextState(one: Observer, state: unknown, step: Step): unknown {
  if (!('itemsOf' in one)) return one.next(state, step);
  let items = state as readonly unknown[];
  for (const item of one.itemsOf(step)) {
    if (!items.some((known) => isDeepStrictEqual(known, item))) items = items.concat([item]);
  }
  return items;
}

export function indexOfObserver(observers: readonly Observer[], name: string): number {
  const index = observers.findIndex((one) => one.name === name);
  if (index < 0) throw new Error(`Unknown observer: "${name}"`);
  return index;
}

/** The distinct states of an observer, by id. */
export interface ObserverStates {
  readonly start: number;
  /** Returns the state after a step. Steps with the same `signature` look the same to observers. */
  next(state: number, signature: number, step: () => Step): number;
  state(id: number): unknown;
}

export function statesOf(one: Observer, start: unknown): ObserverStates {
  return 'itemsOf' in one
    ? new CollectedSets(one, start as readonly unknown[])
    : new MachineStates(one, start);
}

/** The state machine runs once for each pair of state and step. */
class MachineStates implements ObserverStates {
  readonly start: number;
  readonly #machine: StateMachine;
  readonly #states = new Interner<unknown>();
  readonly #next = new PairTable();

  constructor(machine: StateMachine, start: unknown) {
    this.#machine = machine;
    this.start = this.#id(start);
  }

  next(state: number, signature: number, step: () => Step): number {
    const known = this.#next.get(state, signature);
    if (known >= 0) return known;
    const before = this.#states.get(state);
    const after = this.#machine.next(before, step());
    const next = after === before ? state : this.#id(after);
    this.#next.add(state, signature, next);
    return next;
  }

  state(id: number): unknown {
    return this.#states.get(id);
  }

  #id(state: unknown): number {
    return this.#states.id(keyOf(state, `the state of observer "${this.#machine.name}"`), state);
  }
}

class CollectedSets implements ObserverStates {
  readonly start: number;
  readonly #collection: Collection;
  readonly #items = new Interner<unknown>();
  /** Each set has the ids of its items, ascending. */
  readonly #sets = new Interner<readonly number[]>();
  /** By signature of a step: the ids of its items. */
  readonly #itemsOf: (readonly number[] | undefined)[] = [];
  /** By set and item: the set with this item. */
  readonly #with = new PairTable();

  constructor(collection: Collection, start: readonly unknown[]) {
    this.#collection = collection;
    this.start = this.#idsOf(start).reduce((set, item) => this.#add(set, item), this.#sets.id('', []));
  }

  next(state: number, signature: number, step: () => Step): number {
    let items = this.#itemsOf[signature];
    if (items === undefined) {
      items = this.#idsOf(this.#collection.itemsOf(step()));
      this.#itemsOf[signature] = items;
    }
    return items.reduce((set, item) => this.#add(set, item), state);
  }

  state(id: number): readonly unknown[] {
    return this.#sets.get(id).map((item) => this.#items.get(item));
  }

  #idsOf(items: readonly unknown[]): readonly number[] {
    return items.map((item) => this.#items.id(keyOf(item), item));
  }

  #add(set: number, item: number): number {
    const known = this.#with.get(set, item);
    if (known >= 0) return known;
    const items = this.#sets.get(set);
    const all = items.includes(item) ? items : [...items, item].sort((a, b) => a - b);
    const next = this.#sets.id(all.join(), all);
    this.#with.add(set, item, next);
    return next;
  }
}
