/** A Raft server that replicates the bank. It follows Figure 2 of the paper. */
import { type Env, Node, type NodeId } from 'harness/student';
import { Machine, type MachineState } from './machine.ts';
import type {
  AppendEntries,
  AppendReply,
  Bank,
  Index,
  InstallSnapshot,
  RaftMessage,
  Request,
  RequestVote,
  Term,
  Vote,
} from './messages.ts';
import { RaftLog } from './raft-log.ts';

const NOBODY = -1;

export class Replica extends Node {
  private readonly ms: number;
  private readonly snapshotEvery: number;
  private readonly log: RaftLog;
  private readonly machine: Machine;

  private role: 'follower' | 'candidate' | 'leader' = 'follower';
  private term: Term = 0;
  private votedFor: NodeId = NOBODY;
  private leaderId: NodeId = NOBODY;
  private commitIndex: Index = 0;
  private lastApplied: Index = 0;
  private votes = new Set<NodeId>();
  private nextIndex = new Map<NodeId, Index>();
  private matchIndex = new Map<NodeId, Index>();

  /** `ms` is the time between heartbeats. A snapshot is due after `snapshotEvery` applied entries. */
  constructor(env: Env, bank: Bank, ms: number, snapshotEvery: number) {
    super(env);
    this.ms = ms;
    this.snapshotEvery = snapshotEvery;
    this.log = new RaftLog(env);
    this.machine = new Machine(bank);
  }

  override onStart(): void {
    this.term = (this.env.storage.get('term') as Term | undefined) ?? 0;
    this.votedFor = (this.env.storage.get('votedFor') as NodeId | undefined) ?? NOBODY;
    this.log.load();
    if (this.log.snapshot.index > 0) {
      this.restoreSnapshot();
    }
    this.resetElectionTimer();
  }

  override onTimer(name: string): void {
    if (name === 'election' && this.role !== 'leader') {
      this.startElection();
    } else if (name === 'heartbeat' && this.role === 'leader') {
      this.heartbeat();
    }
  }

  override onMessage(from: NodeId, message: RaftMessage): void {
    if (message.term > this.term) {
      this.stepDown(message.term);
    }
    switch (message.type) {
      case 'request-vote':
        this.onRequestVote(from, message);
        break;
      case 'vote':
        this.onVote(from, message);
        break;
      case 'append-entries':
        this.onAppendEntries(from, message);
        break;
      case 'install-snapshot':
        this.onInstallSnapshot(from, message);
        break;
      case 'append-reply':
        this.onAppendReply(from, message);
        break;
    }
  }

  override onRequest(_client: NodeId, request: Request): void {
    const { clientId, clientSeq, account, transaction } = request;
    if (this.role !== 'leader') {
      this.env.emit({ type: 'redirect', clientId, clientSeq, leader: this.leaderId });
      return;
    }
    this.log.append({ term: this.term, command: { clientId, clientSeq, account, transaction } });
    this.replicateToAll();
    this.advanceCommit();
  }

  // Elections

  private peers(): NodeId[] {
    return this.env.nodes.filter((node) => node !== this.env.id);
  }

  private isMajority(count: number): boolean {
    return count > this.env.nodes.length / 2;
  }

  private saveTermAndVote(): void {
    this.env.storage.put('term', this.term);
    this.env.storage.put('votedFor', this.votedFor);
    this.env.storage.sync();
  }

  private resetElectionTimer(): void {
    this.env.setTimer('election', 3 * this.ms * (1 + this.env.random()));
  }

  private stepDown(term: Term): void {
    if (this.role === 'leader') {
      this.env.cancelTimer('heartbeat');
      this.resetElectionTimer();
    }
    this.role = 'follower';
    this.term = term;
    this.votedFor = NOBODY;
    this.leaderId = NOBODY;
    this.saveTermAndVote();
  }

  private startElection(): void {
    this.role = 'candidate';
    this.term++;
    this.votedFor = this.env.id;
    this.leaderId = NOBODY;
    this.saveTermAndVote();
    this.votes.clear();
    this.votes.add(this.env.id);
    this.resetElectionTimer();
    const lastLogIndex = this.log.lastIndex();
    const lastLogTerm = this.log.lastTerm();
    for (const peer of this.peers()) {
      this.env.send(peer, { type: 'request-vote', term: this.term, lastLogIndex, lastLogTerm });
    }
    if (this.isMajority(this.votes.size)) {
      this.becomeLeader();
    }
  }

  private isUpToDate(request: RequestVote): boolean {
    if (request.lastLogTerm !== this.log.lastTerm()) {
      return request.lastLogTerm > this.log.lastTerm();
    }
    return request.lastLogIndex >= this.log.lastIndex();
  }

  private onRequestVote(from: NodeId, request: RequestVote): void {
    const free = this.votedFor === NOBODY || this.votedFor === from;
    const voteGranted = request.term === this.term && free && this.isUpToDate(request);
    if (voteGranted) {
      this.votedFor = from;
      this.saveTermAndVote();
      this.resetElectionTimer();
    }
    this.env.send(from, { type: 'vote', term: this.term, voteGranted });
  }

  private onVote(from: NodeId, vote: Vote): void {
    if (vote.term < this.term) {
      return;
    }
    if (this.role !== 'candidate' || !vote.voteGranted) {
      return;
    }
    this.votes.add(from);
    if (this.isMajority(this.votes.size)) {
      this.becomeLeader();
    }
  }

  private becomeLeader(): void {
    this.role = 'leader';
    this.leaderId = this.env.id;
    this.env.cancelTimer('election');
    this.env.emit({ type: 'leader', term: this.term });
    for (const peer of this.peers()) {
      this.nextIndex.set(peer, this.log.lastIndex() + 1);
      this.matchIndex.set(peer, 0);
    }
    this.log.append({ term: this.term, command: null });
    this.heartbeat();
    this.advanceCommit();
  }

  // The leader

  private heartbeat(): void {
    this.replicateToAll();
    this.env.setTimer('heartbeat', this.ms);
  }

  private replicateToAll(): void {
    for (const peer of this.peers()) {
      this.replicateTo(peer);
    }
  }

  /** Assumes that the message arrives. If it doesn't, the follower rejects the next one. */
  private replicateTo(peer: NodeId): void {
    const prevLogIndex = this.nextIndex.get(peer)! - 1;
    const snapshot = this.log.snapshot;
    if (prevLogIndex < snapshot.index) {
      this.env.send(peer, {
        type: 'install-snapshot',
        term: this.term,
        lastIncludedIndex: snapshot.index,
        lastIncludedTerm: snapshot.term,
        data: snapshot.state,
      });
      this.nextIndex.set(peer, snapshot.index + 1);
      return;
    }
    this.env.send(peer, {
      type: 'append-entries',
      term: this.term,
      prevLogIndex,
      prevLogTerm: this.log.termAt(prevLogIndex),
      entries: this.log.after(prevLogIndex),
      leaderCommit: this.commitIndex,
    });
    this.nextIndex.set(peer, this.log.lastIndex() + 1);
  }

  private onAppendReply(from: NodeId, reply: AppendReply): void {
    if (this.role !== 'leader' || reply.term < this.term) {
      return;
    }
    const match = this.matchIndex.get(from)!;
    if (reply.success) {
      this.matchIndex.set(from, Math.max(match, reply.matchIndex));
      this.advanceCommit();
    } else if (reply.conflictIndex !== undefined) {
      const next = Math.max(match + 1, reply.conflictIndex);
      if (next < this.nextIndex.get(from)!) {
        this.nextIndex.set(from, next);
        this.replicateTo(from);
      }
    }
  }

  private advanceCommit(): void {
    for (let index = this.log.lastIndex(); index > this.commitIndex; index--) {
      if (this.log.termAt(index) !== this.term) {
        break;
      }
      const confirmed = this.peers().filter((peer) => this.matchIndex.get(peer)! >= index);
      if (this.isMajority(confirmed.length + 1)) {
        this.commitIndex = index;
        break;
      }
    }
    this.applyCommitted();
  }

  // The follower

  private follow(leader: NodeId): void {
    this.role = 'follower';
    this.leaderId = leader;
    this.resetElectionTimer();
  }

  private confirm(to: NodeId, matchIndex: Index): void {
    this.env.send(to, { type: 'append-reply', term: this.term, success: true, matchIndex });
  }

  private reject(to: NodeId, conflictIndex?: Index): void {
    this.env.send(to, {
      type: 'append-reply',
      term: this.term,
      success: false,
      matchIndex: 0,
      conflictIndex,
    });
  }

  private onAppendEntries(from: NodeId, request: AppendEntries): void {
    if (request.term < this.term) {
      this.reject(from);
      return;
    }
    this.follow(from);
    const prev = request.prevLogIndex;
    if (prev > this.log.lastIndex()) {
      this.reject(from, this.log.lastIndex() + 1);
      return;
    }
    if (prev > this.log.snapshot.index && this.log.termAt(prev) !== request.prevLogTerm) {
      this.reject(from, this.log.startOfTerm(prev));
      return;
    }
    this.log.merge(prev, request.entries);
    const last = prev + request.entries.length;
    this.confirm(from, last);
    this.commitIndex = Math.max(this.commitIndex, Math.min(request.leaderCommit, last));
    this.applyCommitted();
  }

  private onInstallSnapshot(from: NodeId, request: InstallSnapshot): void {
    if (request.term < this.term) {
      this.reject(from);
      return;
    }
    this.follow(from);
    const index = request.lastIncludedIndex;
    if (index > this.commitIndex) {
      this.log.compact({ index, term: request.lastIncludedTerm, state: request.data as MachineState });
      this.restoreSnapshot();
    }
    this.confirm(from, index);
  }

  // The bank

  private applyCommitted(): void {
    while (this.lastApplied < this.commitIndex) {
      this.lastApplied++;
      const command = this.log.entryAt(this.lastApplied).command;
      const result = command === null ? undefined : this.machine.run(command);
      this.env.emit({ type: 'apply', index: this.lastApplied, command, result });
      if (this.role === 'leader' && command !== null && result !== undefined) {
        this.env.emit({ type: 'reply', clientId: command.clientId, clientSeq: command.clientSeq, result });
      }
    }
    if (this.lastApplied - this.log.snapshot.index >= this.snapshotEvery) {
      const term = this.log.termAt(this.lastApplied);
      this.log.compact({ index: this.lastApplied, term, state: this.machine.state() });
    }
  }

  private restoreSnapshot(): void {
    const snapshot = this.log.snapshot;
    this.machine.restore(snapshot.state);
    this.commitIndex = snapshot.index;
    this.lastApplied = snapshot.index;
    this.env.emit({ type: 'restore', index: snapshot.index });
  }
}
