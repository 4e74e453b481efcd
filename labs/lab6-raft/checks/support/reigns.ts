/** Draws the reigns of Raft, which `play-reigns.ts` plays. No message is forged, and no sequence of reigns is written down. */
import {
  type Reign as AnyReign,
  type fc,
  type NodeId,
  type ReignDice,
  reigns as reignsOf,
} from 'harness/author';
import {
  type Bursts,
  drawWorkload,
  LAST_WORKLOAD,
  type WorkloadFields,
} from '../../../bank-common/workload.ts';
import type { LagFields } from './lag.ts';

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
export const ENOUGH = 0;

/** A new leader gets one request, and nothing else happens. */
export const PLAIN: Omit<ReignFields, 'followers'> = {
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
