/**
 * A replica of the bank (Lamport, Paxos Made Simple, section 3). It passes messages to its parts, and executes the decided slots:
 *
 * - `Acceptor` votes, and `Log` keeps votes and decisions;
 * - `Leadership` proposes while this replica leads, and `Clients` has the waiting requests;
 * - `CatchUp` gets missed slots from others;
 * - `StateMachine` executes the log;
 * - `Persistence` stores all of them.
 */
import { type Env, type Message, Node, type NodeId } from 'harness/student';
import { Acceptor } from './acceptor.ts';
import { CatchUp, type CatchUpMessage, type ReceivedState } from './catch-up.ts';
import { Clients } from './clients.ts';
import type { Configuration } from './configurations.ts';
import { Leadership, RETRY } from './leadership.ts';
import { Log } from './log.ts';
import {
  type AcceptMessage,
  ALPHA,
  type Decision,
  type LeaderElection,
  type LeaderObserver,
  type LearnMessage,
  type PaxosMessage,
  type PrepareMessage,
  type Slot,
  type Value,
} from './messages.ts';
import { Persistence } from './persistence.ts';
import { StateMachine } from './state-machine.ts';

export const APPLY = 'apply';
export const STATE = 'state';

const TICK = 'tick';

/** The leader announces decisions to the other replicas. */
type DecidedMessage = Message & { readonly type: 'decided' } & Decision;
type ReplicaMessage = PaxosMessage | CatchUpMessage | DecidedMessage;

export class Replica extends Node implements LeaderObserver {
  private readonly election: LeaderElection;
  private readonly ms: number;
  private readonly persistence: Persistence;
  private readonly state: StateMachine;
  private readonly acceptor: Acceptor;
  private readonly log: Log;
  private readonly clients: Clients;
  private readonly leadership: Leadership;
  private readonly catchUp: CatchUp;
  /** The configuration that the election is restricted to. */
  private electorate: Configuration;
  /** The slot whose state is on the disk. */
  private storedSlot: Slot = 0;

  constructor(env: Env, election: LeaderElection, ms: number, replicas: readonly NodeId[]) {
    super(env);
    this.election = election;
    this.ms = ms;
    this.persistence = new Persistence(env);
    this.state = new StateMachine(env.nodes, replicas);
    this.acceptor = new Acceptor(env.id);
    this.log = new Log(this.acceptor, this.persistence);
    this.clients = new Clients(env);
    this.leadership = new Leadership(env, ms, this.state, this.clients, this.persistence);
    this.catchUp = new CatchUp(env, ms, this.state, this.acceptor, this.log);
    this.electorate = this.state.configuration;
    election.subscribe(this);
  }

  override onStart(): void {
    this.restore();
    this.env.setTimer(TICK, this.ms);
    this.electorate = this.state.configuration;
    this.election.among(this.electorate.replicas);
    this.election.onStart();
    this.onTrust(this.election.leader());
  }

  override onRequest(_client: NodeId, request: Message): void {
    const { clientId, clientSeq, account, transaction } = request as Message & Value;
    const val: Value = { clientId, clientSeq, noop: false, account, transaction };
    if (!this.leadership.leading) {
      this.clients.redirect(val, this.election.leader());
      return;
    }
    this.clients.add(val);
    this.clients.answer(this.state.sessions);
    this.leadership.handleRequest();
  }

  override onMessage(from: NodeId, message: Message): void {
    const received = message as ReplicaMessage;
    switch (received.type) {
      case 'prepare':
        this.handlePrepare(from, received);
        return;
      case 'promise':
        this.leadership.handlePromise(received);
        return;
      case 'accept':
        this.handleAccept(from, received);
        return;
      case 'learn':
        this.handleLearn(received);
        return;
      case 'decided':
        this.handleDecisions(received.slot, [received.val]);
        return;
      case 'positions':
        this.leadership.hearOfRound(received.rnd);
        this.catchUp.handlePositions(from, received);
        return;
      case 'pull':
        this.catchUp.handlePull(from, received);
        return;
      case 'entries': {
        const before = this.state.executed;
        this.handleDecisions(received.first, received.values);
        if (received.more && this.state.executed > before) this.catchUp.pull(from);
        return;
      }
      case 'pull-part':
        this.catchUp.handlePullPart(from, received);
        return;
      case 'state-part': {
        const state = this.catchUp.handleStatePart(from, received);
        if (state !== undefined) this.continueFrom(state);
        return;
      }
      default:
        this.election.onMessage(from, message);
    }
  }

  override onTimer(name: string): void {
    if (name === TICK) this.tick();
    else if (name === RETRY) this.leadership.retry();
    else this.election.onTimer(name);
  }

  onTrust(leader: NodeId): void {
    if (leader === this.env.id) {
      this.leadership.start();
      return;
    }
    this.leadership.stop();
    this.clients.redirectAll(leader);
  }

  private restore(): void {
    const promised = this.persistence.loadPromised();
    this.acceptor.rnd = promised;
    this.leadership.hearOfRound(Math.max(promised, this.persistence.loadPrepared()));
    this.log.restore();
    const stored = this.persistence.loadState();
    if (stored !== undefined) {
      this.state.become(stored.slot, stored.items);
      this.storedSlot = stored.slot;
      this.catchUp.stored(stored.slot);
    }
    for (let val = this.nextDecision(); val !== undefined; val = this.nextDecision()) this.state.execute(val);
    if (this.state.executed > 0) this.emitState();
  }

  private tick(): void {
    this.env.setTimer(TICK, this.ms);
    this.storeState();
    this.catchUp.gossip();
  }

  /** Only slots on the disk may be reported as executed, because others then forget them. */
  private storeState(): void {
    const { executed } = this.state;
    if (executed > this.storedSlot) {
      this.persistence.saveState(executed, this.state.items());
      this.storedSlot = executed;
      this.catchUp.stored(executed);
    }
    this.log.forget(this.catchUp.executedByAll);
    this.state.configurations.forgetBefore(this.log.forgotten + 1);
    this.persistence.sync();
  }

  private handlePrepare(from: NodeId, prepare: PrepareMessage): void {
    if (!this.votesFor(prepare.slot)) return;
    const promise = this.acceptor.handlePrepare(prepare);
    if (promise === undefined) return;
    this.storePromised();
    this.env.send(from, { type: 'promise', ...promise });
  }

  private handleAccept(from: NodeId, accept: AcceptMessage): void {
    if (!this.votesFor(accept.slot)) return;
    const learn = this.acceptor.handleAccept(accept);
    if (learn === undefined) return;
    this.log.save(accept.slot);
    this.storePromised();
    this.env.send(from, { type: 'learn', ...learn });
  }

  /** Stores the acceptor's round, and syncs. */
  private storePromised(): void {
    this.leadership.hearOfRound(this.acceptor.rnd);
    this.persistence.savePromised(this.acceptor.rnd);
    this.persistence.sync();
  }

  /** Whether this node is a replica of the slot. If the slot is too far ahead to know, it trusts the sender. */
  private votesFor(slot: Slot): boolean {
    const { executed, configurations } = this.state;
    if (slot > executed + ALPHA) return true;
    return configurations.at(slot).replicas.includes(this.env.id) && !this.catchUp.retired;
  }

  private handleLearn(learn: LearnMessage): void {
    const decision = this.leadership.handleLearn(learn);
    if (decision === undefined) return;
    for (const replica of this.state.configuration.replicas) {
      if (replica !== this.env.id) this.env.send(replica, { type: 'decided', ...decision });
    }
    this.handleDecisions(decision.slot, [decision.val]);
  }

  private handleDecisions(first: Slot, values: readonly Value[]): void {
    for (const [index, val] of values.entries()) this.log.decide(first + index, val);
    this.executeDecided();
  }

  /** Executes decided slots up to the first gap. */
  private executeDecided(): void {
    const before = this.state.executed;
    for (let val = this.nextDecision(); val !== undefined; val = this.nextDecision()) {
      const result = this.state.execute(val);
      this.env.emit({ type: APPLY, slot: this.state.executed, val, result });
    }
    if (this.state.executed > before) this.followLog();
  }

  private nextDecision(): Value | undefined {
    return this.log.decision(this.state.executed + 1);
  }

  private continueFrom({ slot, forgotten, items }: ReceivedState): void {
    this.state.become(slot, items);
    this.log.startAfter(slot);
    this.log.forget(forgotten);
    this.storeState();
    this.emitState();
    this.followLog();
    this.executeDecided();
  }

  private emitState(): void {
    this.env.emit({ type: STATE, slot: this.state.executed, accounts: [...this.state.bank.accounts] });
  }

  /** Answers clients, proposes more, and follows a new configuration. */
  private followLog(): void {
    this.clients.answer(this.state.sessions);
    const { configuration } = this.state;
    if (configuration.from === this.electorate.from) {
      this.leadership.advance();
      return;
    }
    this.electorate = configuration;
    // The new replicas have promised nothing yet.
    this.leadership.stop();
    this.election.among(configuration.replicas);
    this.onTrust(this.election.leader());
  }
}
