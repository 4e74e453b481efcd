import type { Effect, Message, ObservedStep } from 'harness/author';
import { MAX_SLOT, type Place, placeIn, roundOf } from './messages.ts';

/** Where a node sent an answer, and in which of its lives. A crash ends a life. */
export interface Origin {
  readonly life: number;
  readonly step?: ObservedStep | undefined;
}

/**
 * The rounds and the storage of one acceptor, seen from outside. It may answer in a later step, so a message counts from its
 * arrival: if the acceptor could grant it then, the answer is right whenever it leaves.
 */
export class AcceptorHistory {
  /** The highest round of a promise or a learn that has left the node. */
  answered: { readonly rnd: number } & Origin = { rnd: -1, life: 0 };
  private readonly timely = new Set<Place>();
  /** For each prepare and accept: how many puts the node had made when it first arrived. */
  private readonly putsAtArrival = new Map<Place, number>();
  private putCount = 0;
  /** The number of the last put that is synced, and of the last one that no crash has dropped. */
  private lastSyncedPut = 0;
  private lastPut = 0;

  /** Adds a prepare or an accept. */
  receive(message: Message): void {
    const key = answerOf(message);
    const rnd = roundOf(message);
    if (!this.putsAtArrival.has(key)) this.putsAtArrival.set(key, this.putCount);
    if (message.type === 'prepare' ? rnd > this.answered.rnd : rnd >= this.answered.rnd) this.timely.add(key);
  }

  /** Adds a promise or a learn. */
  answer(message: Message, origin: Origin): void {
    const rnd = roundOf(message);
    if (rnd > this.answered.rnd) this.answered = { rnd, ...origin };
    if (message.type === 'promise') this.timely.delete(answerOf(message));
  }

  /** Adds an effect, if it is a put or a sync. */
  store({ type }: Effect): void {
    if (type === 'put') this.lastPut = ++this.putCount;
    if (type === 'sync') this.lastSyncedPut = this.lastPut;
  }

  crash(): void {
    this.lastPut = this.lastSyncedPut;
  }

  /** Forgets the arrival of each message that no synced put has followed. */
  forgetUnstored(): void {
    for (const [key, puts] of this.putsAtArrival)
      if (puts >= this.lastSyncedPut) this.putsAtArrival.delete(key);
  }

  /** Whether the prepare or accept for this answer has arrived. */
  wasAskedFor(answer: Message): boolean {
    return this.putsAtArrival.has(answerOf(answer));
  }

  /** Whether it arrived before the node had answered a higher round. A prepare allows only one promise. */
  isTimely(answer: Message): boolean {
    return this.timely.has(answerOf(answer));
  }

  /**
   * How far an answer is stored after `effects` of the current step. The format of the storage is up to the node, so any put after
   * the prepare or accept counts.
   */
  storageOf(answer: Message, effects: readonly Effect[]): 'none' | 'put' | 'synced' {
    const atArrival = this.putsAtArrival.get(answerOf(answer)) ?? this.putCount;
    if (this.lastSyncedPut > atArrival) return 'synced';
    const put = this.lastPut > atArrival ? 0 : effects.findIndex(({ type }) => type === 'put');
    if (put < 0) return 'none';
    return effects.slice(put).some(({ type }) => type === 'sync') ? 'synced' : 'put';
  }
}

/** The same key for a prepare and its promise, and for an accept and its learn. Phase 1 gets a slot that no accept has. */
function answerOf(message: Message): Place {
  const isPhaseOne = message.type === 'prepare' || message.type === 'promise';
  return placeIn(isPhaseOne ? MAX_SLOT : (message.slot ?? 0), roundOf(message));
}
