import { type Dice, diceOf, type NodeId, pickMessage, type Scenario, type SentMessage } from 'harness/author';
import type { ManualLeaders } from '../manual-leaders.ts';
import { roundOf } from '../messages.ts';
import { quorumOf } from '../quorum.ts';
import { type Cast, castOf, connect } from './cast.ts';
import type { PaxosReign } from './reign.ts';

/** A run whose messages are recorded in `sent`, and whose elections are those of `leaders`. */
interface RecordedRun {
  readonly run: Scenario;
  readonly sent: readonly SentMessage[];
  readonly leaders: ManualLeaders;
  /** The unit of the nodes' timers. */
  readonly ms: number;
  /** Whether a node would still start a round. */
  canLead(id: NodeId): boolean;
  /** Called when a node starts to trust itself, or goes on doing so. */
  onLead?(id: NodeId): void;
  /** If a leader syncs after its accepts, in the same handler: the number of effects before that sync. */
  effectsBeforeLateSync?(): number | undefined;
}

interface CurrentReign {
  readonly reign: PaxosReign;
  readonly cast: Cast;
  /** The leader goes on with a round of an earlier reign. */
  readonly isReturning: boolean;
  /** The last leader other than this one. */
  readonly rival: NodeId | undefined;
  /** The messages that were sent before the reign. */
  readonly earlier: readonly SentMessage[];
  readonly dice: Dice;
}

/** The step limit of a whole run. It is high because nodes may look at the clock every few ms. */
export const MAX_STEPS = 200_000;
/** How many rounds a leader may start until one is the highest. */
const MAX_ROUNDS = 12;
const MAX_FLOOD = 10;
/** A leader must retry within this many units of the nodes' timers. */
const MAX_BACKOFF = 21;
const COMEBACK: Partial<PaxosReign> = {
  start: 'stays',
  promisers: 'all',
  voters: 'quorum',
  oldPromises: true,
  comesBack: false,
  crashes: false,
  restarts: 'none',
};

/**
 * Plays reigns of Paxos. The run is real: no message is forged, and nothing here requires that a node does what its reign expects. So a
 * safe design passes, whatever it makes of them.
 */
export class Director {
  private readonly pastLeaders: NodeId[] = [];
  /** How many messages had been sent when each node last restarted. */
  private readonly restartedAt = new Map<NodeId, number>();

  constructor(private readonly stage: RecordedRun) {}

  /** Plays one reign, and calls `serve` when the leader has its promises. */
  play(reign: PaxosReign, serve: (cast: Cast) => void): void {
    const { run, sent } = this.stage;
    const ranked = reign.picksOldest ? this.byOldestVote(reign.order) : reign.order;
    const returning = this.returningLeader(reign);
    const leader = returning ?? this.newLeader(reign.lags ? ranked : reign.order, ranked);
    if (leader === undefined) return;
    const cast = castOf(reign, leader, ranked);
    const rival = this.pastLeaders.findLast((id) => id !== leader);
    const earlier = [...sent];
    const dice = diceOf(reign.seed, 'floods');
    const current: CurrentReign = { reign, cast, isReturning: returning !== undefined, rival, earlier, dice };
    const followers = cast.circle.slice(1);
    const groups = { none: [], one: [cast.one], leader: [leader], followers, all: run.ids };
    const restarting = groups[reign.restarts];

    const victims = this.takeOver(current);
    if (reign.oldPromises) this.flood(earlier, 'promise', leader, dice);
    const outsider = ranked.findLast((id) => id !== leader && !cast.promisers.includes(id));
    if (reign.oldLearns === 'outsider') this.flood(earlier, 'learn', outsider ?? cast.one, dice);
    const floodsEarly = dice.chance(0.4);
    if (floodsEarly) this.floodAll(current);
    if (reign.oldAccepts === 'before') this.deliverOldAcceptsFirst(current, restarting);
    this.wait(cast, () => this.havePromised(current));

    serve(cast);
    if (reign.oldAccepts === 'after') this.deliver(lastSent(earlier, 'accept', rival, cast.voters, 2));
    if (!floodsEarly) this.floodAll(current);
    this.settle(cast.circle);
    for (let count = 0; count < reign.timeouts; count++) this.timeOut(cast, run.ids, MAX_BACKOFF);
    if (reign.comesBack) {
      this.restart(leader);
      this.play({ ...reign, ...COMEBACK, seed: reign.seed + 1 }, serve);
    }
    for (const id of new Set([...restarting, ...victims])) this.restart(id);
  }

  /** Runs until no message is on its way. Unless `isDone`, the nodes also get the time to do what they may have put off. */
  wait(cast: Cast, isDone = (): boolean => true): void {
    this.settle(cast.circle, isDone);
    for (let count = 0; count < 3 && !isDone(); count++) this.timeOut(cast, cast.circle, 1);
    this.settle([]);
  }

  /** Whether a node has sent a message of this type, after the first `since` messages of the run. */
  hasSent(since: number, id: NodeId, type: string): boolean {
    const { sent } = this.stage;
    for (let i = sent.length - 1; i >= since; i--)
      if (sent[i]?.from === id && sent[i]?.message.type === type) return true;
    return false;
  }

  private returningLeader({ start, seed }: PaxosReign): NodeId | undefined {
    const last = this.pastLeaders.at(-1);
    if (start === 'stays') return last;
    const earlier = this.pastLeaders.filter((id) => id !== last);
    return start === 'returns' && earlier.length > 0 ? diceOf(seed, 'leader').pick(...earlier) : undefined;
  }

  private newLeader(order: readonly NodeId[], ranked: readonly NodeId[]): NodeId | undefined {
    const quorum = ranked.slice(0, quorumOf(ranked.length));
    return [...order.filter((id) => quorum.includes(id)), ...order].find((id) => this.stage.canLead(id));
  }

  /** Sorts nodes by their last vote. In a tie, a node that has restarted since comes first, because it may have forgotten the vote. */
  private byOldestVote(order: readonly NodeId[]): readonly NodeId[] {
    const { sent } = this.stage;
    const ageOf = (id: NodeId): readonly number[] => {
      // A leader may vote without sending itself a learn.
      const at = sent.findLastIndex(
        ({ from, message }) => from === id && ['learn', 'accept'].includes(message.type),
      );
      const vote = sent[at]?.message;
      return [
        Number(vote?.rnd ?? -1),
        Number(vote?.slot ?? 0),
        Number((this.restartedAt.get(id) ?? 0) <= at),
      ];
    };
    const ages = new Map(order.map((id) => [id, ageOf(id)]));
    const compare = (a: readonly number[] = [], b: readonly number[] = []): number =>
      a.map((value, i) => value - (b[i] ?? 0)).find((difference) => difference !== 0) ?? 0;
    return order.toSorted((a, b) => compare(ages.get(a), ages.get(b)));
  }

  /** Sets up the network, and lets the leader start or resume its round. Returns the nodes that will crash in a handler. */
  private takeOver({ reign, cast, isReturning, earlier, dice }: CurrentReign): readonly NodeId[] {
    const { run, leaders } = this.stage;
    const { leader } = cast;
    const isHighest = !isReturning && reign.start !== 'next-round';
    const minRound = isHighest ? highestRound(earlier) + 1 : 0;
    this.pastLeaders.push(leader);
    connect(run, reign, cast, minRound);
    const others = run.ids.filter((id) => id !== leader && (reign.othersResign || !leaders.trustsItself(id)));
    leaders.trust(run, leader, others);
    const victims = reign.crashes ? [this.planCrash(reign, cast)] : [];
    if (isReturning) this.resume(cast, earlier, reign.oldPromises && dice.chance(0.5));
    else this.elect(leader, minRound);
    return victims;
  }

  private havePromised({ cast, isReturning, earlier }: CurrentReign): boolean {
    const hasPromised = (id: NodeId): boolean => this.hasSent(earlier.length, id, 'promise');
    return isReturning || cast.promisers.every((id) => id === cast.leader || hasPromised(id));
  }

  /** The rival's last accepts reach the promisers before the leader's own accepts do. */
  private deliverOldAcceptsFirst(current: CurrentReign, restarting: readonly NodeId[]): void {
    const { cast, rival, earlier, dice } = current;
    const { leader, circle, promisers } = cast;
    const havePromised = (): boolean => this.havePromised(current);
    const hasProposed = (): boolean => this.hasSent(earlier.length, leader, 'accept');
    // While the leader's accepts are on their way, the leader alone or all of `restarting` may restart.
    const early = restarting.length === 0 ? [] : dice.pick([], restarting, restarting, [leader]);
    const afterEffects = early.includes(leader) ? this.stage.effectsBeforeLateSync?.() : undefined;
    if (afterEffects !== undefined) {
      // A crash just before a late sync loses whatever the leader has counted or sent without storing it.
      this.settle(circle, havePromised);
      this.stage.run.crash(leader, { atWrite: 1, afterEffects });
    }
    this.settle(circle, early.length > 0 ? hasProposed : havePromised);
    for (const id of early) this.restart(id);
    this.deliver(lastSent(earlier, 'accept', rival, promisers, 2));
  }

  private elect(leader: NodeId, minRound: number): void {
    const { run, sent, leaders, ms } = this.stage;
    for (let count = 0; count < MAX_ROUNDS; count++) {
      const since = sent.length;
      const proposal = (): SentMessage | undefined =>
        sent.slice(since).findLast((one) => one.from === leader && isProposal(one));
      leaders.trust(run, -1, [leader]);
      this.lead(leader);
      run.hurry(leader, proposal() === undefined ? MAX_BACKOFF * ms : 0, () => proposal() !== undefined);
      const message = proposal()?.message;
      if (message === undefined || roundOf(message) >= minRound) return;
    }
  }

  /** The last prepare and accepts of an earlier leader arrive now. If `isLate`, promises reach it before it trusts itself again. */
  private resume(cast: Cast, earlier: readonly SentMessage[], isLate: boolean): void {
    const { leader, promisers, voters } = cast;
    if (isLate) this.stage.onLead?.(leader);
    else this.lead(leader);
    this.deliver(lastSent(earlier, 'prepare', leader, promisers, 1));
    if (isLate) {
      this.settle(cast.circle);
      this.deliver(
        earlier.filter(({ to, message }) => to === leader && message.type === 'promise').slice(-2),
      );
      this.settle(cast.circle);
      this.lead(leader);
    }
    this.deliver(lastSent(earlier, 'accept', leader, voters, 2));
  }

  private lead(id: NodeId): void {
    this.stage.leaders.trust(this.stage.run, id, [id]);
    this.stage.onLead?.(id);
  }

  private floodAll({ reign, cast, earlier, dice }: CurrentReign): void {
    if (reign.oldLearns === 'leader') this.flood(earlier, 'learn', cast.leader, dice);
    for (let count = 0; count < reign.floods; count++) {
      const picked = pickMessage(earlier, dice.below(10_000));
      if (picked !== undefined) this.flood(earlier, picked.message.type, picked.to, dice);
    }
  }

  private flood(earlier: readonly SentMessage[], type: string, receiver: NodeId, dice: Dice): void {
    const all = earlier.filter(({ to, message }) => to === receiver && message.type === type);
    // If one of the last promises is missing, a new one completes another quorum.
    const quorum = quorumOf(this.stage.run.ids.length);
    const isPartial = type === 'promise' && dice.chance(0.65);
    this.deliver(
      isPartial
        ? dice.shuffle(all.slice(-quorum)).slice(0, quorum - 1)
        : dice.shuffle(all).slice(0, MAX_FLOOD),
    );
  }

  private deliver(messages: readonly SentMessage[]): void {
    for (const { from, to, message } of messages) this.stage.run.redeliver(from, to, message);
  }

  /** Fires each node's timers until it sends something, for at most `units` × `ms`. */
  private timeOut(cast: Cast, ids: readonly NodeId[], units: number): void {
    const { run, sent, ms } = this.stage;
    for (const id of ids) {
      const { length } = sent;
      run.hurry(id, units * ms, () => sent.length > length);
    }
    this.settle(cast.circle);
  }

  /** Picks a node to crash in a handler. If old accepts will arrive, prefers a node that has just promised, or that votes without a promise. */
  private planCrash({ oldAccepts, seed }: PaxosReign, { circle, promisers, voters }: Cast): NodeId {
    const dice = diceOf(seed, 'crash');
    const exposed: readonly NodeId[] = {
      none: [],
      before: promisers,
      after: voters.filter((id) => !promisers.includes(id)),
    }[oldAccepts];
    const target = dice.shuffle(circle.slice(1)).find((id) => exposed.includes(id));
    const victim = target ?? dice.pick(...circle, ...circle.slice(1));
    const atWrite = target === undefined ? dice.pick(1, 2, 2, 3) : 1;
    this.stage.run.crash(victim, { atWrite, afterEffects: dice.pick(1, 2, 2, 3, 4, 5, 99, 99) });
    return victim;
  }

  /** Runs until no message is on its way, or until `isDone`. A node that crashes meanwhile restarts at once. */
  private settle(ids: readonly NodeId[], isDone = (): boolean => false): void {
    const { run, ms } = this.stage;
    run.settle(ids, ms / 4, () => isDone() || run.up.length < run.ids.length);
    const down = run.ids.filter((id) => !run.up.includes(id));
    for (const id of down) this.restart(id);
    if (down.length > 0) run.settle(ids, ms / 4, isDone);
  }

  private restart(id: NodeId): void {
    this.restartedAt.set(id, this.stage.sent.length);
    this.stage.leaders.restart(this.stage.run, id);
  }
}

function isProposal({ message }: SentMessage): boolean {
  return message.type === 'prepare' || message.type === 'accept';
}

function highestRound(sent: readonly SentMessage[]): number {
  let highest = -1;
  for (const one of sent) {
    const round = isProposal(one) ? roundOf(one.message) : -1;
    if (Number.isFinite(round)) highest = Math.max(highest, round);
  }
  return highest;
}

/** The last `count` messages of a type from `sender` to each of `receivers`. */
function lastSent(
  sent: readonly SentMessage[],
  type: string,
  sender: NodeId | undefined,
  receivers: readonly NodeId[],
  count: number,
): readonly SentMessage[] {
  const all = sent.filter(({ from, message }) => from === sender && message.type === type);
  return receivers.flatMap((id) => all.filter(({ to }) => to === id).slice(-count));
}
