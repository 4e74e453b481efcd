import type { Message, ObservedStep } from 'harness/author';
import { NO_ROUND, NO_VALUE } from './interface.ts';
import { keyOf, roundOf } from './messages.ts';

export interface Vote {
  readonly rnd: number;
  readonly val: string;
}

/** Where a node sent an answer, and in which of its lives. A crash ends a life. */
export interface Origin {
  readonly life: number;
  readonly step?: ObservedStep;
}

/**
 * One acceptor, seen from outside. It may answer in a later step, so a message counts from its arrival: if the acceptor could grant
 * it then, the answer is right whenever it leaves.
 */
export class AcceptorHistory {
  /** The highest round of a promise or a learn that has left the node. */
  answered: { readonly rnd: number } & Origin = { rnd: NO_ROUND, life: 0 };
  /** The votes that it has announced in a learn or a promise. */
  readonly announced: (Vote & Origin)[] = [];
  /** The votes that it may have cast, announced or not. */
  possible: Vote[] = [];
  /** The rounds that it may have promised, without having said so. */
  readonly pending = new Set<number>();
  /** The highest round of a prepare or an accept that it has received or created. */
  highestKnown = NO_ROUND;
  /** For each prepare and accept: how many puts the node had made when it first arrived. */
  readonly putsAtArrival = new Map<string, number>();

  /** Adds a prepare or an accept. */
  receive(message: Message, putCount: number): void {
    const rnd = roundOf(message);
    this.highestKnown = Math.max(this.highestKnown, rnd);
    if (!this.putsAtArrival.has(keyOf(message))) this.putsAtArrival.set(keyOf(message), putCount);
    if (message.type === 'prepare' && rnd > this.answered.rnd) this.pending.add(rnd);
    if (message.type === 'accept' && rnd >= this.answered.rnd && !includes(this.possible, voteIn(message)))
      this.possible.push(voteIn(message));
  }

  /** Adds a promise or a learn. */
  answer(message: Message, origin: Origin): void {
    const rnd = roundOf(message);
    const vote = voteIn(message);
    if (rnd > this.answered.rnd) this.answered = { rnd, ...origin };
    if (message.type === 'promise') {
      this.pending.delete(rnd);
      // The promise says that there is no vote between the two rounds.
      this.possible = this.possible.filter((one) => one.rnd <= vote.rnd || one.rnd >= rnd);
    }
    if (vote.rnd > NO_ROUND && !includes(this.announced, vote)) this.announced.push({ ...vote, ...origin });
  }

  /** The highest announced vote below a round. */
  lastVoteBelow(rnd: number): Vote & Origin {
    const nothing: Vote & Origin = { ...this.answered, rnd: NO_ROUND, val: NO_VALUE };
    return this.announced.reduce((last, one) => (one.rnd < rnd && one.rnd >= last.rnd ? one : last), nothing);
  }
}

/** The vote that a promise reports, that an accept asks for, or that a learn announces. */
export function voteIn({ type, rnd, val, vrnd, vval }: Message): Vote {
  return type === 'promise'
    ? { rnd: Number(vrnd), val: String(vval) }
    : { rnd: Number(rnd), val: String(val) };
}

export function includes(votes: readonly Vote[], { rnd, val }: Vote): boolean {
  return votes.some((one) => one.rnd === rnd && one.val === val);
}
