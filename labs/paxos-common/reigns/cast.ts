import { diceOf, formatNodes, type Message, type NodeId, type Scenario } from 'harness/author';
import { roundOf } from '../messages.ts';
import { quorumOf } from '../quorum.ts';
import type { PaxosReign, Share } from './reign.ts';

/** Who does what in a reign. Promisers and voters get their messages in this order. */
export interface Cast {
  readonly leader: NodeId;
  readonly promisers: readonly NodeId[];
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
  /** The leader, the promisers and the voters. */
  readonly circle: readonly NodeId[];
  /** The node that a reign's `one` stands for. */
  readonly one: NodeId;
}

/** `ranked` are all nodes, those first that should promise. */
export function castOf(reign: PaxosReign, leader: NodeId, ranked: readonly NodeId[]): Cast {
  const dice = diceOf(reign.seed, 'cast');
  const quorum = quorumOf(ranked.length);
  const sizes = { none: 0, one: 1, 'too-few': quorum - 1, quorum, all: ranked.length };
  const take = (share: Share, ids: readonly NodeId[], isLeaderLast: boolean): readonly NodeId[] => {
    const others = ids.filter((id) => id !== leader);
    const chosen = (isLeaderLast ? [...others, leader] : [leader, ...others]).slice(0, sizes[share]);
    return ids.filter((id) => chosen.includes(id));
  };
  const one = dice.pick(...reign.order);
  // If its own acceptor never hears of a round, only the proposer can remember it.
  const isOutside = dice.chance(reign.comesBack ? 0.6 : 0.1);
  const promisers = take(reign.promisers, ranked, isOutside);
  // A node that votes without a promise must reject older accepts too.
  const others = reign.oldAccepts === 'after' ? ranked.toReversed() : dice.shuffle(ranked);
  const voters = reign.hasOtherVoters
    ? take(reign.voters, others, isOutside || dice.chance(0.2))
    : take(reign.voters, ranked, isOutside);
  return {
    leader,
    // Late promises are those with the newest votes.
    promisers: reign.promisers === 'all' ? promisers : dice.shuffle(promisers),
    voters,
    learners: { none: [], leader: [leader], one: [one], all: ranked }[reign.learners],
    circle: [...new Set([leader, ...promisers, ...voters])],
    one,
  };
}

/** From now on, only the messages of this reign arrive, and prepares only from `minRound` on. */
export function connect(run: Scenario, reign: PaxosReign, cast: Cast, minRound: number): void {
  const { leader, promisers, voters, learners, circle, one } = cast;
  const losses = diceOf(reign.seed, 'losses');
  const isNews = (from: NodeId, to: NodeId): boolean =>
    ({
      none: false,
      'to-one': to === one,
      'with-one': to === one || from === one,
      quorum: circle.includes(from) && circle.includes(to),
      all: true,
    })[reign.news];
  /** In ms, or 0 if the message is lost. */
  const delayOf = (from: NodeId, to: NodeId, message: Message): number => {
    switch (message.type) {
      case 'prepare':
        return from === leader && roundOf(message) >= minRound ? promisers.indexOf(to) + 1 : 0;
      case 'accept':
        return from === leader && !(reign.losesAccepts && losses.chance(0.3)) ? voters.indexOf(to) + 1 : 0;
      case 'promise':
        return Number(to === leader);
      case 'learn':
        return Number(learners.includes(to));
      default:
        return Number(from === to || isNews(from, to));
    }
  };
  run.route(formatCast(reign, cast), (from, to, message) => {
    const delay = delayOf(from, to, message);
    if (delay === 0) return [];
    // Copies of the student's own messages could multiply, if each one gets an answer.
    const isAnswer = message.type === 'promise' || message.type === 'learn';
    if (reign.duplicates === 'none' || !isAnswer) return [delay];
    return [delay, reign.duplicates === 'later' ? delay + run.ids.length : delay];
  });
}

function formatCast(
  { duplicates, losesAccepts }: PaxosReign,
  { leader, promisers, voters, learners }: Cast,
): string {
  const format = (ids: readonly NodeId[]): string =>
    ids.length === 0 ? 'no node' : formatNodes(ids.toSorted());
  const accepts = `${losesAccepts ? 'some' : 'its'} accepts ${format(voters)}`;
  const twice = duplicates === 'none' ? '' : '; promises and learns arrive twice';
  return `the prepares of node ${leader} reach ${format(promisers)}, ${accepts}, and learns ${format(learners)}${twice}`;
}
