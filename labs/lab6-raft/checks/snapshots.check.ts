import { checksOf, nodeCountOf, type Property, property, requirement } from 'harness/author';
import { MS, serve } from '../../bank-common/clients.ts';
import { expectNoGrowth, usageOf } from '../../bank-common/growth.ts';
import { deposit, deposits, orders } from '../../bank-common/transactions.ts';
import { request } from '../../bank-common/types.ts';
import type { Lab6 } from './interface.ts';
import { NEVER, Raft, snapshotDistances } from './runs.ts';
import { attack, attacks } from './support/attack.ts';
import { expectCalm } from './support/calm.ts';
import { drain } from './support/campaigns.ts';
import { expectDiscardedLog } from './support/discarded-log.ts';
import {
  electSoon,
  expectAgreement,
  expectAnswer,
  expectCaughtUp,
  expectOneBank,
  expectReads,
  expectRecovery,
  expectRepeatedAnswer,
  expectServed,
  expectSnapshots,
} from './support/expectations.ts';
import { playLateMessages } from './support/late-messages.ts';
import { outages, playOutages } from './support/outages.ts';
import { PASTS_WITH_SNAPSHOTS } from './support/pasts.ts';
import { play, playForSafety } from './support/play-reigns.ts';
import { reigns } from './support/reigns.ts';

const check = checksOf<Lab6>('snapshots');
const stage = 'snapshots';
const NODE_COUNTS = [3, 3, 3, 3, 3, 4, 5, 5];
const MAX_REPEATED = 12;
const FIRST = request(100, 1, 'a', deposit(50));

/** One run with a snapshot after each entry. If that shows harm, it is repeated without snapshots. */
function scripted(run: (snapshotEvery: number) => void): Property<Lab6> {
  return property([snapshotDistances(1)], (_student, snapshotEvery) => run(snapshotEvery), { runs: 1 });
}

/** A session that a snapshot has lost shows only when its client asks again. */
function repeatRequests(raft: Raft): void {
  for (const leader of raft.leaders) {
    for (const { val } of raft.asked.slice(-MAX_REPEATED)) raft.send(leader, val);
    drain(raft, raft.run.ids);
    raft.hurry(leader);
    drain(raft, raft.run.ids);
  }
  expectOneBank(raft);
}

function hasRestored({ run }: Raft): boolean {
  return run.ids.some((id) => run.last(id, 'restore') !== undefined);
}

check(
  'sn-bounded',
  { title: 'Memory and storage don’t grow with the log', points: 2, stage, requires: ['6.31'] },
  () => {
    const raft = new Raft({ hasDisk: true, snapshotEvery: 10 });
    const { run } = raft;
    const sizesAfter = (count: number, firstId: number) => {
      expectServed(
        raft,
        'In a reliable network',
        serve(run, [deposits(count / 2), deposits(count / 2)], { firstId }),
      );
      expectCaughtUp(raft, 'In a reliable network');
      run.runFor(2 * MS);
      return run.ids.flatMap((id) => [usageOf(run, id, 'memory'), usageOf(run, id, 'storage')]);
    };
    electSoon(raft, 'In a reliable network');
    const before = sizesAfter(30, 100);
    const after = sizesAfter(150, 102);
    // The limit leaves room to keep up to `snapshotEvery` covered entries, for followers that lag.
    requirement('6.31', () => expectNoGrowth(before, after, 5000, 'after 150 more requests'));
  },
);

check(
  'sn-restart',
  {
    title: 'Replicas restart from their snapshots, with the sessions',
    points: 1,
    stage,
    isBasic: true,
    requires: ['6.32'],
  },
  scripted((snapshotEvery) => {
    const raft = new Raft({ hasDisk: true, snapshotEvery });
    expectRepeatedAnswer(raft, 'In a reliable network', FIRST);
    expectAgreement(raft, 'In a reliable network');
    for (const when of ['After a crash of all nodes', 'After another crash of all nodes']) {
      expectRecovery(raft);
      expectRepeatedAnswer(raft, when, FIRST);
    }
    expectAgreement(raft, 'In the end');
    expectSnapshots(snapshotEvery);
  }),
);

check(
  'sn-install',
  {
    title: 'A follower that lags gets the snapshot, and can lead with it',
    points: 1,
    stage,
    isBasic: true,
    requires: ['6.32', '6.33', '6.35'],
  },
  scripted((snapshotEvery) => {
    for (const { times, restarts } of [
      { times: 1, restarts: false },
      { times: 1, restarts: true },
      { times: 3, restarts: false },
    ]) {
      const raft = new Raft({ hasDisk: true, snapshotEvery: times * snapshotEvery });
      const { run } = raft;
      const leader = electSoon(raft, 'In a reliable network');
      const [behind = 0] = raft.others(leader);
      run.cut(leader, behind);
      expectRepeatedAnswer(raft, 'While one follower is cut off', FIRST);
      for (const _ of [1, 2, 3]) expectAnswer(raft, 'While one follower is cut off', raft.submit(leader));
      run.heal();
      raft.hurry(leader);
      expectCaughtUp(raft, 'When the network has healed');
      run.runFor(MS / 2);
      if (restarts) run.crash(behind);
      run.crash(leader);
      run.start(behind);
      raft.hurry(behind);
      run.runFor(MS / 2);
      expectRepeatedAnswer(raft, 'After the leader crashed', FIRST);
      expectAgreement(raft, 'After the leader crashed');
      expectReads(raft, 'In the end');
    }
    expectSnapshots(snapshotEvery);
  }),
);

check(
  'sn-replaces-log',
  {
    title: 'A snapshot replaces a longer log that conflicts with it',
    points: 1,
    stage,
    requires: ['6.33', '6.35'],
  },
  scripted((snapshotEvery) => {
    const raft = new Raft({ delay: 1, hasDisk: true, snapshotEvery });
    const { run } = raft;
    const old = electSoon(raft, 'In a reliable network');
    run.isolate(old);
    for (const _ of [1, 2, 3, 4, 5]) raft.submit(old);
    const second = electSoon(raft, 'Without the old leader', raft.others(old));
    for (const _ of [1, 2]) expectAnswer(raft, 'Without the old leader', raft.submit(second));
    raft.hurry(second);
    expectCaughtUp(raft, 'Without the old leader', raft.others(old));
    run.crash(second);
    run.heal();
    expectAgreement(raft, 'After the second leader crashed');
    if (snapshotEvery === NEVER) return;
    for (const restarts of [false, true]) expectDiscardedLog(restarts);
    expectSnapshots(snapshotEvery);
  }),
);

check(
  'sn-late-messages',
  {
    title: 'No old message takes a follower back, even after a snapshot or a restart',
    points: 2,
    stage,
    requires: ['6.32', '6.33', '6.34', '6.35', '6.36'],
  },
  property(
    [PASTS_WITH_SNAPSHOTS, snapshotDistances(1, 2)],
    (_student, past, snapshotEvery) => {
      const raft = playLateMessages(past, { snapshotEvery, hasSessions: true });
      if (!hasRestored(raft)) expectSnapshots(snapshotEvery);
    },
    { runs: 300 },
  ),
);

check(
  'sn-reigns',
  {
    title: 'Snapshots lose nothing, however short the reigns are',
    points: 2,
    stage,
    requires: ['6.32', '6.33', '6.34', '6.35', '6.36'],
  },
  property(
    [
      reigns({ nodes: NODE_COUNTS, hasRestarts: true, hasLags: true, maxRequests: 4 }),
      snapshotDistances(1, 3),
    ],
    (_student, all, snapshotEvery) => {
      const raft = new Raft({ nodes: nodeCountOf(all), delay: 1, hasDisk: true, snapshotEvery });
      const slow = play(raft, all);
      expectCalm(raft);
      // If the leader can commit without a follower that is stuck, its next snapshot may rescue that one.
      const spare = slow === undefined ? [] : raft.others(slow, ...raft.leaders);
      for (const id of spare.slice(0, raft.run.ids.length - raft.history.majority)) raft.run.crash(id);
      expectAgreement(raft, 'When faults have stopped');
      repeatRequests(raft);
      if (!hasRestored(raft)) expectSnapshots(snapshotEvery);
    },
    { runs: 90 },
  ),
);

check(
  'sn-sessions',
  {
    title: 'Snapshots keep all balances and sessions through calm and short reigns',
    points: 0,
    stage,
    requires: ['6.32', '6.33', '6.34', '6.35', '6.36'],
  },
  property(
    [
      reigns({
        nodes: NODE_COUNTS,
        hasRestarts: true,
        hasLags: true,
        hasSessions: true,
        bursts: 'half',
        maxRequests: 4,
      }),
      snapshotDistances(2, 6),
    ],
    (_student, all, snapshotEvery) =>
      playForSafety(new Raft({ nodes: nodeCountOf(all), delay: 1, hasDisk: true, snapshotEvery }), all),
    { runs: 36 },
  ),
);

check(
  'sn-outages',
  {
    title: 'After a long outage, a follower can take over with a snapshot',
    points: 1,
    stage,
    requires: ['6.32', '6.33', '6.34', '6.35', '6.36'],
  },
  property(
    [outages, snapshotDistances(2, 8)],
    (_student, seed, snapshotEvery) => {
      if (!hasRestored(playOutages(seed, snapshotEvery))) expectSnapshots(snapshotEvery);
    },
    { runs: 24 },
  ),
);

check(
  'sn-adversary',
  {
    title: 'With snapshots, clients see one bank under faults',
    points: 2,
    stage,
    requires: ['6.32', '6.33', '6.34', '6.35', '6.36'],
  },
  property(
    [attacks(5 * MS), orders(3, 8), snapshotDistances(1, 3)],
    (_student, schedule, wanted, snapshotEvery) => {
      const raft = new Raft({ schedule, hasDisk: true, snapshotEvery });
      serve(raft.run, wanted, { retryAfter: MS / 2, giveUpAfter: 3 * MS, pause: MS / 4 });
      attack(raft, { withRequests: false });
      expectCalm(raft);
      expectReads(raft, 'When faults have stopped');
      expectCaughtUp(raft, 'When faults have stopped');
      expectRecovery(raft);
      if (!hasRestored(raft)) expectSnapshots(snapshotEvery);
    },
    { runs: 16 },
  ),
);
