import { xoroshiro128plusFromState } from 'pure-rand/generator/xoroshiro128plus';
import { sha256Binary } from '#host/hash';

/** A stream of 32-bit integers. The same seed gives the same numbers on every machine. */
export interface Stream {
  /** The next number, from 0 to 2^32 - 1. */
  next(): number;
}

/**
 * The random numbers of a run for one purpose, such as a link or one life of a node. Streams are independent, so shrinking one
 * part of a run keeps the others. The hash prevents a node from computing the seed from its own numbers.
 */
export function stream(seed: number, purpose: string, ...ids: readonly number[]): Stream {
  return new HashedStream(`${seed} ${purpose} ${ids.join(' ')}`);
}

class HashedStream implements Stream {
  readonly #name: string;
  /** Created at the first number, because many streams are never used. */
  #generator: { next(): number } | undefined;

  constructor(name: string) {
    this.#name = name;
  }

  next(): number {
    this.#generator ??= generatorOf(this.#name);
    return this.#generator.next() >>> 0;
  }
}

function generatorOf(name: string): { next(): number } {
  // One character for each byte: a Buffer takes longer to create than the hash.
  const digest = sha256Binary(name);
  const byte = (at: number): number => digest.charCodeAt(at);
  const word = (at: number): number =>
    byte(at) | (byte(at + 1) << 8) | (byte(at + 2) << 16) | (byte(at + 3) << 24);
  return xoroshiro128plusFromState([word(0), word(4), word(8), word(12)]);
}
