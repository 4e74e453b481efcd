import type { Reign, ReignDice } from 'harness/author';

/** How many nodes take part in a phase. `too-few` is one less than a quorum. */
export type Share = 'none' | 'one' | 'too-few' | 'quorum' | 'all';

/** What one leader of Paxos achieves, and the faults that come with it. */
interface PaxosFields {
  /** A node starts a round above all others, or the next one that it would choose; or the last leader, or an earlier one, goes on. */
  readonly start: 'highest-round' | 'next-round' | 'stays' | 'returns';
  /** The promisers are the nodes with the oldest votes, so that a chosen value depends on as few of them as possible. */
  readonly picksOldest: boolean;
  /** The node with the oldest vote leads. */
  readonly lags: boolean;
  readonly promisers: Share;
  readonly voters: Share;
  /** Otherwise, the voters are chosen like the promisers. */
  readonly hasOtherVoters: boolean;
  readonly learners: 'none' | 'leader' | 'one' | 'all';
  /** Who gets messages of the student's own types: one node; one node, and those it writes to; promisers and voters; or all. */
  readonly news: 'none' | 'to-one' | 'with-one' | 'quorum' | 'all';
  /** Otherwise, earlier leaders go on trusting themselves. */
  readonly othersResign: boolean;
  readonly losesAccepts: boolean;
  readonly duplicates: 'none' | 'at-once' | 'later';
  /** The promises of earlier reigns arrive again. */
  readonly oldPromises: boolean;
  /** So do the learns: at the leader, or at a node that no quorum needs. */
  readonly oldLearns: 'none' | 'leader' | 'outsider';
  /** The accepts of the leader before arrive late: at the promisers before this leader's accepts, or at the voters after them. */
  readonly oldAccepts: 'none' | 'before' | 'after';
  /** So many times, a node gets the earlier messages of some type again. */
  readonly floods: number;
  /** So many times, the timers of the nodes fire early. */
  readonly timeouts: number;
  /** A node crashes in a handler that stores something, and restarts at once. */
  readonly crashes: boolean;
  /** The leader restarts and goes on, and the promises of its old round arrive again. */
  readonly comesBack: boolean;
  /** Who restarts in the end. */
  readonly restarts: 'none' | 'one' | 'leader' | 'followers' | 'all';
}

export type PaxosReign = Reign & PaxosFields;

/** Whether this run has few extra faults. Some bugs only show after several undisturbed reigns in a row. */
export function isTidy(dice: ReignDice): boolean {
  return dice.style('tidy', true, false);
}

/** `choices` are the fields whose chances depend on the lab. */
export function drawReign(
  dice: ReignDice,
  hasDisk: boolean,
  choices: Pick<PaxosFields, 'start' | 'voters' | 'learners' | 'news'>,
): PaxosFields {
  const promisers = !isTidy(dice) && dice.chance(0.4) ? dice.pick('all', 'too-few') : 'quorum';
  const isShort = promisers === 'too-few' || choices.voters === 'too-few';
  const oldAccepts = dice.fault('old accepts', 0.7) ? dice.pick('before', 'after') : 'none';
  return {
    start: choices.start,
    voters: choices.voters,
    learners: choices.learners,
    news: choices.news,
    promisers,
    picksOldest: dice.chance(isTidy(dice) ? 0.8 : 0.5),
    lags: false,
    othersResign: !dice.chance(dice.style('rivals', 0.3, 1)),
    losesAccepts: !isTidy(dice) && dice.fault('loss', 0.3),
    // A message that counts twice, or in the wrong round, does harm only where it completes a quorum.
    duplicates: dice.fault('duplicates', isShort ? 0.7 : 0.2) ? dice.pick('at-once', 'later') : 'none',
    oldPromises: dice.fault('late', promisers === 'too-few' || choices.start === 'stays' ? 0.8 : 0.15),
    oldLearns: dice.fault('late', isShort ? 0.6 : 0.2) ? dice.pick('leader', 'outsider') : 'none',
    oldAccepts,
    hasOtherVoters: oldAccepts === 'after' || dice.chance(0.35),
    floods: dice.fault('late', 0.4) ? dice.pick(1, 2) : 0,
    timeouts: dice.fault('timeouts', isTidy(dice) ? 0.15 : 0.5) ? dice.pick(1, 1, 3) : 0,
    comesBack: hasDisk && dice.fault('comebacks', choices.voters === 'quorum' ? 0.6 : 0.15),
    crashes: hasDisk && dice.fault('crashes', 0.5),
    restarts:
      hasDisk && dice.chance(dice.style('restarts', 0.2, 0.5, 0.9))
        ? dice.pick('one', 'leader', 'followers', 'all')
        : 'none',
  };
}

/** A last leader hears the oldest quorum, and reaches all nodes. That shows what the earlier reigns have lost. */
export function lastReign(all: readonly Reign[]): PaxosReign {
  return {
    order: all.at(-1)?.order.toReversed() ?? [],
    seed: 0,
    start: 'highest-round',
    picksOldest: true,
    lags: false,
    promisers: 'quorum',
    voters: 'all',
    hasOtherVoters: false,
    learners: 'all',
    news: 'none',
    othersResign: true,
    losesAccepts: false,
    duplicates: 'none',
    oldPromises: false,
    oldLearns: 'outsider',
    oldAccepts: 'none',
    floods: 0,
    timeouts: 0,
    comesBack: false,
    crashes: false,
    restarts: 'none',
  };
}
