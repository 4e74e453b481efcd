import type { Message, NodeId, ObservedStep, Scenario, SentMessage } from 'harness/author';
import { progress } from '../../guarantees.ts';
import { NO_ROUND } from '../interface.ts';
import type { RuleGroup } from '../rules.ts';
import { allDecided, type Draw, MS, propose, runPaxos, SOON, trusting } from '../runs.ts';
import { isOfRoles, roundOf, sentIn } from './messages.ts';

export interface Round {
  readonly leader: NodeId;
  readonly rnd: number;
}

/** How many rounds a leader may start until one is the highest. */
const MAX_ATTEMPTS = 6;

/**
 * A run in which the check decides when each message of the roles arrives. It is a real run: it forges nothing, and
 * skips a message that the nodes don't send. So a safe design passes any script, whatever it makes of it.
 */
export class DirectedRun {
  private readonly run: Scenario;
  private readonly draw: Draw;
  private readonly sent: SentMessage[] = [];
  private readonly leaders = new Set<NodeId>();
  private readonly withValue = new Set<NodeId>();
  /** The highest round that each node has started. */
  private readonly started = new Map<NodeId, number>();
  private uninformed: readonly NodeId[] = [];
  private restartCount = 0;

  constructor(draw: Draw, stage: RuleGroup, nodes = 3) {
    this.draw = draw;
    this.run = runPaxos(draw, {
      stage,
      nodes,
      isLossless: true,
      elections: trusting((id) => (this.leaders.has(id) ? id : ([...this.leaders].at(-1) ?? -1))),
      onStep: (step) => this.record(step),
    });
    this.run.route('messages arrive late, twice or never', (_from, to, message) =>
      isOfRoles(message) || this.uninformed.includes(to) ? [] : undefined,
    );
    this.run.start();
  }

  /** A node starts a round that is higher than all others so far. */
  begin(leader: NodeId): Round {
    const highest = Math.max(NO_ROUND, ...this.started.values());
    const current = (): number => this.started.get(leader) ?? NO_ROUND;
    for (let attempt = 0; attempt < MAX_ATTEMPTS && current() <= highest; attempt++) {
      const before = current();
      this.resign(leader);
      this.lead(leader);
      this.waitFor(() => current() > before, 21 * MS);
    }
    return { leader, rnd: current() };
  }

  /** A whole round, in which only these nodes promise and accept. No learn arrives. */
  round(leader: NodeId, promisers: readonly NodeId[], acceptors: readonly NodeId[]): Round {
    const round = this.begin(leader);
    this.prepare(round, ...promisers);
    this.promise(round, ...promisers);
    this.accept(round, ...acceptors);
    return round;
  }

  prepare({ leader, rnd }: Round, ...receivers: readonly NodeId[]): void {
    for (const to of receivers) this.deliver('prepare', rnd, leader, to);
  }

  promise({ leader, rnd }: Round, ...senders: readonly NodeId[]): void {
    for (const from of senders) this.deliver('promise', rnd, from, leader);
  }

  accept({ leader, rnd }: Round, ...receivers: readonly NodeId[]): void {
    for (const to of receivers) this.deliver('accept', rnd, leader, to);
  }

  learn({ rnd }: Round, from: NodeId, to: NodeId): void {
    this.deliver('learn', rnd, from, to);
  }

  /** A node trusts itself, and has a client value. Other leaders don't notice. */
  lead(node: NodeId): void {
    this.leaders.add(node);
    this.run.fireTimer(node, 'timeout');
    this.propose(node);
  }

  resign(node: NodeId): void {
    if (this.leaders.delete(node)) this.run.fireTimer(node, 'timeout');
  }

  /** A node gets a new client value, unless it has got one since it started. */
  propose(node: NodeId): void {
    if (!this.withValue.has(node)) propose(this.run, this.draw, [node], this.restartCount);
    this.withValue.add(node);
  }

  /** Messages of the student's own types, which could tell a decision, no longer reach these nodes. */
  keepUninformed(...nodes: readonly NodeId[]): void {
    this.uninformed = nodes;
  }

  wait(ms: number): void {
    this.run.runFor(ms);
  }

  /** A node crashes in its next handler. */
  crashAfter(node: NodeId, afterEffects: number): void {
    this.run.crash(node, { afterEffects });
  }

  /** A node crashes, and comes back as a follower. First it has some time for delayed answers. */
  restart(node: NodeId): void {
    this.wait(MS / 5);
    this.run.crash(node);
    this.leaders.delete(node);
    this.withValue.delete(node);
    this.restartCount++;
    this.run.restart(node);
  }

  /** Nodes that do nothing are safe. So in the end, the network becomes stable and one leader has to decide. */
  finish(leader: NodeId): void {
    for (const id of this.run.ids) this.resign(id);
    this.run.dropNothing();
    this.lead(leader);
    this.run.expectEventually(
      progress('when the faults stop, the leader decides'),
      () => allDecided(this.run, [leader]),
      {
        within: 4 * SOON,
      },
    );
  }

  private deliver(type: string, rnd: number, from: NodeId, to: NodeId): void {
    const find = (): Message | undefined =>
      this.sent.findLast(
        (one) =>
          one.from === from && one.to === to && one.message.type === type && roundOf(one.message) === rnd,
      )?.message;
    // The sender may delay the message. If it handles its own messages directly, waiting for one would only cause a retry.
    const isDirect = from === to && this.sent.every((one) => one.from !== one.to);
    if (!isDirect) this.waitFor(() => find() !== undefined, MS / 2);
    const message = find();
    if (message !== undefined) this.run.redeliver(from, to, message);
    this.wait(1);
  }

  private waitFor(holds: () => boolean, maxMs: number): void {
    const end = this.run.time + maxMs;
    while (!holds() && this.run.time < end) this.wait(MS / 20);
  }

  private record({ node, effects, done }: ObservedStep): void {
    for (const { to, message, index } of sentIn(effects)) {
      if (index >= done || !isOfRoles(message)) continue;
      this.sent.push({ from: node, to, message });
      if (message.type === 'prepare' || message.type === 'accept')
        this.started.set(node, Math.max(this.started.get(node) ?? NO_ROUND, roundOf(message)));
    }
  }
}
