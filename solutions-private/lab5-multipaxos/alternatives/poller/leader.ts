/** What a replica does while it trusts itself. */
import type { Env, Message, NodeId } from 'harness/student';
import {
  type AcceptMessage,
  ALPHA,
  NO_ROUND,
  type PromiseMessage,
  type Round,
  type Slot,
  type Value,
} from './messages.ts';
import { Proposer } from './proposer.ts';

type Waiting = { readonly val: Value; proposed: boolean };

export class Leader {
  active = false;

  private readonly env: Env;
  private readonly ms: number;
  private readonly replicas: readonly NodeId[];
  private readonly proposer: Proposer;
  private readonly waiting = new Map<number, Waiting>();
  /** Reported slots that the window doesn't reach yet. */
  private held: AcceptMessage[] = [];
  private readonly inFlight = new Map<Slot, AcceptMessage>();
  private prepared = false;
  private highestSeen: Round = NO_ROUND;
  private failures = 0;
  private watching = false;

  constructor(env: Env, ms: number, replicas: readonly NodeId[]) {
    this.env = env;
    this.ms = ms;
    this.replicas = replicas;
    this.proposer = new Proposer(env.id, replicas.length, 0, env.nodes.length);
  }

  recover(executed: Slot): void {
    this.proposer.adu = executed;
    this.sawRound(Number(this.env.storage.get('round') ?? NO_ROUND));
  }

  sawRound(rnd: Round): void {
    this.highestSeen = Math.max(this.highestSeen, rnd);
  }

  start(): void {
    this.active = true;
    this.failures = 0;
    this.newRound();
  }

  stop(successor: NodeId): void {
    this.active = false;
    this.watching = false;
    this.env.cancelTimer('retry');
    for (const { val } of this.waiting.values()) {
      this.env.emit({
        type: 'redirect',
        clientId: val.clientId,
        clientSeq: val.clientSeq,
        leader: successor,
      });
    }
    this.waiting.clear();
    this.dropProposals();
  }

  submit(val: Value): void {
    const known = this.waiting.get(val.clientId);
    if (known && known.val.clientSeq >= val.clientSeq) return;
    this.waiting.set(val.clientId, { val, proposed: false });
    this.pump();
  }

  onPromise(promise: PromiseMessage): void {
    if (!this.active) return;
    const accepts = this.proposer.handlePromise(promise);
    if (!accepts) return;
    this.prepared = true;
    this.held = accepts;
    this.armRetry();
    this.pump();
  }

  /** Nothing was executed for a while. */
  onRetry(): void {
    this.watching = false;
    if (!this.active || !this.busy()) return;
    this.failures++;
    this.newRound();
  }

  /** Returns whether a client waited for this request. */
  finish(val: Value): boolean {
    const known = this.waiting.get(val.clientId);
    if (!known || known.val.clientSeq > val.clientSeq) return false;
    this.waiting.delete(val.clientId);
    return known.val.clientSeq === val.clientSeq;
  }

  advance(executed: Slot): void {
    this.proposer.adu = executed;
    if (!this.active) return;
    for (const [slot, accept] of this.inFlight) {
      if (slot > executed) continue;
      this.inFlight.delete(slot);
      // If the client still waits, another value got its slot.
      const known = this.waiting.get(accept.val.clientId);
      if (known?.val.clientSeq === accept.val.clientSeq) known.proposed = false;
    }
    this.failures = 0;
    if (this.prepared) this.armRetry();
    this.pump();
  }

  private newRound(): void {
    this.dropProposals();
    do {
      this.proposer.increaseCrnd();
    } while (this.proposer.crnd <= this.highestSeen);
    this.env.storage.put('round', this.proposer.crnd);
    this.env.storage.sync();
    this.sendAll({
      type: 'prepare',
      from: this.env.id,
      slot: this.proposer.adu + 1,
      crnd: this.proposer.crnd,
    });
    this.armRetry();
  }

  private dropProposals(): void {
    this.prepared = false;
    this.held = [];
    this.inFlight.clear();
    for (const entry of this.waiting.values()) {
      entry.proposed = false;
    }
  }

  /** Proposes as much as the window allows. */
  private pump(): void {
    if (!this.prepared) return;
    const adu = this.proposer.adu;
    while (this.held.length > 0 && this.held[0]!.slot <= adu + ALPHA) {
      const accept = this.held.shift()!;
      if (accept.slot > adu) this.sendAccept(accept);
    }
    for (const entry of this.waiting.values()) {
      if (entry.proposed) continue;
      const accept = this.proposer.propose(entry.val);
      if (!accept) break;
      entry.proposed = true;
      this.sendAccept(accept);
    }
  }

  private sendAccept(accept: AcceptMessage): void {
    if (!this.watching || this.inFlight.size === 0) this.armRetry();
    this.inFlight.set(accept.slot, accept);
    this.sendAll({ type: 'accept', ...accept });
  }

  private busy(): boolean {
    return !this.prepared || this.inFlight.size > 0 || this.waiting.size > 0;
  }

  private armRetry(): void {
    const base = Math.min(3 * 2 ** this.failures, 9) * this.ms;
    this.watching = true;
    this.env.setTimer('retry', Math.round(base * (1 + this.env.random())));
  }

  private sendAll(message: Message): void {
    for (const node of this.replicas) {
      this.env.send(node, message);
    }
  }
}
