import { doubled } from '../tables/doubled.ts';
import type { Envelopes } from './envelopes.ts';
import type { Links, Network } from './network.ts';

const NO_BIT = -1;

/**
 * A set of bits, one for each message in flight. Without duplication there can be several copies of an envelope: then the
 * second copy has another bit, and so on, and the bits are set in this order. Counts would take eight times the space.
 */
export class UnorderedNetwork implements Network {
  readonly removesDelivered: boolean;
  readonly isOrdered = false;
  readonly #envelopes: Envelopes;
  readonly #nodeCount: number;
  /** The index of the network in a world. */
  readonly #start: number;
  #links: Links = () => true;
  /** By bit: its envelope. */
  readonly #envelopeOf: number[] = [];
  /** By bit: the bit of the next copy. */
  readonly #nextCopy: number[] = [];
  /** By envelope: the bit of its first copy. */
  readonly #firstCopy: number[] = [];
  /** Integers of a bit mask; a power of two. */
  #stride = 4;
  /** The first copies of all envelopes whose link delivers. */
  #deliverable = new Int32Array(4);
  /** By state of a node: the mask of envelopes to ignore. */
  #ignored = new Int32Array(4 * 1024);
  found = new Int32Array(64);

  constructor(envelopes: Envelopes, nodeCount: number, start: number, duplicates: boolean) {
    this.#envelopes = envelopes;
    this.#start = start;
    this.removesDelivered = !duplicates;
    this.#nodeCount = nodeCount;
  }

  get length(): number {
    return (this.#envelopeOf.length + 31) >>> 5;
  }

  register(envelope: number): void {
    const bit = this.#newBit(envelope);
    this.#firstCopy[envelope] = bit;
    const { from, to } = this.#envelopes.get(envelope);
    if (this.#links(from, to)) setBit(this.#deliverable, 0, bit);
  }

  setLinks(links: Links): void {
    this.#links = links;
    this.#deliverable.fill(0);
    this.#firstCopy.forEach((bit, envelope) => {
      const { from, to } = this.#envelopes.get(envelope);
      if (links(from, to)) setBit(this.#deliverable, 0, bit);
    });
  }

  findDeliverable(world: Int32Array): number {
    const start = this.#start;
    const length = world.length - start;
    const nodeCount = this.#nodeCount;
    const stride = this.#stride;
    for (let node = 0; node < nodeCount; node++) this.#reserve(world[node] as number);
    const deliverable = this.#deliverable;
    const ignored = this.#ignored;
    let count = 0;
    for (let word = 0; word < length; word++) {
      let bits = (world[start + word] as number) & (deliverable[word] as number);
      // The mask of a state contains only envelopes to its own node.
      for (let node = 0; bits !== 0 && node < nodeCount; node++) {
        bits &= ~(ignored[(world[node] as number) * stride + word] as number);
      }
      while (bits !== 0) {
        const bit = 31 - Math.clz32(bits & -bits);
        if (count === this.found.length) this.found = doubled(this.found);
        this.found[count++] = this.#envelopeOf[(word << 5) + bit] as number;
        bits &= bits - 1;
      }
    }
    return count;
  }

  findDroppable(world: Int32Array): number {
    let count = 0;
    const start = this.#start * 32;
    for (let envelope = 0; envelope < this.#firstCopy.length; envelope++) {
      const bit = this.#firstCopy[envelope] as number;
      if (!hasBit(world, start + bit)) continue;
      if (count === this.found.length) this.found = doubled(this.found);
      this.found[count++] = envelope;
    }
    return count;
  }

  ignore(state: number, envelope: number): void {
    this.#reserve(state);
    setBit(this.#ignored, state * this.#stride, this.#firstCopy[envelope] as number);
  }

  remove(world: Int32Array, envelope: number): void {
    const start = this.#start * 32;
    let bit = this.#firstCopy[envelope] as number;
    for (;;) {
      const next = this.#nextCopy[bit] as number;
      if (next === NO_BIT || !hasBit(world, start + next)) break;
      bit = next;
    }
    const at = start + bit;
    world[at >>> 5] = (world[at >>> 5] as number) & ~(1 << (at & 31));
  }

  add(world: Int32Array, envelope: number): Int32Array {
    const start = this.#start * 32;
    let bit = this.#firstCopy[envelope] as number;
    if (this.removesDelivered) {
      while (hasBit(world, start + bit)) {
        if (this.#nextCopy[bit] === NO_BIT) this.#nextCopy[bit] = this.#newBit(envelope);
        bit = this.#nextCopy[bit] as number;
      }
    }
    const at = start + bit;
    let target = world;
    if (at >>> 5 >= world.length) {
      target = new Int32Array(this.#start + this.length);
      target.set(world);
    }
    target[at >>> 5] = (target[at >>> 5] as number) | (1 << (at & 31));
    return target;
  }

  inFlight(world: Int32Array): readonly number[] {
    const start = this.#start * 32;
    return this.#envelopeOf.filter((_, bit) => hasBit(world, start + bit));
  }

  /** Makes room for the mask of `state`, because reads beyond the end of a typed array are slow. */
  #reserve(state: number): void {
    while ((state + 1) * this.#stride > this.#ignored.length) this.#ignored = doubled(this.#ignored);
  }

  #newBit(envelope: number): number {
    const bit = this.#envelopeOf.length;
    if (bit >>> 5 >= this.#stride) this.#widen();
    this.#envelopeOf.push(envelope);
    this.#nextCopy.push(NO_BIT);
    return bit;
  }

  #widen(): void {
    const stride = this.#stride * 2;
    this.#deliverable = widened(this.#deliverable, this.#stride, stride);
    this.#ignored = widened(this.#ignored, this.#stride, stride);
    this.#stride = stride;
  }
}

function hasBit(words: Int32Array, bit: number): boolean {
  return (((words[bit >>> 5] ?? 0) >>> (bit & 31)) & 1) === 1;
}

function setBit(masks: Int32Array, start: number, bit: number): void {
  const index = start + (bit >>> 5);
  masks[index] = (masks[index] as number) | (1 << (bit & 31));
}

/** Copies masks of `stride` integers to masks of `newStride` integers. */
function widened(masks: Int32Array, stride: number, newStride: number): Int32Array<ArrayBuffer> {
  const count = masks.length / stride;
  const copy = new Int32Array(count * newStride);
  for (let i = 0; i < count; i++) copy.set(masks.subarray(i * stride, (i + 1) * stride), i * newStride);
  return copy;
}
