/** A replica of the bank. It receives all events, and connects the classes that handle them. */
import { type Env, type Message, Node, type NodeId } from 'harness/student';
import { Leader } from './leader.ts';
import { Learner } from './learner.ts';
import { Ledger } from './ledger.ts';
import type {
  Decision,
  LeaderElection,
  LeaderObserver,
  LearnMessage,
  PaxosMessage,
  PrepareMessage,
  Slot,
  Transaction,
  Value,
} from './messages.ts';
import { Voter } from './voter.ts';
import type { OwnMessage } from './wire.ts';

/** A proposer that lags more than this gets decisions instead of a promise. */
const MAX_LAG = 50;
const MAX_TRIM = 2000;

export class Replica extends Node implements LeaderObserver {
  private readonly election: LeaderElection;
  private readonly ms: number;
  private readonly replicas: readonly NodeId[];
  private readonly others: readonly NodeId[];
  private readonly ledger: Ledger;
  private readonly voter: Voter;
  private readonly learner: Learner;
  private readonly leader: Leader;
  /** How far the other replicas have executed and synced. */
  private readonly progress = new Map<NodeId, Slot>();

  constructor(env: Env, election: LeaderElection, ms: number, replicas: readonly NodeId[]) {
    super(env);
    this.election = election;
    this.ms = ms;
    this.replicas = replicas;
    this.others = replicas.filter((node) => node !== env.id);
    this.ledger = new Ledger(env);
    this.voter = new Voter(env);
    this.learner = new Learner(env.id, replicas.length);
    this.leader = new Leader(env, ms, replicas);
  }

  override onStart(): void {
    this.ledger.recover();
    this.voter.recover(this.ledger.trimmed);
    this.learner.forget(this.ledger.executed);
    this.leader.recover(this.ledger.executed);
    this.election.subscribe(this);
    this.election.among(this.replicas);
    this.election.onStart();
    this.onTrust(this.election.leader());
    this.env.setTimer('poll', this.ms);
  }

  override onRequest(_client: NodeId, request: Message): void {
    const val: Value = {
      clientId: request.clientId as number,
      clientSeq: request.clientSeq as number,
      noop: false,
      account: request.account as string,
      transaction: request.transaction as Transaction,
    };
    if (!this.leader.active) {
      this.env.emit({
        type: 'redirect',
        clientId: val.clientId,
        clientSeq: val.clientSeq,
        leader: this.election.leader(),
      });
      return;
    }
    const last = this.ledger.sessions.get(val.clientId);
    if (last && val.clientSeq <= last.seq) {
      this.reply(val);
      return;
    }
    this.leader.submit(val);
  }

  override onMessage(from: NodeId, message: PaxosMessage | OwnMessage): void {
    switch (message.type) {
      case 'prepare':
        this.onPrepare(from, message);
        break;
      case 'promise':
        this.leader.onPromise(message);
        break;
      case 'accept':
        this.voter.onAccept(from, message);
        break;
      case 'learn':
        this.onLearn(message);
        break;
      case 'nack':
        this.leader.sawRound(message.rnd);
        break;
      case 'commit':
        this.decide([message.decision]);
        break;
      case 'poll':
        this.trim(message.stable);
        this.sendBacklog(from, message.executed);
        this.env.send(from, { type: 'status', executed: this.ledger.executed });
        break;
      case 'status':
        this.progress.set(from, Math.max(message.executed, this.progress.get(from) ?? 0));
        this.sendBacklog(from, message.executed);
        break;
      case 'backlog':
        this.decide(message.decisions);
        break;
      default:
        this.election.onMessage(from, message);
    }
  }

  override onTimer(name: string): void {
    if (name === 'poll') {
      if (this.leader.active) this.poll();
      this.env.setTimer('poll', this.ms);
    } else if (name === 'retry') {
      this.leader.sawRound(this.voter.promised);
      this.leader.onRetry();
    } else {
      this.election.onTimer(name);
    }
  }

  onTrust(leader: NodeId): void {
    if (leader !== this.env.id) {
      if (this.leader.active) this.leader.stop(leader);
      return;
    }
    if (this.leader.active) return;
    this.leader.sawRound(this.voter.promised);
    this.leader.start();
  }

  private onPrepare(from: NodeId, prepare: PrepareMessage): void {
    if (this.ledger.executed - prepare.slot > MAX_LAG) {
      this.sendBacklog(from, prepare.slot - 1);
      return;
    }
    this.voter.onPrepare(from, prepare);
  }

  private onLearn(learn: LearnMessage): void {
    const decision = this.learner.handleLearn(learn);
    if (!decision) return;
    this.decide([decision]);
    for (const node of this.others) {
      this.env.send(node, { type: 'commit', decision });
    }
  }

  private decide(decisions: readonly Decision[]): void {
    const done = decisions.flatMap((decision) => this.ledger.add(decision));
    if (done.length === 0) return;
    for (const val of done) {
      if (this.leader.finish(val)) this.reply(val);
    }
    this.learner.forget(this.ledger.executed);
    this.leader.advance(this.ledger.executed);
  }

  private reply(val: Value): void {
    const last = this.ledger.sessions.get(val.clientId);
    if (last?.seq !== val.clientSeq) return;
    this.env.emit({ type: 'reply', clientId: val.clientId, clientSeq: val.clientSeq, result: last.result });
  }

  private poll(): void {
    const reported = this.others.map((node) => this.progress.get(node) ?? 0);
    this.trim(Math.min(this.ledger.executed, ...reported));
    for (const node of this.others) {
      this.env.send(node, { type: 'poll', executed: this.ledger.executed, stable: this.ledger.trimmed });
    }
  }

  private sendBacklog(to: NodeId, executed: Slot): void {
    const decisions = this.ledger.after(executed);
    if (decisions.length > 0) this.env.send(to, { type: 'backlog', decisions });
  }

  private trim(stable: Slot): void {
    const upTo = Math.min(stable, this.ledger.trimmed + MAX_TRIM);
    if (upTo <= this.ledger.trimmed) return;
    this.voter.trim(upTo);
    this.ledger.trim(upTo);
    this.env.storage.sync();
  }
}
