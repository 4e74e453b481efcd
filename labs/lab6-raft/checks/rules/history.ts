/**
 * What the messages of a run prove about its nodes. A replica may ignore a message, answer it later, or lose what it has not
 * confirmed, so these facts are bounds: what a node surely has, and what it can't have.
 */
import type { Effect, Message, NodeId, ObservedStep, Witness } from 'harness/author';
import { isCount, majorityOf, type Position, type RaftMessage, toValue } from '../interface.ts';
import { Entries, isAhead, keyOf, positionsIn, START } from '../support/entries.ts';
import type { VoteAnswer } from './vote-answers.ts';

export class NodeFacts {
  crashCount = 0;
  crashedIn: ObservedStep | undefined;
  /** The highest term that it knows, and the step that told it. A request for a vote doesn't count, because it may be ignored. */
  term = 0;
  termIn: ObservedStep | undefined;
  /** The highest term in which it has voted, confirmed entries or led, now and at its last crash. */
  promisedTerm = 0;
  termAtCrash = 0;
  /** The steps in which it first did so in these terms. */
  promisedIn: ObservedStep | undefined;
  termAtCrashIn: ObservedStep | undefined;
  /** The last term in which it has led since its start, and the last in which it has heard from a leader. */
  ledTerm = -1;
  followedTerm = -1;
  /** It has promised to keep this log. */
  stored = START;
  storedIn: ObservedStep | undefined;
  storedAtCrashCount = 0;
  /** The index of its last `apply` or `restore` since its start. */
  applied = 0;
  appliedIn: ObservedStep | undefined;
  /** Up to this index, it may have entries in a snapshot. */
  covered = 0;
  /** Answers to its requests for votes. */
  readonly answers: VoteAnswer[] = [];
  /** The request of this step, unless an earlier one waits for its answer. */
  request: RaftMessage | undefined;
  readonly waiting = { votes: 0, appends: 0 };
  readonly votes = new Map<
    number,
    { readonly candidate: NodeId; readonly sent: Witness; readonly crashCount: number }
  >();
  /** Names of the entries, requests for votes and commands that have reached it, and of those that came after its last sync. */
  readonly received = new Set<number | string>();
  readonly unsynced = new Set<number | string>();
  hasUnsyncedPut = false;

  constructor(readonly id: NodeId) {}

  /** As far as it knows. */
  get isLeader(): boolean {
    return this.ledTerm === this.term;
  }

  promise(term: number, step: ObservedStep): void {
    if (term <= this.promisedTerm) return;
    this.promisedTerm = term;
    this.promisedIn = step;
  }

  receive(name: number | string): void {
    if (!this.received.has(name)) this.unsynced.add(name);
    this.received.add(name);
  }
}

export class TermFacts {
  leader: NodeId | undefined;
  /** The last entry that its leader has mentioned. */
  end = START;
  /** By candidate: the nodes whose votes have reached it, and in which steps. */
  readonly voters = new Map<NodeId, Map<NodeId, ObservedStep>>();
  /** By follower: the highest index that it has confirmed. */
  readonly confirmed = new Map<NodeId, number>();
  /** The nodes that a message of the leader's own types has reached. */
  readonly contacted = new Set<NodeId>();
}

export const voteName = (term: number, candidate: NodeId): string => `vote ${term} ${candidate}`;
export const commandName = ({ clientId, clientSeq }: { clientId: number; clientSeq: number }): string =>
  `${clientId}/${clientSeq}`;

export class History {
  readonly entries = new Entries();
  readonly majority: number;
  /** The last entry that the confirmations so far commit, whether or not they have reached the leader. */
  committed = START;
  /** The names of the requests that need an entry, and of those that a node has applied. */
  readonly writes = new Set<string>();
  readonly appliedCommands = new Set<string>();
  /** The highest `clientSeq` among them, by client. */
  readonly lastAppliedSeq = new Map<number, number>();
  private readonly nodes = new Map<NodeId, NodeFacts>();
  private readonly terms = new Map<number, TermFacts>();

  constructor(readonly ids: readonly NodeId[]) {
    this.majority = majorityOf(ids.length);
  }

  of(id: NodeId): NodeFacts {
    return this.nodes.get(id) ?? (this.nodes.set(id, new NodeFacts(id)).get(id) as NodeFacts);
  }

  inTerm(term: number): TermFacts {
    return this.terms.get(term) ?? (this.terms.set(term, new TermFacts()).get(term) as TermFacts);
  }

  /** The highest index of a term's log that `count` nodes have: its leader, and those that have confirmed it. */
  replicated(term: number, count: number): number {
    const { leader, end, confirmed } = this.inTerm(term);
    const indexOf = (id: NodeId): number => (id === leader ? end.index : (confirmed.get(id) ?? 0));
    return this.ids.map(indexOf).sort((a, b) => b - a)[count - 1] ?? 0;
  }

  /** What a term has committed: an entry of its own on a majority or, looser than 6.16, any entry on all nodes (section 5.4.2). */
  commitOf(term: number): Position {
    const at = (count: number): Position =>
      this.entries.at(this.inTerm(term).end, this.replicated(term, count)) ?? START;
    const onMajority = at(this.majority);
    return onMajority.term === term ? onMajority : at(this.ids.length);
  }

  /** The nodes whose votes have reached a candidate, and itself. */
  voteCount(term: number, candidate: NodeId): number {
    return new Set(this.inTerm(term).voters.get(candidate)?.keys()).add(candidate).size;
  }

  /** Whether a node can have an entry. A leader has those that it made, even if it crashed before it showed that it leads. */
  mayHave(node: NodeFacts, position: Position): boolean {
    if (position.index <= node.covered || node.received.has(keyOf(position))) return true;
    return (
      this.inTerm(position.term).leader === node.id || this.voteCount(position.term, node.id) >= this.majority
    );
  }

  addEvent(step: ObservedStep, message: RaftMessage | undefined): void {
    const { node: id, event } = step;
    const node = this.of(id);
    node.request = undefined;
    if (event.type === 'request') {
      const val = toValue(event.request);
      node.receive(commandName(val));
      if (val.transaction.type !== 'balance') this.writes.add(commandName(val));
    }
    if (event.type === 'deliver' && message !== undefined) this.addDelivery(node, event.from, message, step);
    else if (event.type === 'deliver') this.addOwnMessage(node, this.of(event.from));
    if (event.type !== 'crash') return;
    node.crashCount++;
    node.crashedIn = step;
    node.term = node.promisedTerm;
    node.termAtCrash = node.promisedTerm;
    node.termAtCrashIn = node.promisedIn;
    node.ledTerm = -1;
    node.followedTerm = -1;
    node.applied = 0;
    node.appliedIn = undefined;
    Object.assign(node.waiting, { votes: 0, appends: 0 });
    // A candidate may ask for votes while it still writes its own.
    for (const [term, { candidate }] of node.votes)
      if (node.unsynced.has(voteName(term, candidate)) && candidate === id) node.votes.delete(term);
  }

  addEffect(step: ObservedStep, effect: Effect, message: RaftMessage | undefined): void {
    const node = this.of(step.node);
    if (effect.type === 'sync') node.unsynced.clear();
    if (effect.type === 'sync' || effect.type === 'put') node.hasUnsyncedPut = effect.type === 'put';
    if (effect.type === 'send' && message !== undefined)
      this.addSend(node, effect.to, message, { step, effect });
    if (effect.type === 'emit') this.addIndication(node, effect.indication, step);
  }

  /** The entry of its own term that a leader applies, if it needs its own copy for a majority. */
  countedCopy({ id, term }: NodeFacts, index: number): Position | undefined {
    const { leader, end } = this.inTerm(term);
    if (leader !== id || this.replicated(term, this.majority + 1) >= index) return undefined;
    const position = this.entries.at(end, index);
    return position?.term === term ? position : undefined;
  }

  private addDelivery(node: NodeFacts, from: NodeId, message: RaftMessage, step: ObservedStep): void {
    const { term } = message;
    if (message.type === 'request-vote') {
      if (node.waiting.votes++ === 0) node.request = message;
      if (from !== node.id) node.receive(voteName(term, from));
      return;
    }
    this.learnTerm(node, term, step);
    if (message.type === 'vote') {
      const { voters } = this.inTerm(term);
      node.answers.push({ from, term, isGranted: message.voteGranted });
      if (message.voteGranted) voters.set(node.id, (voters.get(node.id) ?? new Map()).set(from, step));
    }
    if (message.type !== 'append-entries' && message.type !== 'install-snapshot') return;
    if (node.waiting.appends++ === 0) node.request = message;
    if (term === node.term) node.followedTerm = term;
    const positions = positionsIn(message);
    for (const position of message.type === 'append-entries' ? positions.slice(1) : positions)
      if (!this.mayHave(node, position)) node.receive(keyOf(position));
    if (message.type === 'install-snapshot') node.covered = Math.max(node.covered, message.lastIncludedIndex);
    if (term >= node.promisedTerm)
      node.stored = this.withoutConflicts(node.stored, positions, message.type === 'install-snapshot');
  }

  /** Heartbeats may have a type of their own. A single message could be something else, such as the refusal of a pre-vote. */
  private addOwnMessage(node: NodeFacts, sender: NodeFacts): void {
    if (!sender.isLeader || sender.term < node.term) return;
    const { contacted } = this.inTerm(sender.term);
    if (contacted.has(node.id)) node.followedTerm = Math.max(node.followedTerm, sender.term);
    contacted.add(node.id);
  }

  /** What surely remains of a log after a leader has shown these entries. */
  private withoutConflicts(end: Position, positions: readonly Position[], isSnapshot: boolean): Position {
    const overlap = positions.filter(({ index }) => index <= end.index);
    const last = overlap.at(-1);
    if (last === undefined)
      return isSnapshot && !this.entries.contains(positions[0] ?? START, end) ? START : end;
    if (this.entries.contains(end, last)) return end;
    return overlap.findLast((position) => this.entries.contains(end, position)) ?? START;
  }

  private addSend(node: NodeFacts, to: NodeId, message: RaftMessage, sent: Witness): void {
    const { step } = sent;
    const { term } = message;
    const facts = this.inTerm(term);
    this.learnTerm(node, term, step);
    if (message.type === 'request-vote' && !node.votes.has(term)) {
      this.addVote(node, term, node.id, sent);
      // A sync earlier in this step has stored the vote.
      if (!step.effects.slice(0, step.done).some(({ type }) => type === 'sync'))
        node.unsynced.add(voteName(term, node.id));
    } else if (message.type === 'vote') {
      node.waiting.votes = 0;
      if (!message.voteGranted) return;
      this.addVote(node, term, to, sent);
      node.promise(term, step);
    } else if (message.type === 'append-reply') {
      node.waiting.appends = 0;
      if (message.success) this.addConfirmation(node, term, message.matchIndex, step);
    } else if (message.type !== 'request-vote') {
      this.addLeader(node, term, step);
      if (message.type === 'append-entries') this.entries.add(message, sent);
      const end = positionsIn(message).at(-1) ?? START;
      if (end.index > facts.end.index) facts.end = end;
    }
  }

  private addConfirmation(node: NodeFacts, term: number, matchIndex: number, step: ObservedStep): void {
    const { confirmed, end } = this.inTerm(term);
    node.promise(term, step);
    if (matchIndex <= (confirmed.get(node.id) ?? 0)) return;
    confirmed.set(node.id, matchIndex);
    // A newer leader may have replaced the entries while this reply waited.
    if (term === node.term) this.addStored(node, this.entries.at(end, matchIndex), step);
    const committed = this.commitOf(term);
    // The leader may have crashed before it synced its own copy. Then a later term commits other entries.
    if (isAhead(committed, this.committed)) this.committed = committed;
  }

  private addIndication(node: NodeFacts, { type, term, index, command }: Message, step: ObservedStep): void {
    if (type === 'leader' && isCount(term)) {
      this.learnTerm(node, term, step);
      this.addLeader(node, term, step);
    }
    if ((type !== 'apply' && type !== 'restore') || !isCount(index)) return;
    node.applied = index;
    node.appliedIn = step;
    node.covered = Math.max(node.covered, index);
    if (type === 'restore') return;
    const val = toValue(command);
    this.appliedCommands.add(commandName(val));
    this.lastAppliedSeq.set(
      val.clientId,
      Math.max(val.clientSeq, this.lastAppliedSeq.get(val.clientId) ?? 0),
    );
    if (node.isLeader) this.addStored(node, this.countedCopy(node, index), step);
  }

  private addStored(node: NodeFacts, position: Position | undefined, step: ObservedStep): void {
    if (position === undefined || !isAhead(position, node.stored)) return;
    node.stored = position;
    node.storedIn = step;
    node.storedAtCrashCount = node.crashCount;
  }

  private addVote(node: NodeFacts, term: number, candidate: NodeId, sent: Witness): void {
    if (!node.votes.has(term)) node.votes.set(term, { candidate, sent, crashCount: node.crashCount });
  }

  private addLeader(node: NodeFacts, term: number, step: ObservedStep): void {
    this.inTerm(term).leader ??= node.id;
    node.ledTerm = Math.max(node.ledTerm, term);
    node.followedTerm = node.ledTerm;
    node.promise(term, step);
  }

  private learnTerm(node: NodeFacts, term: number, step: ObservedStep): void {
    if (term <= node.term) return;
    node.term = term;
    node.termIn = step;
  }
}
