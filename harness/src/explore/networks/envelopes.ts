import type { Message, NodeId } from '../../node/node.ts';
import { Interner, keyOf } from '../tables/interner.ts';

/** A message with its sender and receiver. */
export interface Envelope {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
}

export function keyOfEnvelope(from: NodeId, to: NodeId, message: Message): string {
  return `${from}>${to} ${keyOf(message)}`;
}

/** All distinct envelopes, by id. */
export class Envelopes {
  readonly #envelopes = new Interner<Envelope>();
  /** The receiver of each envelope, because deliveries look it up all the time. */
  readonly to: NodeId[] = [];

  get size(): number {
    return this.#envelopes.size;
  }

  id(from: NodeId, to: NodeId, message: Message): number {
    const id = this.#envelopes.id(keyOfEnvelope(from, to, message), { from, to, message });
    if (id === this.to.length) this.to.push(to);
    return id;
  }

  get(id: number): Envelope {
    return this.#envelopes.get(id);
  }
}
