import type { Message, NodeId } from 'harness/author';
import { balance, deposit } from '../../../labs/bank-common/transactions.ts';
import { request, type Transaction, type Value } from '../../../labs/bank-common/types.ts';
import { Raft, type Setting } from '../../../labs/lab6-raft/checks/runs.ts';
import { expectOneBank } from '../../../labs/lab6-raft/checks/support/expectations.ts';

type Filter = (from: NodeId, to: NodeId, message: Message) => boolean;

/** When a held message arrives, in ms: after the moves of a script, and before the first heartbeat is due. */
const LATE = 40;
const FIRST_CLIENT = 100;

/** A run in a few moves. Each move names the nodes that take part, and all other messages are lost. */
export class Script extends Raft {
  private isDelivered: Filter = () => true;
  private isHeld: Filter | undefined;
  /** Set during `pastHarm`. */
  private failures: unknown[] | undefined;

  constructor(setting: Setting = {}) {
    super({ delay: 1, hasDisk: true, ...setting });
    this.run.route('messages can get lost or arrive late, and timers fire early', (from, to, message) => {
      if (!this.isHeld?.(from, to, message)) return this.isDelivered(from, to, message) ? undefined : [];
      this.isHeld = undefined;
      return [LATE - this.run.time];
    });
  }

  /** The candidate times out. If it wins, its first heartbeats are lost. So are refusals, which change nothing here. */
  elect(candidate: NodeId, voters: readonly NodeId[]): void {
    this.isDelivered = (_from, to, message) =>
      message.type === 'vote'
        ? message.voteGranted === true
        : message.type === 'request-vote' && voters.includes(to);
    this.run.fireTimer(candidate, 'election');
    this.settle();
  }

  heartbeat(leader: NodeId, followers: readonly NodeId[]): void {
    this.connect(leader, followers);
    this.run.fireTimer(leader, 'heartbeat');
    this.settle();
  }

  ask(leader: NodeId, followers: readonly NodeId[], val: Value): Value {
    this.connect(leader, followers);
    this.attempt(() => this.send(leader, val));
    this.settle();
    return val;
  }

  /** The first request of a new client. */
  order(leader: NodeId, followers: readonly NodeId[], transaction: Transaction): Value {
    return this.ask(leader, followers, request(FIRST_CLIENT + this.submittedCount++, 1, 'a', transaction));
  }

  deposit(leader: NodeId, followers: readonly NodeId[], amount: number): Value {
    return this.order(leader, followers, deposit(amount));
  }

  /** A new client reads the balance, which must fit all earlier answers. */
  read(leader: NodeId, followers: readonly NodeId[]): void {
    this.order(leader, followers, balance);
    expectOneBank(this);
  }

  reboot(id: NodeId): void {
    this.run.crash(id);
    this.run.restart(id);
  }

  /** The next message of this type to this node stays on its way until `release`. */
  hold(type: string, receiver: NodeId): void {
    this.isHeld = (_from, to, message) => to === receiver && message.type === type;
  }

  release(): void {
    this.run.runFor(LATE - this.run.time);
    this.settle();
  }

  /** A check fails as soon as a leader offers the wrong entry. This plays the move to its end first, so that followers take it. */
  pastHarm(move: () => void): void {
    this.failures = [];
    move();
    const [first] = this.failures;
    this.failures = undefined;
    if (first !== undefined) throw first;
  }

  private attempt(steps: () => void): void {
    try {
      steps();
    } catch (failure) {
      if (this.failures === undefined) throw failure;
      this.failures.push(failure);
    }
  }

  private connect(leader: NodeId, followers: readonly NodeId[]): void {
    this.isDelivered = (_from, to) => to === leader || followers.includes(to);
  }

  /** Runs until only a held message is on its way. */
  private settle(): void {
    for (let before = -1; before < this.run.delivered; this.attempt(() => this.run.runFor(1)))
      before = this.run.delivered;
  }
}
