/** Integers of an entry: the first key plus 1 (0 marks an empty entry), the second key, the value. */
const STRIDE = 3;

/**
 * A hash table from pairs of non-negative integers to integers.
 *
 * Lookups are the explorer's most frequent operation. This takes 8 ns in a table that fits the cache; a Map with a combined
 * key takes 50.
 */
export class PairTable {
  #entries = new Int32Array(STRIDE * 1024);
  #mask = 1023;
  #size = 0;

  /** Returns the value of the pair, or -1. */
  get(first: number, second: number): number {
    const entries = this.#entries;
    const mask = this.#mask;
    for (let entry = hash(first, second) & mask; ; entry = (entry + 1) & mask) {
      const index = entry * STRIDE;
      const key = entries[index];
      if (key === first + 1 && entries[index + 1] === second) return entries[index + 2] as number;
      if (key === 0) return -1;
    }
  }

  /** Adds a pair that must not be in the table yet. */
  add(first: number, second: number, value: number): void {
    if (++this.#size * 2 > this.#mask) this.#grow();
    this.#insert(first, second, value);
  }

  #insert(first: number, second: number, value: number): void {
    const entries = this.#entries;
    let entry = hash(first, second) & this.#mask;
    while (entries[entry * STRIDE] !== 0) entry = (entry + 1) & this.#mask;
    entries[entry * STRIDE] = first + 1;
    entries[entry * STRIDE + 1] = second;
    entries[entry * STRIDE + 2] = value;
  }

  #grow(): void {
    const old = this.#entries;
    this.#entries = new Int32Array(old.length * 2);
    this.#mask = this.#mask * 2 + 1;
    for (let index = 0; index < old.length; index += STRIDE) {
      const key = old[index] as number;
      if (key !== 0) this.#insert(key - 1, old[index + 1] as number, old[index + 2] as number);
    }
  }
}

function hash(first: number, second: number): number {
  const mixed = Math.imul(first ^ Math.imul(second, 0x9e3779b1), 0x85ebca6b);
  return mixed ^ (mixed >>> 15);
}
