import { Interner } from '../tables/interner.ts';
import { PairTable } from '../tables/pair-table.ts';
import type { Envelopes } from './envelopes.ts';
import type { Links, Network } from './network.ts';

/** Holds one integer for each channel: the id of its queue. The empty queue has id 0. */
export class OrderedNetwork implements Network {
  readonly removesDelivered = true;
  readonly isOrdered = true;
  readonly length: number;
  readonly found: Int32Array;
  readonly #envelopes: Envelopes;
  readonly #nodeCount: number;
  /** The index of the network in a world. */
  readonly #start: number;
  readonly #queues = new Interner<readonly number[]>();
  /** By queue: the queue without its first envelope. */
  readonly #tails: (number | undefined)[] = [];
  /** By queue and envelope: the queue with the envelope at its end. */
  readonly #longer = new PairTable();
  #links: Links = () => true;

  constructor(envelopes: Envelopes, nodeCount: number, start: number) {
    this.#envelopes = envelopes;
    this.#nodeCount = nodeCount;
    this.#start = start;
    this.length = nodeCount * nodeCount;
    this.found = new Int32Array(this.length);
    this.#queueId([]);
  }

  register(): void {}

  setLinks(links: Links): void {
    this.#links = links;
  }

  findDeliverable(world: Int32Array): number {
    let count = 0;
    for (let channel = 0; channel < this.length; channel++) {
      const queue = world[this.#start + channel] as number;
      if (queue === 0) continue;
      const from = Math.floor(channel / this.#nodeCount);
      if (!this.#links(from, channel % this.#nodeCount)) continue;
      this.found[count++] = this.#queues.get(queue)[0] as number;
    }
    return count;
  }

  /** Only the first message of each channel: the order of losses makes no difference to what arrives. */
  findDroppable(world: Int32Array): number {
    return this.findDeliverable(world);
  }

  /** Every message has to be delivered, since others wait behind it. */
  ignore(): void {}

  remove(world: Int32Array, envelope: number): void {
    const channel = this.#channelOf(envelope);
    const queue = world[channel] as number;
    let tail = this.#tails[queue];
    if (tail === undefined) {
      tail = this.#queueId(this.#queues.get(queue).slice(1));
      this.#tails[queue] = tail;
    }
    world[channel] = tail;
  }

  add(world: Int32Array, envelope: number): Int32Array {
    const channel = this.#channelOf(envelope);
    const queue = world[channel] as number;
    let longer = this.#longer.get(queue, envelope);
    if (longer < 0) {
      longer = this.#queueId([...this.#queues.get(queue), envelope]);
      this.#longer.add(queue, envelope, longer);
    }
    world[channel] = longer;
    return world;
  }

  inFlight(world: Int32Array): readonly number[] {
    return [...world.subarray(this.#start)].flatMap((queue) => this.#queues.get(queue));
  }

  /** The index of the envelope's channel in a world. */
  #channelOf(envelope: number): number {
    const { from, to } = this.#envelopes.get(envelope);
    return this.#start + from * this.#nodeCount + to;
  }

  #queueId(envelopes: readonly number[]): number {
    return this.#queues.id(envelopes.join(), envelopes);
  }
}
