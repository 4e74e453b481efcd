import type { Message } from 'harness/author';
import { AcceptorHistory, type Origin } from '../../../paxos-common/acceptor-history.ts';
import { NO_ROUND, NO_VALUE } from '../interface.ts';
import { roundOf } from '../support/messages.ts';

export interface Vote {
  readonly rnd: number;
  readonly val: string;
}

/** An acceptor with its votes for the one value of this lab. */
export class SingleSlotAcceptor extends AcceptorHistory {
  /** The votes that it has announced in a learn or a promise. */
  readonly announced: (Vote & Origin)[] = [];
  /** The votes that it may have cast, announced or not. */
  possible: Vote[] = [];
  /** The highest round of a prepare or an accept that it has received or created. */
  highestKnown = NO_ROUND;

  override receive(message: Message): void {
    super.receive(message);
    const rnd = roundOf(message);
    this.highestKnown = Math.max(this.highestKnown, rnd);
    if (message.type === 'accept' && rnd >= this.answered.rnd && !includes(this.possible, voteIn(message)))
      this.possible.push(voteIn(message));
  }

  override answer(message: Message, origin: Origin): void {
    super.answer(message, origin);
    const rnd = roundOf(message);
    const vote = voteIn(message);
    if (message.type === 'promise') {
      // The promise says that there is no vote between the two rounds.
      this.possible = this.possible.filter((one) => one.rnd <= vote.rnd || one.rnd >= rnd);
    }
    if (vote.rnd > NO_ROUND && !includes(this.announced, vote))
      this.announced.push({ rnd: vote.rnd, val: vote.val, ...origin });
  }

  /** The highest announced vote below a round. */
  lastVoteBelow(rnd: number): Vote & Origin {
    const { life, step } = this.answered;
    const nothing: Vote & Origin = { rnd: NO_ROUND, val: NO_VALUE, life, step };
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
