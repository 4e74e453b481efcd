import {
  type Dice,
  diceOf,
  type fc,
  nodeCountOf,
  recordSent,
  reigns as reignsOf,
  type SentMessage,
} from 'harness/author';
import { bankByAccount } from '../../../bank-common/bank-model.ts';
import {
  burstIndex,
  drawWorkload,
  LAST_WORKLOAD,
  Workload,
  type WorkloadFields,
} from '../../../bank-common/workload.ts';
import { ManualLeaders } from '../../../paxos-common/manual-leaders.ts';
import type { Cast } from '../../../paxos-common/reigns/cast.ts';
import { Director, MAX_STEPS } from '../../../paxos-common/reigns/director.ts';
import { drawReign, isTidy, lastReign, type PaxosReign } from '../../../paxos-common/reigns/reign.ts';
import { MS, runBank, send } from '../runs.ts';
import { expectOneBank, mustServe } from './expectations.ts';

type BankReign = PaxosReign & WorkloadFields;

interface ReignOptions {
  /** The check comes after the stage of the disk, and so after that of repeated requests. */
  readonly hasDisk?: boolean;
  /** An early reign serves many requests. */
  readonly isLong?: boolean;
  readonly nodes?: readonly number[];
}

/** A reign in which a bare quorum decides. */
const SERVED: Partial<PaxosReign> = {
  start: 'highest-round',
  promisers: 'quorum',
  voters: 'quorum',
  hasOtherVoters: false,
  learners: 'all',
  losesAccepts: false,
  duplicates: 'none',
  crashes: false,
  comesBack: false,
};

export function reigns({
  hasDisk = false,
  isLong = false,
  nodes,
}: ReignOptions = {}): fc.Arbitrary<readonly BankReign[]> {
  return reignsOf({
    maxLength: isLong ? 4 : 6,
    ...(nodes && { nodes }),
    draw: (dice) => {
      const workload = {
        ...drawWorkload(dice, hasDisk, isLong ? 'always' : 'never'),
        requests: dice.pick(1, 1, 1, 0, 2, 3),
      };
      const reign = drawReign(dice, hasDisk, {
        start: dice.chance(0.45)
          ? dice.pick('stays', 'stays', 'stays', 'stays', 'returns', 'returns', 'next-round')
          : 'highest-round',
        voters: dice.chance(isTidy(dice) ? 0.15 : 0.55)
          ? dice.pick('too-few', 'too-few', 'one', 'none', 'all')
          : 'quorum',
        learners: dice.chance(isTidy(dice) ? 0.05 : 0.25) ? 'none' : dice.pick('leader', 'all'),
        news: dice.chance(dice.style('news', 0.2, 0.9))
          ? dice.pick('quorum', 'quorum', 'all', 'all', 'with-one')
          : 'none',
      });
      // The nodes outside of the quorum fall behind.
      if (workload.burst > 0) return { ...reign, ...workload, ...SERVED, news: 'quorum' };
      if (isLong && dice.index === burstIndex(dice) + 1 && dice.chance(0.6))
        return { ...reign, ...workload, ...SERVED, picksOldest: true, lags: true };
      // With two open requests, the next leader can give the second one an earlier slot too.
      const leavesTwoOpen = workload.repeats && reign.voters === 'too-few';
      // Replicas tell each other how far they are when a timer fires.
      const isPolling = reign.news === 'with-one' || (reign.news === 'all' && dice.chance(0.3));
      return {
        ...reign,
        ...workload,
        ...(leavesTwoOpen && { requests: dice.pick(2, 3) }),
        ...(isPolling && { timeouts: Math.max(1, reign.timeouts) }),
      };
    },
  });
}

/** Reigns that succeed, while all earlier leaders go on trusting themselves, hear of some decisions, and get reads. */
export function reignsWithOldLeaders(): fc.Arbitrary<readonly BankReign[]> {
  return reignsOf({
    maxLength: 5,
    nodes: [3, 3, 3, 4, 5],
    draw: (dice) => ({
      ...drawReign(dice, false, {
        start: dice.pick('highest-round', 'highest-round', 'stays'),
        voters: dice.pick('quorum', 'quorum', 'quorum', 'all'),
        learners: 'all',
        news: dice.pick('quorum', 'quorum', 'all', 'none'),
      }),
      ...drawWorkload(dice, true, 'never'),
      promisers: 'quorum' as const,
      othersResign: false,
      timeouts: 0,
      requests: 1,
      reads: !dice.chance(0.2),
    }),
  });
}

/** Node 2 misses so many requests, and then leads with one of the others. */
export function lagBy(burst: number): readonly BankReign[] {
  const reign = {
    ...lastReign([]),
    ...LAST_WORKLOAD,
    ...SERVED,
    order: [0, 1, 2],
    oldLearns: 'none',
  } as const;
  return [
    { ...reign, burst, news: 'quorum' },
    { ...reign, lags: true },
  ];
}

/** Plays the reigns. Without sessions, the requests change nothing, because they may still be executed twice. */
export function playReigns(
  all: readonly BankReign[],
  {
    hasDisk = false,
    hasSessions = hasDisk,
  }: { readonly hasDisk?: boolean; readonly hasSessions?: boolean } = {},
): void {
  const sent: SentMessage[] = [];
  const leaders = new ManualLeaders();
  const setting = { nodes: nodeCountOf(all), delay: 1, hasDisk, excusesTransfer: true };
  const bank = runBank({ ...setting, maxSteps: MAX_STEPS, monitor: recordSent(sent) }, leaders.election);
  const { run, outcomes } = bank;
  const director = new Director({ run, sent, leaders, ms: MS, canLead: () => true });
  const workload = new Workload(outcomes, (to, val) => send(bank, to, val), hasSessions);
  const serve = (reign: BankReign, cast: Cast, dice: Dice): void => {
    const canDecide =
      reign.start !== 'returns' &&
      !reign.losesAccepts &&
      cast.learners.includes(cast.leader) &&
      [reign.promisers, reign.voters].every((share) => share === 'quorum' || share === 'all');
    const wait = (isAnswered: () => boolean): void => {
      const { length } = sent;
      director.wait(cast, () =>
        canDecide ? isAnswered() : sent.length > length || director.hasSent(0, cast.leader, 'accept'),
      );
    };
    workload.serve(reign, cast.leader, dice, wait);
    // The answers of old leaders are more likely to be wrong, and cost fewer steps.
    const believers = run.ids.filter(
      (id) => leaders.trustsItself(id) && (id !== cast.leader || dice.chance(0.5) || reign.repeats),
    );
    workload.probe(reign, believers, dice, () => director.wait(cast));
  };
  run.start();
  const repeats = all.some(({ burst }) => burst > 0);
  run.playReigns<BankReign>(
    [...all, { ...lastReign(all), ...LAST_WORKLOAD, repeats, news: 'quorum' }],
    (reign) => {
      const { last } = outcomes;
      director.play(reign, (cast) => serve(reign, cast, diceOf(reign.seed, 'requests')));
      return outcomes.last > last;
    },
  );
  expectOneBank({ ...bank, model: bankByAccount });
  if (outcomes.last === 0) mustServe();
}
