import { encodeState } from '../../node/state/encode.ts';

const NO_CONSTANTS: ReadonlySet<object> = new Set();

/** Numbers distinct values from 0 on. Values are equal if their keys are. */
export class Interner<T> {
  readonly #ids = new Map<string, number>();
  readonly #values: T[] = [];

  get size(): number {
    return this.#values.length;
  }

  /** Returns the id of the value with this key, and adds `value` if there is none yet. */
  id(key: string, value: T): number {
    const known = this.#ids.get(key);
    if (known !== undefined) return known;
    const id = this.#values.length;
    this.#ids.set(key, id);
    this.#values.push(value);
    return id;
  }

  get(id: number): T {
    return this.#values[id] as T;
  }
}

/** Encodes plain data as a key. The insertion order of Maps, Sets and fields doesn't matter. `where` names the value in errors. */
export function keyOf(value: unknown, where = 'value'): string {
  return encodeState(value, NO_CONSTANTS, { order: 'sorted', frozen: 'values', exact: where });
}
