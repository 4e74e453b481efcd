/** Plays reigns: chooses the candidate and the voters of each, holds its election, and restarts nodes after it. */
import { type Dice, diceOf, type NodeId } from 'harness/author';
import { Workload } from '../../../bank-common/workload.ts';
import type { Position } from '../interface.ts';
import { Raft } from '../runs.ts';
import { campaign, contest, evenOutTerms, holdCampaign, redeliverTerm, splitVote } from './campaigns.ts';
import { isAhead, START } from './entries.ts';
import { expectCommit, expectOneBank } from './expectations.ts';
import { Lag } from './lag.ts';
import { lead, leadCalmly } from './leading.ts';
import { PLAIN, type Reign } from './reigns.ts';

/** Plays the reigns. Afterwards, the network is reliable. Returns the follower that was catching up in the last one, if any. */
export function play(raft: Raft, all: readonly Reign[]): NodeId | undefined {
  const hasRequests = all.some(({ requests }) => requests > 0);
  const player = new Player(raft, hasRequests);
  raft.run.playReigns(all, (reign) => player.play(reign));
  raft.run.dropNothing();
  return player.slow;
}

/** Which node does what in a reign. */
interface Cast {
  readonly candidate: NodeId;
  readonly isStaying: boolean;
  readonly voters: readonly NodeId[];
  /** All nodes but the candidate, in the order in which they become its followers. */
  readonly others: readonly NodeId[];
  /** The other node that may campaign during this reign. */
  readonly rival: NodeId | undefined;
  /** The nodes whose votes the rival can get. */
  readonly rivalVoters: readonly NodeId[];
}

class Player {
  /** The follower that was catching up in the last reign. */
  slow: NodeId | undefined;
  private lastLeader: NodeId | undefined;
  /** The end of each past leader's log, even if no follower has confirmed it. */
  private readonly ownEnds = new Map<NodeId, Position>();
  private readonly workload: Workload;
  /** The number of votes that a candidate needs besides its own. */
  private readonly minVoters: number;

  constructor(
    private readonly raft: Raft,
    private readonly hasRequests: boolean,
  ) {
    this.workload = new Workload(raft.outcomes, (to, val) => raft.send(to, val), true);
    this.minVoters = raft.history.majority - 1;
  }

  /** Returns whether the reign applied an entry or, in a run without requests, elected its candidate. */
  play(reign: Reign): boolean {
    const { raft } = this;
    const { run, outcomes } = raft;
    const dice = diceOf(reign.seed, 'reign');
    const places = diceOf(reign.seed, 'followers');
    const order = this.orderOf(reign, dice);
    this.slow = undefined;
    const applied = outcomes.last;
    if (reign.contenders > 0)
      contest(raft, order.slice(-reign.contenders), reign.restarts, diceOf(reign.seed, 'contest'));
    const early = order.findLast((id) => reign.loserGets === 'lead' && this.canWin(reign, order, id));
    const earlyTerm =
      early === undefined
        ? undefined
        : this.leadBriefly(reign, early, this.votersOf(reign, order, early), []);

    const cast = this.castOf(reign, order, places);
    if (cast === undefined) return false;
    const { candidate, voters, others } = cast;
    const releaseRival = startRival(raft, reign, cast, places);
    const victims = reign.crashes ? [dice.pick(candidate, ...voters, ...others.slice(0, 1))] : [];
    for (const id of victims) run.crash(id, { atWrite: 1 + dice.below(4), afterEffects: 1 + dice.below(5) });
    const isElected = campaign(raft, candidate, voters, reign.late.slice(1));
    if (isElected) this.leadTerm(reign, cast, dice);

    const restarting = order.filter((id) => reign.restarts.includes(id) || victims.includes(id));
    for (const id of restarting) run.crash(id);
    for (const id of restarting) run.restart(id);
    releaseRival?.();
    // A node that has forgotten this reign accepts the earlier one, and shows that when it leads.
    const [misled] = earlyTerm === undefined ? [] : redeliverTerm(raft, earlyTerm);
    const loser = misled ?? early ?? others.at(-1);
    if (reign.hasComeback && loser !== undefined) {
      const rest = order.filter((id) => id !== loser);
      if (this.leadBriefly(reign, loser, rest, rest.slice(0, 1)) !== undefined) this.lastLeader = loser;
    }
    return this.hasRequests ? outcomes.last > applied : isElected;
  }

  private orderOf(reign: Reign, dice: Dice): readonly NodeId[] {
    // Entries that a slow follower has lost or mixed up show when it takes over, and the last leader can't help.
    const rank = (id: NodeId): number => Number(id === this.lastLeader) - Number(id === this.slow);
    // The logs fork if the loser lacks entries that the candidate has.
    const byLog = (a: NodeId, b: NodeId): number =>
      Number(isAhead(this.endOf(b), this.endOf(a))) - Number(isAhead(this.endOf(a), this.endOf(b)));
    if (reign.loserGets === 'lead') return reign.order.toSorted((a, b) => rank(a) - rank(b) || byLog(a, b));
    const prefersSlow = this.slow !== undefined && dice.chance(0.6);
    return prefersSlow ? reign.order.toSorted((a, b) => rank(a) - rank(b)) : reign.order;
  }

  private castOf(reign: Reign, order: readonly NodeId[], places: Dice): Cast | undefined {
    const staying = this.raft.leaders.find((id) => reign.stays && id === this.lastLeader);
    const candidate = staying ?? order.find((id) => reign.isBlind || this.canWin(reign, order, id));
    if (candidate === undefined) return undefined;
    const isStaying = staying !== undefined;
    const voters = isStaying ? [] : this.votersOf(reign, order, candidate);
    const votersFirst = [...new Set([...voters, ...order.filter((id) => id !== candidate)])];
    // A node whose log the leader has to cut has often not voted for it.
    const drawn = places.chance(0.5) ? places.shuffle(votersFirst) : votersFirst;
    const rivalVoters = reign.loserGets === 'spare-votes' ? votersFirst.slice(this.minVoters, -1) : [];
    // The rival's voters get entries that it lacks, so they must refuse it next time.
    const others = rivalVoters.length > 0 ? [...new Set([...rivalVoters, ...votersFirst])] : drawn;
    return { candidate, isStaying, voters, others, rival: votersFirst.at(-1), rivalVoters };
  }

  private leadTerm(reign: Reign, { candidate, others }: Cast, dice: Dice): void {
    const { raft, workload } = this;
    const { history } = raft;
    const { ledTerm: term } = history.of(candidate);
    this.lastLeader = candidate;
    if (reign.lagTurns) {
      const lag = new Lag(raft, workload, candidate, others, reign);
      lag.play();
      this.slow = lag.slow;
      this.ownEnds.set(candidate, history.inTerm(term).end);
      return;
    }
    // Without a calm phase, the burst gets only as far as the other requests.
    if (reign.calmBeats > 0 || (reign.burst > 0 && dice.chance(0.7)))
      leadCalmly(raft, workload, candidate, others, reign);
    const { index } = history.inTerm(term).end;
    lead(raft, workload, candidate, others.slice(0, reign.followers), reign);
    // A leader that has no reply may never send its entries.
    const end = reign.requests > 0 ? { index: index + reign.requests, term } : history.inTerm(term).end;
    this.ownEnds.set(candidate, end);
  }

  /** The node campaigns. If it wins, it gets one request, and this returns its term. */
  private leadBriefly(
    { order, seed }: Reign,
    id: NodeId,
    voters: readonly NodeId[],
    followers: readonly NodeId[],
  ): number | undefined {
    const { raft, workload } = this;
    if (!campaign(raft, id, voters)) return undefined;
    const { ledTerm: term } = raft.history.of(id);
    const { index } = raft.history.inTerm(term).end;
    lead(raft, workload, id, followers, { ...PLAIN, order, seed, followers: followers.length });
    this.ownEnds.set(id, { index: index + PLAIN.requests, term });
    return term;
  }

  private canWin(reign: Reign, order: readonly NodeId[], id: NodeId): boolean {
    return id !== this.lastLeader && this.votersOf(reign, order, id).length === this.minVoters;
  }

  /** The first nodes that should vote for `id`, and no more than it needs. */
  private votersOf({ isBlind }: Reign, order: readonly NodeId[], id: NodeId): readonly NodeId[] {
    const end = this.endOf(id);
    const supporters = order.filter((other) => other !== id && (isBlind || !isAhead(this.endOf(other), end)));
    return supporters.slice(0, this.minVoters);
  }

  private endOf(id: NodeId): Position {
    const own = this.ownEnds.get(id) ?? START;
    const { stored } = this.raft.history.of(id);
    return isAhead(own, stored) ? own : stored;
  }
}

/** Lets the rival campaign before the candidate. If its requests for votes are held back, returns a function that delivers them. */
function startRival(raft: Raft, reign: Reign, cast: Cast, places: Dice): (() => void) | undefined {
  const { candidate, isStaying, voters, rival, rivalVoters } = cast;
  if (rival === undefined) return undefined;
  if (rivalVoters.length > 0) splitVote(raft, rival, rivalVoters, candidate);
  if (!reign.hasRival) return undefined;
  if (!isStaying && places.chance(0.6)) evenOutTerms(raft, [rival, candidate]);
  return holdCampaign(raft, rival, voters, places.chance(0.5));
}

/**
 * Plays the reigns for their safety alone: a check stops at its first failure, so a run without progress would hide an unsafe one.
 * A last leader reaches all nodes, which shows what the others have lost.
 */
export function playForSafety(raft: Raft, all: readonly Reign[]): void {
  const { ids } = raft.run;
  const last: Reign = {
    ...PLAIN,
    order: all.at(-1)?.order.toReversed() ?? ids,
    seed: 0,
    reads: all.some(({ reads }) => reads),
    repeats: all.some(({ repeats }) => repeats),
    followers: ids.length,
  };
  play(raft, [...all, last]);
  expectOneBank(raft);
  // Replicas that do nothing are safe.
  if (raft.outcomes.last === 0) expectCommit(new Raft({ isLossless: true }), 'In a reliable network');
}
