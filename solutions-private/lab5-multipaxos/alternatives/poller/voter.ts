/** The acceptor with its disk and its messages. */
import type { Env, NodeId } from 'harness/student';
import { Acceptor } from './acceptor.ts';
import {
  type AcceptMessage,
  NO_ROUND,
  type PrepareMessage,
  type PromiseSlot,
  type Round,
  type Slot,
} from './messages.ts';

export class Voter {
  private readonly env: Env;
  private readonly acceptor: Acceptor;
  private highestVote: Slot = 0;

  constructor(env: Env) {
    this.env = env;
    this.acceptor = new Acceptor(env.id);
  }

  get promised(): Round {
    return this.acceptor.rnd;
  }

  recover(trimmed: Slot): void {
    this.acceptor.rnd = Number(this.env.storage.get('promised') ?? NO_ROUND);
    this.acceptor.forget(trimmed);
    this.highestVote = Number(this.env.storage.get('highestVote') ?? 0);
    for (let slot = trimmed + 1; slot <= this.highestVote; slot++) {
      const vote = this.env.storage.get(`vote/${slot}`) as PromiseSlot | undefined;
      if (vote) this.acceptor.votes.set(slot, vote);
    }
  }

  onPrepare(from: NodeId, prepare: PrepareMessage): void {
    const promise = this.acceptor.handlePrepare(prepare);
    if (!promise) {
      this.refuse(from, prepare.crnd);
      return;
    }
    this.env.storage.put('promised', promise.rnd);
    this.env.storage.sync();
    this.env.send(from, { type: 'promise', ...promise });
  }

  onAccept(from: NodeId, accept: AcceptMessage): void {
    const learn = this.acceptor.handleAccept(accept);
    if (!learn) {
      this.refuse(from, accept.rnd);
      return;
    }
    this.highestVote = Math.max(this.highestVote, learn.slot);
    this.env.storage.put('promised', learn.rnd);
    this.env.storage.put('highestVote', this.highestVote);
    this.env.storage.put(`vote/${learn.slot}`, { slot: learn.slot, vrnd: learn.rnd, vval: learn.val });
    this.env.storage.sync();
    this.env.send(from, { type: 'learn', ...learn });
  }

  private refuse(to: NodeId, rnd: Round): void {
    if (rnd < this.promised) this.env.send(to, { type: 'nack', rnd: this.promised });
  }

  trim(upTo: Slot): void {
    for (const slot of this.acceptor.votes.keys()) {
      if (slot <= upTo) this.env.storage.put(`vote/${slot}`, undefined);
    }
    this.acceptor.forget(upTo);
  }
}
