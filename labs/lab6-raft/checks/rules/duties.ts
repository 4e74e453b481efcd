/**
 * The steps that a node owes. One is missed as soon as no timer of the node is due in time for it, since no message may come. If its
 * effects don't show whether a step was due, nothing is reported.
 */
import type { Message, NodeId, ObservedStep, Violation } from 'harness/author';
import { MS } from '../../../bank-common/clients.ts';
import type { Duty } from '../../../paxos-common/duties.ts';
import {
  type AppendEntries,
  isCount,
  isFromLeader,
  MAX_DELAY,
  MAX_LATENESS,
  MAX_REACTION,
  MAX_TIMEOUT,
  type Position,
  type RaftMessage,
} from '../interface.ts';
import { isAhead, START } from '../support/entries.ts';
import type { History, NodeFacts } from './history.ts';
import { blameTimer, type DutyId, missed, type Omission } from './missed-duty.ts';
import { OwnTime } from './own-time.ts';
import { formatAnswers } from './vote-answers.ts';

const MAX_SILENCE = MAX_TIMEOUT + MAX_LATENESS;

interface Owed extends Pick<Duty, 'isEndedBy'> {
  readonly rule: DutyId;
  readonly describe: () => Omission;
  readonly cause: ObservedStep;
  readonly deadline: number;
}

function sentTo({ effects }: ObservedStep, to: NodeId): Message | undefined {
  for (const effect of effects) if (effect.type === 'send' && effect.to === to) return effect.message;
  return undefined;
}

/** The duties of a node from one start to its crash. A message of the submission's own types may be a heartbeat or a pre-vote. */
export class Duties {
  private readonly time: OwnTime;
  private owed: Owed[] = [];
  /** Its term and its log are not ahead of these. */
  private maxTerm: number;
  private maxEnd: Position;
  /** Up to this term, it may have stored a vote that it never sent. */
  private readonly maxTermAtStart: number;
  /** When it last had a reason to reset its election timer, and when it may have heard from a leader. */
  private resetAt = 0;
  private heardAt = 0;
  private mayBeCandidateOrLeader = false;
  private campaignTerm = 0;
  /** The votes that it has, while it surely is a candidate. */
  private votes: Set<NodeId> | undefined;
  /** While it leads: when it last sent something to each node. */
  private sentAt: number[] | undefined;
  private ledAt = Number.NEGATIVE_INFINITY;
  private isBeating = false;
  private electedIn: ObservedStep | undefined;
  /** The step in which it stopped leading, until it sets a timer or starts an election. */
  private deposedIn: ObservedStep | undefined;
  /** The last step in which it refused each candidate. */
  private readonly refusedIn: ObservedStep[] = [];

  constructor(
    private readonly history: History,
    private readonly node: NodeFacts,
    private resetIn: ObservedStep,
    clockRate: number | undefined,
    beforeCrash: Duties | undefined,
  ) {
    this.time = new OwnTime(clockRate);
    // It may have stored the term of an election whose requests never left.
    this.maxTerm = this.maxTermAtStart = beforeCrash === undefined ? 0 : beforeCrash.maxTerm + 1;
    this.maxEnd = beforeCrash?.maxEnd ?? START;
  }

  /** The history ends before this step. */
  addEvent(step: ObservedStep, message: RaftMessage | undefined): void {
    const { event } = step;
    this.time.add(step);
    this.isBeating = false;
    if (this.node.isLeader) this.ledAt = this.time.now;
    if (event.type === 'request') this.addRequest(step, event.request);
    if (event.type !== 'deliver' || (event.from === step.node && message?.type !== 'vote')) return;
    const { from } = event;
    const term = isCount(event.message.term) ? event.message.term : this.history.of(from).term;
    if (term > this.node.term) {
      this.excuse();
      // A node may also reset its timer when it stops being a candidate, or when a reply has a higher term.
      if (this.mayBeCandidateOrLeader || message?.type !== 'request-vote') this.reset(step);
    }
    if (message === undefined || (isFromLeader(message) && term >= this.node.term)) this.hear(step);
    if (message?.type === 'request-vote')
      this.addCandidate(step, from, term, { index: message.lastLogIndex, term: message.lastLogTerm });
    else if (message?.type === 'vote' && message.voteGranted) this.addVote(step, from, term);
    else if (message?.type === 'append-entries') this.addEntries(step, from, message);
    else if (message?.type === 'install-snapshot') {
      this.addEnd({ index: message.lastIncludedIndex, term: message.lastIncludedTerm });
      this.oweAnswer(step, from, message.type, term);
    }
    this.maxTerm = Math.max(this.maxTerm, term);
  }

  /** The history ends before this message. */
  addSend(step: ObservedStep, to: NodeId, message: RaftMessage | undefined): void {
    if (this.sentAt !== undefined) this.sentAt[to] = this.time.now;
    if (message === undefined) {
      this.votes = undefined;
      this.mayBeCandidateOrLeader = true;
      this.reset(step);
    } else if (message.type === 'request-vote') {
      if (message.term > this.campaignTerm) {
        this.excuse();
        this.reset(step);
        this.campaignTerm = message.term;
        this.deposedIn = undefined;
        this.maxTerm = Math.max(this.maxTerm, message.term);
        this.votes = new Set([step.node]);
        this.mayBeCandidateOrLeader = true;
      }
      if (to === step.node) this.votes?.delete(to);
    } else if (isFromLeader(message)) {
      this.isBeating = true;
      this.reset(step);
    } else {
      if (message.type === 'vote' && message.voteGranted) this.hear(step);
      else if (message.type === 'vote') this.refusedIn[to] = step;
      if (message.term > this.campaignTerm) this.mayBeCandidateOrLeader = false;
    }
  }

  /** The history includes this step. */
  check(step: ObservedStep): Violation | undefined {
    if (step.done < step.effects.length) return undefined;
    if (!this.node.isLeader && this.sentAt !== undefined) this.deposedIn = step;
    if (this.deposedIn && step.effects.some(({ type }) => type === 'setTimer')) this.deposedIn = undefined;
    if (!this.node.isLeader) this.sentAt = undefined;
    else if (this.sentAt === undefined) this.addLead(step);
    if (this.owed.length === 0) return this.checkTimers(step);
    this.owed = this.owed.filter((one) => !one.isEndedBy(step));
    const late = this.owed.find(({ deadline }) => deadline < this.time.next);
    if (late === undefined) return this.checkTimers(step);
    this.owed = [];
    return missed(late.rule, step, { cause: late.cause, ...late.describe() });
  }

  private checkTimers(step: ObservedStep): Violation | undefined {
    const { sentAt, resetAt, resetIn } = this;
    const { now, next } = this.time;
    if (sentAt !== undefined) {
      this.heardAt = sentAt[step.node] = now;
      // A leader may step down without a sign. Only its next message shows that it has not.
      const id = this.isBeating ? sentAt.findIndex((at) => now - at > MS + MAX_LATENESS) : -1;
      if (id >= 0) {
        const text = `leads, but has sent node ${id} nothing for ${Math.round(now - (sentAt[id] ?? 0))} ms`;
        return missed('sends-heartbeats', step, { text, cause: step, due: 'append-entries' });
      }
      if (next - resetAt <= MS + MAX_LATENESS + MAX_SILENCE) return undefined;
      const text = 'has stopped its heartbeats, and no timer starts an election in time';
      return missed('sends-heartbeats', step, { text, ...blameTimer(step, resetIn, 'append-entries') });
    }
    return next - resetAt <= MAX_SILENCE
      ? undefined
      : missed('starts-election', step, this.lateElection(step));
  }

  private lateElection(step: ObservedStep): Omission {
    const { resetAt, resetIn, deposedIn } = this;
    const { next } = this.time;
    const due = 'request-vote';
    const blame = blameTimer(step, resetIn, due);
    if (Number.isFinite(next)) {
      const { event } = step;
      const reason =
        event.type === 'deliver' && step !== resetIn ? ` because of this ${event.message.type}` : '';
      const text = `puts off its election${reason}: it waits at least ${Math.round(next - resetAt)} ms without a leader, but the longest timeout is ${MAX_TIMEOUT} ms`;
      return { text, ...blame };
    }
    if (deposedIn === undefined)
      return { text: 'doesn’t lead and has no timer running, so it can’t start an election', ...blame };
    // Its last timer as a leader may run out much later, and that step is right.
    const text = 'stopped leading, but set no timer for its next election';
    return { text, cause: deposedIn, due, named: [this.electedIn] };
  }

  private addCandidate(step: ObservedStep, from: NodeId, term: number, end: Position): void {
    // A node that enters the candidate's term doesn't ignore candidates.
    if (term > this.maxTerm && sentTo(step, from)?.term === term) this.heardAt = Number.NEGATIVE_INFINITY;
    // Others may ignore them, and their terms, while they hear from a leader.
    if (this.time.now - this.heardAt <= MAX_SILENCE) return;
    if (term < this.node.term) this.oweAnswer(step, from, 'request-vote', term);
    if (term < this.maxTerm || term <= this.maxTermAtStart) return;
    this.owe(
      'grants-vote',
      step,
      () => ({
        text: `didn’t vote for node ${from} in term ${term}, although its vote is free and its log is not ahead`,
        due: 'vote',
        ...this.refusalSince(step, from, term),
      }),
      () =>
        this.node.votes.has(term) ||
        isAhead(this.maxEnd, end) ||
        this.history.inTerm(term).leader !== undefined,
    );
  }

  /** The refusal that answered the request of a step. It may have waited for a sync. */
  private refusalSince(asked: ObservedStep, candidate: NodeId, term: number): Partial<Omission> {
    const cause = this.refusedIn[candidate];
    if (cause === undefined || cause.time < asked.time) return {};
    const effect = cause.effects.findLastIndex(
      (one) =>
        one.type === 'send' &&
        one.to === candidate &&
        one.message.type === 'vote' &&
        one.message.term === term,
    );
    return effect < 0 ? {} : { cause, effect, field: 'voteGranted', named: [asked] };
  }

  private addVote(step: ObservedStep, from: NodeId, term: number): void {
    const { history, node } = this;
    // A leader may have entries that it has never sent.
    if (history.voteCount(term, node.id) + 1 >= history.majority)
      this.addEnd({ term, index: Number.POSITIVE_INFINITY });
    if (term !== this.campaignTerm || term < this.maxTerm || this.votes?.add(from).size !== history.majority)
      return;
    this.owe(
      'takes-lead',
      step,
      () => ({
        text: `has a majority in term ${term} with its own vote, but didn’t become the leader; it got ${formatAnswers(node.answers)}`,
        due: 'leader',
      }),
      () => node.isLeader || this.votes === undefined,
    );
  }

  private addLead(step: ObservedStep): void {
    const { id, term } = this.node;
    this.electedIn = step;
    this.sentAt = this.history.ids.map(() => this.time.now);
    this.reset(step);
    for (const to of this.history.ids)
      if (to !== id && term === this.maxTerm)
        this.owe(
          'sends-heartbeats',
          step,
          () => ({
            text: `won term ${term}, but didn’t send append-entries to node ${to} at once`,
            due: 'append-entries',
          }),
          (next) => sentTo(next, to) !== undefined,
        );
  }

  private addEntries(step: ObservedStep, from: NodeId, message: AppendEntries): void {
    const { node, history } = this;
    const { term, entries, prevLogIndex, prevLogTerm, leaderCommit } = message;
    const end = { index: prevLogIndex + entries.length, term: entries.at(-1)?.term ?? prevLogTerm };
    if (entries.length > 0) this.addEnd(end);
    this.oweAnswer(step, from, message.type, term);
    const index = Math.min(leaderCommit, end.index);
    // Figure 2 lets such a message lower the commit index.
    if (index < leaderCommit) this.owed = this.owed.filter(({ rule }) => rule !== 'applies');
    const reply = index > node.applied ? sentTo(step, from) : undefined;
    if (reply?.success !== true || reply.matchIndex !== end.index || reply.term !== term) return;
    // A no-op needs no `apply`.
    const isRequest = (at: number): boolean =>
      history.entries.get(history.entries.at(end, at) ?? START)?.val.noop === false;
    const describe = (): Omission => {
      let missing = node.applied + 1;
      while (missing < index && !isRequest(missing)) missing++;
      const committed = missing === index ? 'it is' : `entries up to ${index} are`;
      const text = `didn’t apply entry ${missing}, although it knows that ${committed} committed`;
      // Its commit index may be right: only the missing `apply` shows.
      return { text, due: 'apply', quotes: '6.18' };
    };
    this.owe('applies', step, describe, () => node.applied >= index || !isRequest(index), MAX_LATENESS);
  }

  private addRequest(step: ObservedStep, { clientId, clientSeq }: Message): void {
    const { node, history } = this;
    // An old request needs no answer.
    if (Number(clientSeq) < (history.lastAppliedSeq.get(Number(clientId)) ?? 0)) return;
    // A leader may not have reacted to a higher term yet.
    if (node.isLeader || this.time.now - this.ledAt <= MAX_DELAY) return;
    this.owe(
      'redirects',
      step,
      () => ({ text: `doesn’t lead, but didn’t redirect client ${clientId}`, due: 'redirect' }),
      ({ effects }) =>
        node.isLeader || effects.some((one) => one.type === 'emit' && one.indication.clientId === clientId),
    );
  }

  /** Any message to the sender will do, so one reply may answer several requests. */
  private oweAnswer(step: ObservedStep, to: NodeId, type: string, term: number): void {
    if (sentTo(step, to) !== undefined) return;
    const rule = type === 'install-snapshot' ? 'answers-snapshot' : 'answers-leader';
    this.owe(
      term < this.node.term ? 'answers-old-term' : rule,
      step,
      () => ({
        text: `didn’t answer the ${type} of node ${to} in term ${term}`,
        due: type === 'request-vote' ? 'vote' : 'append-reply',
      }),
      (next) => sentTo(next, to) !== undefined,
    );
  }

  private owe(
    rule: Owed['rule'],
    cause: ObservedStep,
    describe: Owed['describe'],
    isEndedBy: Owed['isEndedBy'],
    within = MAX_REACTION,
  ): void {
    this.owed.push({ rule, cause, describe, isEndedBy, deadline: this.time.now + within });
  }

  /** A new term makes the steps that a node has put off pointless. */
  private excuse(): void {
    this.owed.length = 0;
  }

  private addEnd(end: Position): void {
    if (isAhead(end, this.maxEnd)) this.maxEnd = end;
  }

  /** It may now ignore other candidates for a while. */
  private hear(step: ObservedStep): void {
    this.heardAt = this.time.now;
    this.votes = undefined;
    this.reset(step);
  }

  private reset(step: ObservedStep): void {
    this.resetAt = this.time.now;
    this.resetIn = step;
  }
}
