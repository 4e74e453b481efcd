import { doubled } from '../tables/doubled.ts';

/** Integers of a table entry: the hash, then the number of the world plus 1 (0 marks an empty entry). */
const STRIDE = 2;

/**
 * A set of worlds, numbered in the order added. Worlds are compared as a whole: the stored hash only saves comparisons.
 *
 * Later worlds can be longer. Missing integers are zeros and don't change the hash, so the table stays valid when the rows
 * get wider.
 */
export class WorldSet {
  #width: number;
  /** The worlds, `width` integers each. */
  #rows: Int32Array;
  #table = new Int32Array(STRIDE * 4096);
  #mask = 4095;
  #size = 0;
  #factors: Int32Array;

  constructor(width: number) {
    this.#width = Math.max(width, 1);
    this.#rows = new Int32Array(this.#width * 1024);
    this.#factors = hashFactors(this.#width);
  }

  get size(): number {
    return this.#size;
  }

  /** The length of the longest world so far. */
  get width(): number {
    return this.#width;
  }

  /** Allocated memory. */
  get bytes(): number {
    return this.#rows.byteLength + this.#table.byteLength;
  }

  /** Adds `world` and returns whether it is new. If so, its number is `size - 1`. */
  add(world: Int32Array): boolean {
    if (world.length > this.#width) this.#widen(world.length);
    const hash = this.#hash(world);
    const table = this.#table;
    const mask = this.#mask;
    let entry = hash & mask;
    for (; ; entry = (entry + 1) & mask) {
      const number = table[entry * STRIDE + 1] as number;
      if (number === 0) break;
      if (table[entry * STRIDE] === hash && this.#equals(number - 1, world)) return false;
    }
    this.#append(world);
    table[entry * STRIDE] = hash;
    table[entry * STRIDE + 1] = this.#size;
    // Above three quarters, probe sequences get long. Below, the table takes more memory than the worlds.
    if (this.#size * 4 > mask * 3) this.#growTable();
    return true;
  }

  has(world: Int32Array): boolean {
    if (world.length > this.#width) this.#widen(world.length);
    const hash = this.#hash(world);
    for (let entry = hash & this.#mask; ; entry = (entry + 1) & this.#mask) {
      const number = this.#table[entry * STRIDE + 1] as number;
      if (number === 0) return false;
      if (this.#table[entry * STRIDE] === hash && this.#equals(number - 1, world)) return true;
    }
  }

  /** Copies world `number` into `world`, which has `width` integers. */
  read(number: number, world: Int32Array): void {
    const rows = this.#rows;
    const width = this.#width;
    for (let i = 0, at = number * width; i < width; i++, at++) world[i] = rows[at] as number;
  }

  #equals(number: number, world: Int32Array): boolean {
    const rows = this.#rows;
    const length = world.length;
    const width = this.#width;
    const start = number * width;
    for (let i = 0; i < length; i++) if (rows[start + i] !== world[i]) return false;
    for (let i = length; i < width; i++) if (rows[start + i] !== 0) return false;
    return true;
  }

  #append(world: Int32Array): void {
    const start = this.#size * this.#width;
    if (start + this.#width > this.#rows.length) this.#rows = doubled(this.#rows);
    const rows = this.#rows;
    for (let i = 0; i < world.length; i++) rows[start + i] = world[i] as number;
    this.#size++;
  }

  #hash(world: Int32Array): number {
    const factors = this.#factors;
    let sum = 0;
    for (let i = 0; i < world.length; i++) {
      let mixed = Math.imul(world[i] as number, factors[i] as number);
      mixed ^= mixed >>> 15;
      sum = (sum + Math.imul(mixed, 0x2c1b3c6d)) | 0;
    }
    sum = Math.imul(sum ^ (sum >>> 16), 0x297a2d39);
    return sum ^ (sum >>> 15);
  }

  #growTable(): void {
    const old = this.#table;
    const mask = this.#mask * 2 + 1;
    const table = new Int32Array(old.length * 2);
    for (let at = 0; at < old.length; at += STRIDE) {
      const number = old[at + 1] as number;
      if (number === 0) continue;
      const hash = old[at] as number;
      let entry = hash & mask;
      while (table[entry * STRIDE + 1] !== 0) entry = (entry + 1) & mask;
      table[entry * STRIDE] = hash;
      table[entry * STRIDE + 1] = number;
    }
    this.#table = table;
    this.#mask = mask;
  }

  #widen(width: number): void {
    const old = this.#rows;
    const oldWidth = this.#width;
    const rows = new Int32Array(Math.max(old.length, Math.ceil((this.#size + 1) * 1.25) * width));
    for (let number = 0, from = 0; number < this.#size; number++, from += oldWidth) {
      for (let i = 0; i < oldWidth; i++) rows[number * width + i] = old[from + i] as number;
    }
    this.#rows = rows;
    this.#width = width;
    this.#factors = hashFactors(width);
  }
}

/** Returns an odd factor for each index of a world, so that the hash depends on the order of the integers. */
function hashFactors(width: number): Int32Array {
  const result = new Int32Array(width);
  let state = 0x1234567;
  for (let i = 0; i < width; i++) {
    state = (Math.imul(state, 1664525) + 1013904223) | 0;
    result[i] = (state ^ (state >>> 13)) | 1;
  }
  return result;
}
