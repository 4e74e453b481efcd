import { encodeState } from '../node/state/encode.ts';
import { doubled, finish, mix, zeros } from './hash.ts';
import { IMPOSSIBLE, type Model, ModelError } from './model.ts';
import type { History } from './operation.ts';

/** Returned by `next` if the operation is impossible in the state. */
export const NO_STATE = -1;

/** Stands for all states of an object that nothing observes before the next blind write. */
export const UNOBSERVED = Symbol('unobserved');
const UNOBSERVED_STATE = 1;

/**
 * A model for the search. States are numbers, with 0 as the initial state. Equal states have the same number only after the first
 * call of `unique`. Operations are indices of the history.
 */
export interface Automaton<State> {
  /** Returns the state after `operation`, or `NO_STATE`. */
  next(state: number, operation: number): number;
  /** Returns the number that all equal states have from now on. */
  unique(state: number): number;
  /** Returns the state of the object that `operation` works on. */
  stateOf(state: number, operation: number): State | typeof UNOBSERVED;
  /** Returns `state` with the object that `operation` works on as `UNOBSERVED`. */
  forget(state: number, operation: number): number;
}

const NO_CONSTANTS: ReadonlySet<object> = new Set();

/** The automaton of one object. */
export class ObjectAutomaton<Input, Output, State> implements Automaton<State> {
  readonly #model: Model<Input, Output, State>;
  readonly #history: History<Input, Output>;
  readonly #states: (State | typeof UNOBSERVED)[];
  /** By key. `undefined` while equal states can have different numbers, which is faster. */
  #numbers: Map<unknown, number> | undefined;

  constructor(model: Model<Input, Output, State>, history: History<Input, Output>) {
    this.#model = model;
    this.#history = history;
    this.#states = [model.init, UNOBSERVED];
  }

  unique(state: number): number {
    this.#numbers ??= new Map([[this.#keyOf(this.#model.init), 0]]);
    const value = this.stateOf(state);
    return value === UNOBSERVED ? state : this.#numberOf(value);
  }

  stateOf(state: number): State | typeof UNOBSERVED {
    return this.#states[state] as State | typeof UNOBSERVED;
  }

  forget(): number {
    return UNOBSERVED_STATE;
  }

  next(state: number, operation: number): number {
    const { id, input, output } = this.#history[operation] ?? missing(operation);
    const known = this.stateOf(state);
    if (known === UNOBSERVED && this.#model.lookAhead?.writes(input).length === 0) {
      return output === undefined ? state : NO_STATE;
    }
    const before = known === UNOBSERVED ? this.#model.init : known;
    const after = this.#model.step(before, input, output);
    if (after === IMPOSSIBLE) return NO_STATE;
    if (after === known) return state;
    if (this.#model.observes?.(input, output) !== true) return this.#numberOf(after);
    if (this.#keyOf(after) === this.#keyOf(before)) return state;
    throw new ModelError(
      `operation ${id} changes the state, although \`observes\` of the model returns true for it`,
    );
  }

  #numberOf(value: State): number {
    if (this.#numbers === undefined) return this.#states.push(value) - 1;
    const key = this.#keyOf(value);
    const known = this.#numbers.get(key);
    if (known !== undefined) return known;
    this.#numbers.set(key, this.#states.length);
    return this.#states.push(value) - 1;
  }

  #keyOf(state: State): unknown {
    if (this.#model.key !== undefined) return this.#model.key(state);
    if (typeof state !== 'object' || state === null) return state;
    return encodeState(state, NO_CONSTANTS, { order: 'sorted', exact: 'the state of the model' });
  }
}

/** The automaton of several independent objects. A state is a vector of their states. */
export class ProductAutomaton<State> implements Automaton<State> {
  readonly #object: Automaton<State>;
  /** By operation. */
  readonly #objectOf: Int32Array;
  readonly #objectCount: number;
  #vectors: Int32Array<ArrayBuffer>;
  /** By vector: the sum of its hashed elements, which changes in constant time with one element. */
  #sums = zeros(64);
  /** A hash table of vector numbers + 1. 0 marks an empty entry. */
  #table = zeros(256);
  #size = 1;

  constructor(object: Automaton<State>, objectOf: Int32Array, objectCount: number) {
    this.#object = object;
    object.unique(0);
    this.#objectOf = objectOf;
    this.#objectCount = objectCount;
    this.#vectors = zeros(64 * objectCount);
    this.#table[this.#find(0, 0, 0, 0)] = 1;
  }

  next(state: number, operation: number): number {
    const object = this.#objectOf[operation] ?? 0;
    const after = this.#object.next(this.#vectors[state * this.#objectCount + object] ?? 0, operation);
    return after === NO_STATE ? NO_STATE : this.#replace(state, object, after);
  }

  unique(state: number): number {
    return state;
  }

  stateOf(state: number, operation: number): State | typeof UNOBSERVED {
    const object = this.#objectOf[operation] ?? 0;
    return this.#object.stateOf(this.#vectors[state * this.#objectCount + object] ?? 0, operation);
  }

  forget(state: number, operation: number): number {
    return this.#replace(state, this.#objectOf[operation] ?? 0, UNOBSERVED_STATE);
  }

  #replace(state: number, object: number, after: number): number {
    const before = this.#vectors[state * this.#objectCount + object] ?? 0;
    if (after === before) return state;
    const sum = ((this.#sums[state] ?? 0) - hashOf(object, before) + hashOf(object, after)) | 0;
    const index = this.#find(sum, state, object, after);
    const known = this.#table[index] ?? 0;
    return known === 0 ? this.#add(index, sum, state, object, after) : known - 1;
  }

  /** Returns the table index of vector `base` with `after` for `object`, or of the empty entry where it belongs. */
  #find(sum: number, base: number, object: number, after: number): number {
    const mask = this.#table.length - 1;
    let index = finish(sum) & mask;
    for (;;) {
      const found = (this.#table[index] ?? 0) - 1;
      if (found < 0) return index;
      if (this.#sums[found] === sum && this.#differsOnlyIn(found, base, object, after)) return index;
      index = (index + 1) & mask;
    }
  }

  #differsOnlyIn(found: number, base: number, object: number, after: number): boolean {
    const [a, b] = [found * this.#objectCount, base * this.#objectCount];
    for (let i = 0; i < this.#objectCount; i++) {
      if (this.#vectors[a + i] !== (i === object ? after : this.#vectors[b + i])) return false;
    }
    return true;
  }

  #add(index: number, sum: number, base: number, object: number, after: number): number {
    const added = this.#size++;
    if (added === this.#sums.length) {
      this.#sums = doubled(this.#sums);
      this.#vectors = doubled(this.#vectors);
    }
    const start = base * this.#objectCount;
    this.#vectors.copyWithin(added * this.#objectCount, start, start + this.#objectCount);
    this.#vectors[added * this.#objectCount + object] = after;
    this.#sums[added] = sum;
    this.#table[index] = added + 1;
    if (2 * this.#size > this.#table.length) this.#grow();
    return added;
  }

  #grow(): void {
    const mask = 2 * this.#table.length - 1;
    this.#table = zeros(mask + 1);
    for (let vector = 0; vector < this.#size; vector++) {
      let index = finish(this.#sums[vector] ?? 0) & mask;
      while (this.#table[index] !== 0) index = (index + 1) & mask;
      this.#table[index] = vector + 1;
    }
  }
}

/** Returns 0 for initial states, so that the sum of the initial vector is 0. */
function hashOf(object: number, state: number): number {
  return state === 0 ? 0 : mix(mix(0, object), state);
}

function missing(operation: number): never {
  throw new Error(`Internal error: the history has no operation ${operation}`);
}
