import { doubled } from '../tables/doubled.ts';

/** Integers of a step: the state after it, its flags, the index of its first send, and how many sends there are. */
const STRIDE = 4;
const HAS_EFFECT = 1;
const IS_INTERRUPTED = 2;

/**
 * What steps do to a world, in two typed arrays. A step fits into one cache line: with arrays of objects, searches took a
 * third longer.
 */
export class PackedSteps {
  #records = new Int32Array(STRIDE * 1024);
  #sends = new Int32Array(1024);
  #size = 0;
  #sendCount = 0;

  /** Adds a step and returns its number. `sends` are envelopes. */
  add(next: number, sends: readonly number[], hasEffect: boolean, isInterrupted: boolean): number {
    const index = this.#size * STRIDE;
    if (index === this.#records.length) this.#records = doubled(this.#records);
    while (this.#sendCount + sends.length > this.#sends.length) this.#sends = doubled(this.#sends);
    this.#records[index] = next;
    this.#records[index + 1] = (hasEffect ? HAS_EFFECT : 0) | (isInterrupted ? IS_INTERRUPTED : 0);
    this.#records[index + 2] = this.#sendCount;
    this.#records[index + 3] = sends.length;
    this.#sends.set(sends, this.#sendCount);
    this.#sendCount += sends.length;
    return this.#size++;
  }

  /** The node's state after the step. */
  next(step: number): number {
    return this.#records[step * STRIDE] as number;
  }

  /** Whether the step changes the node, or sends or emits something. */
  hasEffect(step: number): boolean {
    return ((this.#records[step * STRIDE + 1] as number) & HAS_EFFECT) !== 0;
  }

  /** Whether the node crashes between two effects of the step. */
  isInterrupted(step: number): boolean {
    return ((this.#records[step * STRIDE + 1] as number) & IS_INTERRUPTED) !== 0;
  }

  sendCount(step: number): number {
    return this.#records[step * STRIDE + 3] as number;
  }

  /** The envelope of the `i`-th message that the step sends. */
  send(step: number, i: number): number {
    return this.#sends[(this.#records[step * STRIDE + 2] as number) + i] as number;
  }
}
