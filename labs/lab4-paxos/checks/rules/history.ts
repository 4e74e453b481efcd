import type { Effect, Message, NodeId, ObservedStep, Witness } from 'harness/author';
import type { OpenDuties } from '../../../paxos-common/duties.ts';
import { NO_ROUND, quorumOf } from '../interface.ts';
import { isHeartbeat, isOfRoles, keyOf, received, roundOf, sentIn } from '../support/messages.ts';
import { includes, SingleSlotAcceptor, type Vote, voteIn } from './acceptor-history.ts';
import { type LastTimer, lastTimer } from './last-timer.ts';

/** What the rules must know about the run. */
export interface RunFacts {
  readonly nodeCount: number;
  /** The base of the nodes' timers, in ms. */
  readonly ms: number;
  /** The node that `id` trusts, or undefined if the rules about leaders don't apply. */
  readonly leaderOf: (id: NodeId) => NodeId | undefined;
  readonly hasHeartbeats: boolean;
}

/** The effect that sent a message. */
export interface Source {
  readonly cause: ObservedStep;
  readonly effect: number;
}

/** The vote in a promise or a learn, and the step in which it arrived. */
export interface ReceivedVote extends Vote {
  readonly step: ObservedStep;
}

/** One node, seen from outside. */
export class NodeHistory {
  life = 0;
  crashedIn: ObservedStep | undefined;
  /** The highest round that it may have known then. */
  knownAtCrash = NO_ROUND;

  readonly acceptor = new SingleSlotAcceptor();
  readonly duties: OpenDuties = new Map();
  /** The receivers of each of its prepares, accepts and learns. */
  readonly receivers = new Map<string, Set<NodeId>>();

  // Proposer.
  /** The client values, and those that arrived in this life. */
  readonly requests: string[] = [];
  /** The steps in which they arrived. */
  readonly requestSteps = new Map<string, ObservedStep>();
  requestsInThisLife = 0;
  /** The last round that it has prepared in this life. */
  crnd = NO_ROUND;
  /** The promises that it has received, by round and sender. */
  readonly promises = new Map<number, Map<NodeId, ReceivedVote>>();

  // Learner.
  /** The learns that it has received, by round and sender. */
  readonly learns = new Map<number, Map<NodeId, ReceivedVote>>();
  /** The highest round of a learn, and its senders in this life. */
  learnRound = NO_ROUND;
  learnsFrom = new Set<NodeId>();
  /** Messages of the student's own types. */
  readonly otherMessages: Message[] = [];
  /** The decision that it has emitted in this life. */
  decision: string | undefined;
  hasEverDecided = false;
  /** A decision whose handler was not interrupted by a crash. Only such a one must survive, so a node may emit it before the sync. */
  storedDecision: string | undefined;
  decidedIn: ObservedStep | undefined;

  // Progress.
  /** Until when it may send a new prepare, in ms. */
  mayProposeUntil = -1;
  /** Whether it has started a round since it last came to trust itself. */
  isRetrying = false;
  /** Whether it has had no reason to give up `crnd`. */
  isInRound = false;
  /** Whether it had to start rounds after its last step. */
  isDue = false;
  /** The step since which it has to start rounds, until it starts one. */
  untriedSince: ObservedStep | undefined;
  /** Its last retries in quick succession. */
  roundStarts: readonly ObservedStep[] = [];
  /** For how long it should have started a round, in ms. */
  idle = 0;
  /** For how long it has neither asked for a known decision nor been told it, in ms. */
  uninformed = 0;
  /** Since when nodes that have decided have ignored its questions, in ms. */
  ignoredSince: number | undefined;
  timer: LastTimer = {};
  lastStep = 0;

  /** The highest round that it has heard of. */
  get highestRound(): number {
    return Math.max(this.learnRound, this.acceptor.highestKnown);
  }

  /** Starts a new life. What the node has said still binds it. */
  crash(step: ObservedStep): void {
    this.life++;
    this.crashedIn = step;
    this.knownAtCrash = this.highestRound;
    this.duties.clear();
    this.acceptor.crash();
    this.mayProposeUntil = -1;
    this.idle = 0;
    this.isDue = false;
    this.isRetrying = false;
    this.requestsInThisLife = 0;
    this.crnd = NO_ROUND;
    this.learnsFrom = new Set();
    this.decision = undefined;
    this.roundStarts = [];
  }
}

/** What all nodes have done so far, without the current step. */
export class History {
  readonly setting: RunFacts;
  readonly ids: readonly NodeId[];
  readonly quorum: number;
  readonly nodes = new Map<NodeId, NodeHistory>();
  /** The node that prepared a round, and in which of its lives. */
  readonly owners = new Map<number, { readonly node: NodeId; readonly life: number } & Source>();
  /** Where the messages of the student's own types come from. */
  readonly sources = new Map<Message, Source>();
  /** The value that was proposed in a round. */
  readonly proposed = new Map<number, string>();
  /** The first accept of a round. */
  readonly firstAccepts = new Map<number, Witness>();
  /** The types of messages that nodes have sent to themselves. */
  private readonly looped = new Set<string>();
  readonly clientValues = new Set<string>();

  constructor(setting: RunFacts) {
    this.setting = setting;
    this.ids = Array.from({ length: setting.nodeCount }, (_, id) => id);
    this.quorum = quorumOf(setting.nodeCount);
  }

  of(node: NodeId): NodeHistory {
    const known = this.nodes.get(node);
    if (known !== undefined) return known;
    const created = new NodeHistory();
    this.nodes.set(node, created);
    return created;
  }

  /** Whether a node may have handled its own message for a round directly, which no step shows. */
  mayBeHidden(type: 'prepare' | 'promise' | 'accept' | 'learn', node: NodeId, rnd: number): boolean {
    return rnd % this.setting.nodeCount === node && !this.looped.has(type);
  }

  /** Whether a node may have cast a vote, up to and including `step`. */
  mayHaveVoted(node: NodeId, vote: Vote, step: ObservedStep): boolean {
    const { possible, announced, answered } = this.of(node).acceptor;
    if (includes(possible, vote) || includes(announced, vote)) return true;
    if (this.mayBeHidden('accept', node, vote.rnd))
      return (this.proposed.get(vote.rnd) ?? vote.val) === vote.val;
    if (node !== step.node || vote.rnd < answered.rnd) return false;
    const accepts = [
      received(step, 'accept'),
      ...sentIn(step.effects, 'accept').map(({ message }) => message),
    ];
    return accepts.some((accept) => accept !== undefined && includes([voteIn(accept)], vote));
  }

  /** False only if the value is certainly not chosen. */
  mayBeChosen(val: string, step: ObservedStep): boolean {
    if (this.quorum === 1) return this.clientValues.has(val) || step.event.type === 'request';
    const known = [...this.nodes.values()].flatMap(({ acceptor }) => acceptor.possible.map(({ rnd }) => rnd));
    return [...new Set([...this.proposed.keys(), ...known])].some(
      (rnd) => this.ids.filter((id) => this.mayHaveVoted(id, { rnd, val }, step)).length >= this.quorum,
    );
  }

  /** The promises for a round that the node of `step` has received, this step included. */
  promisesFor(rnd: number, step: ObservedStep): ReadonlyMap<NodeId, ReceivedVote> {
    const { node, event } = step;
    const before = this.of(node).promises.get(rnd) ?? new Map<NodeId, ReceivedVote>();
    if (event.type !== 'deliver' || event.message.type !== 'promise' || event.message.rnd !== rnd)
      return before;
    return new Map([[event.from, receivedVote(event.message, step)], ...before]);
  }

  /** The learns for a round that the node of `step` has received, this step included. */
  learnsFor(rnd: number, step: ObservedStep): ReadonlyMap<NodeId, ReceivedVote> {
    const { node, event } = step;
    const before = this.of(node).learns.get(rnd) ?? new Map<NodeId, ReceivedVote>();
    if (event.type !== 'deliver' || event.message.type !== 'learn' || event.message.rnd !== rnd)
      return before;
    return new Map([[event.from, receivedVote(event.message, step)], ...before]);
  }

  /** Adds a step. If the node crashed in the middle of it, only the first effects happened. */
  add(step: ObservedStep): void {
    const node = this.of(step.node);
    const effects = step.done < step.effects.length ? step.effects.slice(0, step.done) : step.effects;
    // The step that creates a duty can end it too, and so can one that broke another rule.
    for (const [rule, duty] of node.duties) if (duty.isEndedBy(step)) node.duties.delete(rule);
    this.addEvent(node, step);
    this.addSent(node, step, effects);
    this.addProposals(node, step, effects);
    node.timer = lastTimer(step, node.timer);
    for (const effect of effects) {
      node.acceptor.store(effect);
      if (effect.type !== 'emit' || effect.indication.type !== 'decide') continue;
      node.decision ??= String(effect.indication.value);
      node.hasEverDecided = true;
      node.decidedIn = step;
      if (step.done === step.effects.length) node.storedDecision = node.decision;
    }
  }

  private addEvent(node: NodeHistory, step: ObservedStep): void {
    const { event } = step;
    switch (event.type) {
      case 'crash':
        // A leader may have promised a round to itself while it still held back the prepares.
        if (step.time <= node.mayProposeUntil && !this.looped.has('prepare'))
          node.acceptor.highestKnown = Number.POSITIVE_INFINITY;
        node.crash(step);
        break;
      case 'request': {
        const value = String(event.request.value);
        this.clientValues.add(value);
        node.requests.push(value);
        if (!node.requestSteps.has(value)) node.requestSteps.set(value, step);
        node.requestsInThisLife++;
        break;
      }
      case 'deliver':
        addMessage(node, event.from, event.message, step);
    }
  }

  private addSent(node: NodeHistory, step: ObservedStep, effects: readonly Effect[]): void {
    for (const { to, message, index } of sentIn(effects)) {
      if (isHeartbeat(message)) continue;
      if (!isOfRoles(message)) {
        this.sources.set(message, { cause: step, effect: index });
        continue;
      }
      if (to === step.node) this.looped.add(message.type);
      const key = keyOf(message);
      node.receivers.set(key, (node.receivers.get(key) ?? new Set<NodeId>()).add(to));
      // A node may tell its decision in a learn, although it never voted for it in that round.
      const isNews = message.val === node.decision && !includes(node.acceptor.possible, voteIn(message));
      if (message.type === 'promise' || (message.type === 'learn' && !isNews))
        node.acceptor.answer(message, { life: node.life, step });
    }
    // The node may have promised its own round directly, even if it crashed before the prepare left.
    for (const { message } of sentIn(step.effects, 'prepare'))
      node.acceptor.highestKnown = Math.max(node.acceptor.highestKnown, roundOf(message));
  }

  private addProposals(node: NodeHistory, step: ObservedStep, effects: readonly Effect[]): void {
    for (const { message, index } of sentIn(effects, 'prepare', 'accept')) {
      if (message.type === 'prepare') {
        node.crnd = Number(message.crnd);
        if (!this.owners.has(node.crnd))
          this.owners.set(node.crnd, { node: step.node, life: node.life, cause: step, effect: index });
      } else if (!this.proposed.has(Number(message.rnd))) {
        this.proposed.set(Number(message.rnd), String(message.val));
        this.firstAccepts.set(Number(message.rnd), { step, effect: effects[index] });
        this.addOwnPromise(node, Number(message.rnd), step);
      }
    }
  }

  /** An accept with too few promises relies on the node's own one, which then binds it like a promise that it has sent. */
  private addOwnPromise(node: NodeHistory, rnd: number, step: ObservedStep): void {
    const isCounted =
      this.mayBeHidden('promise', step.node, rnd) && this.promisesFor(rnd, step).size === this.quorum - 1;
    if (isCounted && rnd > node.acceptor.answered.rnd)
      node.acceptor.answered = { rnd, life: node.life, step };
  }
}

function receivedVote(message: Message, step: ObservedStep): ReceivedVote {
  const { rnd, val } = voteIn(message);
  return { rnd, val, step };
}

export function stepsOf(votes: Iterable<ReceivedVote>): readonly ObservedStep[] {
  return Array.from(votes, ({ step }) => step);
}

function addMessage(node: NodeHistory, from: NodeId, message: Message, step: ObservedStep): void {
  switch (message.type) {
    case 'prepare':
    case 'accept':
      node.acceptor.receive(message);
      break;
    case 'promise':
      addOnce(node.promises, Number(message.rnd), from, receivedVote(message, step));
      break;
    case 'learn': {
      const rnd = Number(message.rnd);
      addOnce(node.learns, rnd, from, receivedVote(message, step));
      if (rnd > node.learnRound) node.learnsFrom = new Set();
      node.learnRound = Math.max(node.learnRound, rnd);
      if (rnd === node.learnRound) node.learnsFrom.add(from);
      break;
    }
    default:
      if (!isHeartbeat(message)) node.otherMessages.push(message);
  }
}

function addOnce<T>(rounds: Map<number, Map<NodeId, T>>, rnd: number, from: NodeId, what: T): void {
  const senders = rounds.get(rnd) ?? new Map<NodeId, T>();
  if (!senders.has(from)) senders.set(from, what);
  rounds.set(rnd, senders);
}
