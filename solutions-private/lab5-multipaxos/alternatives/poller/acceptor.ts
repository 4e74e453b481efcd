/** The acceptor: the memory of Paxos. One promised round holds for all slots. */
import type { NodeId } from 'harness/student';
import {
  type AcceptMessage,
  type LearnMessage,
  NO_ROUND,
  type PrepareMessage,
  type PromiseMessage,
  type PromiseSlot,
  type Round,
  type Slot,
} from './messages.ts';

export class Acceptor {
  /** The highest round that it promised or accepted, in any slot. */
  rnd: Round = NO_ROUND;
  /** Its last vote in each slot. */
  readonly votes = new Map<Slot, PromiseSlot>();
  /** All slots up to this one are forgotten. */
  forgotten: Slot = 0;

  private readonly id: NodeId;

  constructor(id: NodeId) {
    this.id = id;
  }

  handlePrepare(prepare: PrepareMessage): PromiseMessage | undefined {
    if (prepare.crnd <= this.rnd) return undefined;
    if (prepare.slot <= this.forgotten) return undefined;
    this.rnd = prepare.crnd;
    const slots = [...this.votes.values()].filter((vote) => vote.slot >= prepare.slot);
    slots.sort((a, b) => a.slot - b.slot);
    return { to: prepare.from, from: this.id, rnd: this.rnd, slots };
  }

  handleAccept(accept: AcceptMessage): LearnMessage | undefined {
    if (accept.rnd < this.rnd) return undefined;
    if (accept.slot <= this.forgotten) return undefined;
    this.rnd = accept.rnd;
    this.votes.set(accept.slot, { slot: accept.slot, vrnd: accept.rnd, vval: accept.val });
    return { from: this.id, slot: accept.slot, rnd: accept.rnd, val: accept.val };
  }

  forget(slot: Slot): void {
    this.forgotten = Math.max(this.forgotten, slot);
    for (const voted of this.votes.keys()) {
      if (voted <= slot) this.votes.delete(voted);
    }
  }
}
