/** The reigns of Raft. No message is forged, and no sequence of reigns is written down. */
import {
  type Reign as AnyReign,
  type Dice,
  diceOf,
  type fc,
  formatNodes,
  type NodeId,
  type ReignDice,
  reigns as reignsOf,
} from 'harness/author';
import {
  type Bursts,
  drawWorkload,
  LAST_WORKLOAD,
  Workload,
  type WorkloadFields,
} from '../../../bank-common/workload.ts';
import type { Position } from '../interface.ts';
import { Raft } from '../runs.ts';
import {
  campaign,
  contest,
  drain,
  evenOutTerms,
  holdCampaign,
  redeliver,
  redeliverAnswers,
  redeliverRequests,
  redeliverTerm,
  splitVote,
} from './campaigns.ts';
import { isAhead, START } from './entries.ts';
import { expectCommit, expectOneBank } from './expectations.ts';
import { Lag, type LagFields } from './lag.ts';

/** The first suitable node in `order` is the candidate. The next ones are its voters. Its followers are these, or any nodes. */
export interface Reign extends AnyReign, WorkloadFields, LagFields {
  /** The last leader goes on, if it still believes that it leads. */
  readonly stays: boolean;
  /** Before the reign, this many nodes campaign at once. */
  readonly contenders: number;
  /** Choose the candidate and its voters without looking at their logs. Otherwise it is a new one that should win. */
  readonly isBlind: boolean;
  /** Another node times out first, but its requests for votes arrive only after this reign. */
  readonly hasRival: boolean;
  /** First, the leader reaches all nodes for this many heartbeats, with a request and perhaps a read for each. One follower may lose messages in either direction. */
  readonly calmBeats: number;
  /** Clients ask only when a follower has confirmed something, and from then on its messages are lost. */
  readonly areRequestsLate: boolean;
  /** How many nodes get the leader's entries, and in at most how many messages each. */
  readonly followers: number;
  readonly messages: number;
  /** Each number picks an earlier message, which arrives again. */
  readonly late: readonly number[];
  /** The followers' answers are lost. */
  readonly losesAnswers: boolean;
  /** Earlier answers reach the leaders again. */
  readonly oldAnswers: boolean;
  /** A node crashes in a handler that stores something. */
  readonly crashes: boolean;
  /** These nodes restart in the end. */
  readonly restarts: readonly NodeId[];
  /**
   * First, another node gets the votes of this term that the candidate doesn't need. Or it leads an earlier term and gets a request, but
   * its entries arrive only after the restarts.
   */
  readonly loserGets?: 'spare-votes' | 'lead' | undefined;
  /** Afterwards, a node that should be behind stands, and asks all nodes for their votes. If it wins, it gets a request. */
  readonly hasComeback?: true | undefined;
}

type ReignFields = Omit<Reign, keyof AnyReign>;

export interface ReignOptions {
  /** By default, each run draws 3, 4 or 5. */
  readonly nodes?: number | readonly number[];
  readonly hasRestarts?: boolean;
  readonly maxRequests?: number;
  /** Clients read, and repeat their requests. */
  readonly hasSessions?: boolean;
  readonly bursts?: Bursts;
  /** In most reigns, followers fall behind and catch up. */
  readonly hasLags?: boolean;
  /** Most reigns have a loser that comes back. It takes five nodes to leave one with a voter or a follower of its own. */
  readonly hasComebacks?: boolean;
}

/** Node counts for bugs that need many reigns in a row. More nodes make such a sequence less likely. */
export const MOSTLY_THREE: readonly number[] = [3, 3, 3, 3, 3, 3, 4, 5];

/** The value of a reign's `messages` that sets no limit. */
const ENOUGH = 0;

/** A new leader gets one request, and nothing else happens. */
const PLAIN: Omit<ReignFields, 'followers'> = {
  ...LAST_WORKLOAD,
  reads: false,
  stays: false,
  contenders: 0,
  isBlind: false,
  hasRival: false,
  calmBeats: 0,
  areRequestsLate: false,
  messages: ENOUGH,
  late: [],
  losesAnswers: false,
  oldAnswers: false,
  crashes: false,
  restarts: [],
};

/** Draws the reigns of a run. The run's messages must take 1 ms. */
export function reigns({
  nodes,
  hasRestarts = false,
  maxRequests = 2,
  hasSessions = false,
  bursts = 'never',
  hasLags = false,
  hasComebacks = false,
}: ReignOptions = {}): fc.Arbitrary<readonly Reign[]> {
  return reignsOf<ReignFields>({
    ...(nodes !== undefined && { nodes: [nodes].flat() }),
    maxLength: hasComebacks ? 4 : hasLags ? 5 : hasSessions ? 6 : bursts === 'never' ? 12 : 5,
    draw: (dice) => {
      const { ids } = dice;
      // A bare majority exposes more bugs than a full one.
      const bare = Math.floor(ids.length / 2);
      const some = (): readonly NodeId[] => dice.shuffle(ids).slice(dice.below(ids.length));
      const { burst, hasOneClient, reads, repeats } = drawWorkload(dice, hasSessions, bursts);
      const fields: ReignFields = {
        burst,
        hasOneClient,
        reads,
        repeats,
        stays: dice.fault('stays', 0.3),
        contenders: dice.fault('contests', maxRequests === 0 ? 0.7 : hasRestarts ? 0.25 : 0.1)
          ? 2 + dice.below(ids.length - 1)
          : 0,
        isBlind: dice.chance(0.2),
        hasRival: dice.fault('rivals', hasRestarts ? 0.6 : 0.4),
        calmBeats: maxRequests > 0 && dice.fault('calm', hasSessions ? 0.5 : 0.15) ? dice.pick(1, 2, 4) : 0,
        requests: Math.min(
          maxRequests,
          dice.pick(0, 0, 1, 1, maxRequests, Number(hasSessions || bursts !== 'never')),
        ),
        areRequestsLate: dice.chance(0.25),
        followers: dice.pick(
          0,
          hasSessions ? bare : 0,
          hasSessions ? bare : 0,
          1,
          bare,
          bare,
          bare,
          ids.length - 1,
        ),
        messages: dice.chance(1 / 3) ? dice.pick(1, 2) : ENOUGH,
        late: dice.fault('late', 0.6)
          ? Array.from({ length: 1 + dice.below(3) }, () => dice.below(1000))
          : [],
        losesAnswers: dice.fault('answers', hasSessions ? 0.5 : 0.25),
        oldAnswers: dice.fault('answers', 0.9),
        crashes: hasRestarts && dice.fault('crashes', 0.4),
        restarts: hasRestarts && dice.chance(dice.style('restarts', 0.15, 0.5)) ? some() : [],
        ...(hasLags && {
          lagTurns: dice.chance(0.7) ? dice.pick(1, 2, 2, 2, 3, 5) : undefined,
          lagCrashes: (hasRestarts && dice.chance(0.6)) || undefined,
        }),
      };
      // Further faults would mostly end the reign before its loser can profit from a mistake.
      return hasComebacks ? { ...(dice.chance(0.2) ? fields : PLAIN), ...drawComeback(dice) } : fields;
    },
  });
}

function drawComeback(dice: ReignDice): Pick<Reign, 'followers'> & Partial<ReignFields> {
  const { ids } = dice;
  const bare = Math.floor(ids.length / 2);
  const loserGets = dice.pick(undefined, 'spare-votes', dice.index > 0 ? 'lead' : undefined);
  // Without a request, followers learn only the term. Only the term then makes them reject the loser's entries.
  const isIdle = loserGets === 'lead' && dice.chance(0.6);
  return {
    loserGets,
    hasComeback: dice.chance(loserGets === undefined ? 0.3 : 0.9) || undefined,
    requests: isIdle ? 0 : dice.pick(1, 1, 2),
    followers: isIdle ? ids.length - 1 : dice.pick(1, bare, loserGets === undefined ? 1 : bare),
    restarts: dice.chance(loserGets === 'lead' ? 0.9 : 0.3) ? ids : [],
  };
}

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

/** Serves the burst, and the requests of a calm phase. The last of `others` is the follower that loses messages. */
function leadCalmly(
  raft: Raft,
  workload: Workload,
  leader: NodeId,
  others: readonly NodeId[],
  reign: Reign,
): void {
  const { run } = raft;
  const dice = diceOf(reign.seed, 'calm');
  const weak = others.at(-1);
  const lossTo = dice.pick(0, 0, 0.3, 0.7, 1, 1);
  const lossFrom = dice.pick(0, 0, 0.3, 0.7, 1);
  const percent = (share: number): string => `${100 * share} %`;
  run.drop(
    `${percent(lossTo)} of the messages to node ${weak}, and ${percent(lossFrom)} of those from it`,
    (from, to) => from !== to && dice.chance(to === weak ? lossTo : from === weak ? lossFrom : 0),
  );
  const beat = (): void => {
    raft.hurry(leader);
    drain(raft, run.ids);
  };
  const wait = (isAnswered: () => boolean): void => {
    drain(raft, run.ids, isAnswered);
    for (let count = 0; count < 2 && !isAnswered(); count++) beat();
  };
  workload.serve({ ...reign, requests: 0 }, leader, dice, wait);
  for (let count = 0; count < reign.calmBeats; count++) {
    workload.serve({ ...reign, requests: 1 }, leader, dice, wait);
    workload.probe({ ...reign, repeats: false }, [leader], dice, () => drain(raft, run.ids));
    beat();
  }
  drain(raft, run.ids);
}

function lead(
  raft: Raft,
  workload: Workload,
  leader: NodeId,
  followers: readonly NodeId[],
  reign: Reign,
): void {
  const { run } = raft;
  const { areRequestsLate, messages, late } = reign;
  const dice = diceOf(reign.seed, 'requests');
  const counts = new Map<NodeId, number>();
  const allowed = messages === ENOUGH ? 'those' : `the first ${messages}`;
  const exception =
    followers.length === 0 ? '' : ` but ${allowed} between node ${leader} and ${formatNodes(followers)}`;
  run.drop(
    `all messages${exception}${reign.losesAnswers ? `, and all to node ${leader}` : ''}`,
    (from, to) => {
      if (from === to) return false;
      if (from !== leader) return to !== leader || !followers.includes(from) || reign.losesAnswers;
      counts.set(to, (counts.get(to) ?? 0) + 1);
      return !followers.includes(to) || (messages !== ENOUGH && (counts.get(to) ?? 0) > messages);
    },
  );
  const wait = (): void => drain(raft, [leader, ...followers]);
  const isCutShort = areRequestsLate && followers.length > 0;
  if (isCutShort) {
    const { confirmed } = raft.history.inTerm(raft.history.of(leader).ledTerm);
    raft.hurry(leader);
    drain(raft, [leader, ...followers], () => confirmed.size > 0);
    run.drop('all further messages', (from, to) => from !== to);
  }
  // A new leader's commit index may still be too low.
  const probesFirst = dice.chance(0.3);
  if (probesFirst) workload.probe(reign, raft.leaders, dice, wait);
  workload.serve(reign, leader, dice, wait);
  wait();
  if (followers.length > 0 && !isCutShort) {
    // The heartbeat repairs logs, and announces the commit index.
    raft.hurry(leader);
    wait();
  }
  if (!probesFirst) workload.probe(reign, raft.leaders, dice, wait);
  if (dice.chance(0.7) && redeliverRequests(raft, leader, followers)) wait();
  if (reign.oldAnswers) {
    redeliverAnswers(raft);
    wait();
  }
  redeliver(raft, late, run.ids);
}
