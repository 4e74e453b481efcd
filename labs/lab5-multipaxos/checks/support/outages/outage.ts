/** What is drawn for a run with outages. Each reign pairs a change of the replicas with faults that begin at one of its slots. */
import { type Dice, type fc, type NodeId, type Reign, type ReignDice, reigns } from 'harness/author';
import type { WorkloadFields } from '../../../../bank-common/workload.ts';
import { ALPHA, quorumOf } from '../../interface.ts';

/**
 * `minority` are as many followers as a quorum can spare. `old` are the replicas that leave, and `new` those that join; if there are
 * none, those that stay. `same` are the nodes that were cut off in the reign before.
 */
export type Group =
  | 'none'
  | 'leader'
  | 'minority'
  | 'old'
  | 'new'
  | 'one-new'
  | 'other-new'
  | 'any'
  | 'same'
  | 'all';

export type Change = 'grows' | 'adds-two' | 'shrinks' | 'swaps-one' | 'keeps-one' | 'replaces';

interface OutageFields extends WorkloadFields {
  /** How many nodes are not replicas at first. Only the first reign's number counts. */
  readonly spares: number;
  /** Before the reign, the replicas must recover without a client, and get the time to forget their log. */
  readonly rests: boolean;
  readonly hasNewLeader: boolean;
  /** First, only the minority votes for a request. Then it is cut off, and the others fill that slot in a higher round. */
  readonly outvotes: boolean;
  /** These requests to reconfigure arrive at once. */
  readonly changes: readonly Change[];
  /** The faults begin when this many more slots are executed. */
  readonly afterSlots: number;
  /** These nodes reach only each other, and elect a leader of their own. */
  readonly cut: Group;
  /** Which other messages are lost. `news` are those of the student's own types. With `some` and `parts`, others arrive twice or late. */
  readonly loses: 'none' | 'prepare' | 'accept' | 'news' | 'some' | 'parts';
  /** The messages of one replica, a new one if there is any, take this much longer, in ms. */
  readonly slowMs?: number | undefined;
  /** Each of these nodes restarts when it has executed this many more slots, or in a handler that stores something, or else in the end. */
  readonly restarts: Group;
  readonly restartsAfter: number;
  readonly crashesInHandler: boolean;
  /** How long the faults last, in units of `ms`, and whether the leaders get a request in each. */
  readonly ticks: number;
  readonly isBusy: boolean;
  /** The requests for several accounts are spread over that time. */
  readonly spreadsRequests?: true | undefined;
  /**
   * The power fails when the nodes have sent this many characters, or else in the end. Only a bare majority comes back, and must recover
   * from its disks. This replaces `staysDown`.
   */
  readonly powerFailsAfter?: number | undefined;
  /** Afterwards, the missing messages arrive after all, or copies of old ones do. */
  readonly late: 'none' | 'missing' | 'copies';
  /** Just before, each leader starts a new round. */
  readonly renewsRound?: true | undefined;
  /**
   * When the faults end, these nodes crash, as far as a majority is left, and the others must recover without them. `sender` is the
   * node whose message was lost last, so it can't repeat it.
   */
  readonly staysDown: 'none' | 'cut' | 'old' | 'sender';
  /** At the very end, the leader crashes just after an answer, and the next one's first messages of this type are lost. */
  readonly failover: 'none' | 'prepare' | 'accept';
}

export type Outage = Reign & OutageFields;

/** What the runs of a check may use: only the required parts, changes of the replicas, or these with a state of several parts. */
export type Scope = 'fixed-replicas' | 'changes' | 'large-state';

export function outages(scope: Scope): fc.Arbitrary<readonly Outage[]> {
  return reigns(
    {
      'fixed-replicas': { nodes: [3, 3, 3, 4, 5], maxLength: 3, draw: drawOutage },
      changes: { nodes: [4, 5, 5, 5, 6], maxLength: 3, draw: drawChange },
      // A large state takes long to build, so more reigns share it.
      'large-state': { nodes: [4], maxLength: 12, draw: drawTransfer },
    }[scope],
  );
}

function drawOutage(dice: ReignDice): OutageFields {
  return {
    spares: 0,
    rests: dice.chance(0.5),
    hasNewLeader: dice.chance(0.5),
    outvotes: dice.chance(0.25),
    changes: [],
    requests: dice.pick(1, 1, 0, 2, ALPHA + 1),
    burst: dice.chance(0.06) ? dice.size() : 0,
    hasOneClient: dice.style('clients', false, true),
    reads: dice.chance(0.3),
    repeats: dice.chance(0.4),
    afterSlots: dice.pick(0, 0, 1),
    cut: dice.pick('none', 'leader', 'minority', 'minority', 'any', 'same'),
    loses: dice.chance(0.4) ? dice.pick('prepare', 'accept', 'news', 'news', 'some') : 'none',
    restarts: dice.chance(0.6) ? dice.pick('all', 'leader', 'any') : 'none',
    restartsAfter: dice.pick(1, ALPHA, ALPHA, 99),
    crashesInHandler: dice.chance(0.25),
    ticks: dice.pick(0, 1, 2, 2, 3),
    isBusy: dice.chance(0.2),
    late: dice.pick('none', 'none', 'none', 'missing', 'copies'),
    staysDown: dice.pick('none', 'none', 'none', 'cut', 'sender'),
    failover: dice.pick('none', 'prepare', 'accept'),
    slowMs: dice.chance(0.2) ? dice.pick(3, 30, 90) : undefined,
    powerFailsAfter: dice.chance(0.25) ? dice.below(dice.pick(2000, 10_000)) : undefined,
    renewsRound: dice.chance(0.7) || undefined,
  };
}

const ONLY_LATE_VOTES: Partial<OutageFields> = {
  rests: false,
  outvotes: true,
  late: 'missing',
  loses: 'none',
  staysDown: 'none',
  powerFailsAfter: undefined,
};

function drawChange(dice: ReignDice): OutageFields {
  const outage = drawOutage(dice);
  const change = (): Change =>
    dice.pick('grows', 'shrinks', 'swaps-one', 'keeps-one', 'replaces', 'replaces');
  const drawn: OutageFields = {
    ...outage,
    spares: dice.pick(0, 0, 1, 2, 2, 2, 3, 3),
    rests: dice.chance(0.7),
    outvotes: dice.chance(0.1),
    changes: dice.chance(0.25) ? [change(), change()] : [change()],
    requests: dice.chance(0.6) ? outage.requests : 0,
    burst: dice.chance(0.2) ? outage.burst : 0,
    afterSlots: dice.pick(0, 0, 1, ALPHA - 1, ALPHA, ALPHA),
    cut: dice.pick(outage.cut, outage.cut, 'minority', 'new', 'new', 'one-new', 'other-new'),
    restarts: dice.pick(outage.restarts, outage.restarts, outage.restarts, 'old', 'new'),
    staysDown: dice.chance(0.3) ? 'old' : outage.staysDown,
    failover: dice.chance(0.2) ? outage.failover : 'none',
  };
  // Without spares, the quorum shrinks, which is where late votes matter. Further faults would only keep them from arriving.
  return dice.index === 0 && drawn.spares === 0 && dice.chance(0.8)
    ? { ...drawn, ...ONLY_LATE_VOTES }
    : drawn;
}

/** One replica builds the state. Later, two of three go on without the new one, so the state changes while it is sent. */
function drawTransfer(dice: ReignDice): OutageFields {
  return {
    ...drawOutage(dice),
    spares: dice.ids.length - 1,
    rests: true,
    outvotes: false,
    changes: [dice.index === 0 ? 'adds-two' : 'swaps-one'],
    burst: 0,
    afterSlots: 0,
    cut: 'none',
    loses: dice.chance(0.9) ? 'parts' : 'none',
    restarts: dice.pick('none', 'none', 'new', 'all'),
    staysDown: dice.pick('none', 'sender'),
    slowMs: dice.pick(undefined, 30, 30, 60, 90),
    powerFailsAfter: dice.chance(0.5) ? dice.below(80_000) : undefined,
    ticks: dice.pick(2, 3, 4),
    isBusy: dice.chance(0.9),
    spreadsRequests: dice.chance(0.9) || undefined,
  };
}

/**
 * `current` begins with the leader. The replicas at its end know least, and stay, so that old and new quorums often don't overlap. A set
 * without spares can only shrink, and one of a single replica can't.
 */
export function nextReplicas(
  change: Change,
  current: readonly NodeId[],
  spares: readonly NodeId[],
  dice: Dice,
): readonly NodeId[] {
  const added = spares.slice(0, dice.pick(1, 2, 2, 3));
  const kept = (dice.chance(0.4) ? current : [...current.slice(1), ...current.slice(0, 1)]).toReversed();
  const shrunk = kept.slice(0, Math.min(current.length - 1, dice.pick(3, 3, 3, 2, 2, 1, 4)));
  const next = {
    grows: [...current, ...added],
    'adds-two': [...current, ...spares.slice(0, 2)],
    shrinks: shrunk.length > 0 ? shrunk : added,
    'swaps-one': [...kept.slice(0, -1), ...added.slice(0, 1)],
    'keeps-one': [...current.slice(-1), ...added],
    replaces: added,
  }[spares.length > 0 ? change : 'shrinks'];
  // A list may name a node twice.
  return dice.chance(0.15) ? [...next, ...next.slice(0, 2)] : next;
}

/** `current` begins with the leader, `all` are in a random order, and `cut` are the nodes that the reign before cut off. */
export function groupsOf(
  current: readonly NodeId[],
  next: readonly NodeId[],
  all: readonly NodeId[],
  cut: readonly NodeId[],
): Readonly<Record<Group, readonly NodeId[]>> {
  const only = (set: readonly NodeId[], other: readonly NodeId[]): readonly NodeId[] => {
    const members = all.filter((id) => set.includes(id));
    const own = members.filter((id) => !other.includes(id));
    return own.length > 0 ? own : members;
  };
  const joining = only(next, current);
  return {
    none: [],
    leader: current.slice(0, 1),
    minority: current.slice(quorumOf(current.length)),
    old: only(current, next),
    new: joining,
    'one-new': joining.slice(0, 1),
    'other-new': joining.slice(1),
    any: all.slice(0, all.length / 2),
    same: cut,
    all,
  };
}
