/**
 * The tasks of a leader: phase 1 once, then accepts for the reported slots, then the requests of clients. Without progress, it
 * starts a higher round.
 */
import type { Env } from 'harness/student';
import type { Clients } from './clients.ts';
import { Learner } from './learner.ts';
import {
  type AcceptMessage,
  ALPHA,
  type Decision,
  type LearnMessage,
  NO_ROUND,
  noOp,
  type PromiseMessage,
  type Round,
} from './messages.ts';
import type { Persistence } from './persistence.ts';
import { Proposer } from './proposer.ts';
import type { StateMachine } from './state-machine.ts';

export const RETRY = 'retry';
/** The longest wait before a new round, in multiples of `ms`. With the random part it stays below 20. */
const MAX_WAIT = 16;
const RANDOM_PART = 0.2;

/** A round, from its prepare on. It spans the slots of one configuration. */
type Term = {
  readonly proposer: Proposer;
  readonly learner: Learner;
  /** Accepts of reported slots that are still beyond the window. */
  bound: AcceptMessage[];
};

export class Leadership {
  private readonly env: Env;
  private readonly ms: number;
  private readonly state: StateMachine;
  private readonly clients: Clients;
  private readonly persistence: Persistence;
  private term: Term | undefined;
  /** The highest round that it has heard of. */
  private highest: Round = NO_ROUND;
  private wait: number;

  constructor(env: Env, ms: number, state: StateMachine, clients: Clients, persistence: Persistence) {
    this.env = env;
    this.ms = ms;
    this.wait = ms;
    this.state = state;
    this.clients = clients;
    this.persistence = persistence;
  }

  get leading(): boolean {
    return this.term !== undefined;
  }

  start(): void {
    if (this.leading) return;
    this.wait = this.ms;
    this.startRound();
  }

  stop(): void {
    this.term = undefined;
    this.env.cancelTimer(RETRY);
  }

  hearOfRound(round: Round): void {
    this.highest = Math.max(this.highest, round);
  }

  handlePromise(promise: PromiseMessage): void {
    const accepts = this.term?.proposer.handlePromise(promise);
    if (this.term === undefined || accepts === undefined) return;
    this.term.bound = accepts;
    this.clients.startRound(accepts.map(({ val }) => val));
    this.propose();
    this.setRetryTimer();
  }

  handleLearn(learn: LearnMessage): Decision | undefined {
    return this.term?.learner.handleLearn(learn);
  }

  /** A client has a new request. */
  handleRequest(): void {
    if (this.propose()) this.setRetryTimer();
  }

  /** More slots have been executed. */
  advance(): void {
    if (this.term === undefined) return;
    const { executed } = this.state;
    this.term.proposer.adu = executed;
    this.term.learner.forget(executed);
    this.wait = this.ms;
    this.propose();
    this.setRetryTimer();
  }

  /** Nothing has moved since the timer was set. */
  retry(): void {
    if (!this.leading) return;
    this.wait = Math.min(2 * this.wait, MAX_WAIT * this.ms);
    this.startRound();
  }

  private startRound(): void {
    const { id, nodes } = this.env;
    const { executed, configuration } = this.state;
    const nodeCount = configuration.replicas.length;
    const proposer = new Proposer(id, nodeCount, executed, nodes.length);
    proposer.crnd = id + Math.floor((this.highest - id) / nodes.length) * nodes.length;
    proposer.increaseCrnd();
    this.term = { proposer, learner: new Learner(id, nodeCount), bound: [] };
    this.term.learner.forget(executed);
    this.hearOfRound(proposer.crnd);

    this.persistence.savePrepared(proposer.crnd);
    this.persistence.sync();
    const prepare = { type: 'prepare', from: id, slot: executed + 1, crnd: proposer.crnd };
    for (const replica of configuration.replicas) this.env.send(replica, prepare);
    this.setRetryTimer();
  }

  /** Sends accepts until the window is full. Returns whether there were any. */
  private propose(): boolean {
    let proposed = false;
    for (let accept = this.nextAccept(); accept !== undefined; accept = this.nextAccept()) {
      for (const replica of this.state.configuration.replicas)
        this.env.send(replica, { type: 'accept', ...accept });
      proposed = true;
    }
    return proposed;
  }

  private nextAccept(): AcceptMessage | undefined {
    const { term } = this;
    if (term === undefined) return undefined;
    const { executed } = this.state;
    const next = this.state.configurations.after(executed + 1);
    const end = Math.min(executed + ALPHA, next === undefined ? Infinity : next.from - 1);

    while (term.bound[0] !== undefined && term.bound[0].slot <= executed) term.bound.shift();
    if (term.bound[0] !== undefined) return term.bound[0].slot <= end ? term.bound.shift() : undefined;
    if (term.proposer.nextSlot === undefined || term.proposer.nextSlot > end) return undefined;
    // The next configuration can start only when all slots before it are decided.
    const val = this.clients.next() ?? (next === undefined ? undefined : noOp());
    return val && term.proposer.propose(val);
  }

  private setRetryTimer(): void {
    // A client may wait though no slot is in flight: another leader got the slot of its request.
    if (this.term?.proposer.busy || this.clients.anyWaiting)
      this.env.setTimer(RETRY, this.wait * (1 + RANDOM_PART * this.env.random()));
    else this.env.cancelTimer(RETRY);
  }
}
