import { checksOf, nodeCountOf, property } from 'harness/author';
import { MS } from '../../bank-common/clients.ts';
import type { Lab6 } from './interface.ts';
import { NEVER, Raft } from './runs.ts';
import { attack, attacks } from './support/attack.ts';
import { expectCalm } from './support/calm.ts';
import { campaign, holdCampaign } from './support/campaigns.ts';
import {
  electSoon,
  expectAgreement,
  expectAnswer,
  expectCommit,
  expectRecovery,
} from './support/expectations.ts';
import { playLateMessages } from './support/late-messages.ts';
import { PASTS_WITHOUT_SNAPSHOTS } from './support/pasts.ts';
import { playForSafety } from './support/play-reigns.ts';
import { MOSTLY_THREE, reigns } from './support/reigns.ts';

const check = checksOf<Lab6>('raft');
const stage = 'persistence';

check(
  'ps-all-restart',
  {
    title: 'The bank survives a restart of all replicas',
    points: 3,
    stage,
    isBasic: true,
    requires: ['6.26', '6.27'],
  },
  () => {
    const raft = new Raft({ hasDisk: true });
    for (const when of ['In a reliable network', 'After a restart of all nodes']) {
      expectCommit(raft, when);
      expectRecovery(raft);
    }
    expectAgreement(raft, 'After two restarts of all nodes');
  },
);

check(
  'ps-only-copy',
  {
    title: 'An answered request survives on the leader alone, and on one follower alone',
    points: 2,
    stage,
    requires: ['6.25', '6.27'],
    hint: 'Two of three nodes had the entry when the client got its answer. All crash, and only one of the two comes back.',
  },
  () => {
    for (const survivor of ['follower', 'leader']) {
      const raft = new Raft({ hasDisk: true });
      const leader = electSoon(raft, 'In a reliable network');
      const [behind = 0, follower = 0] = raft.others(leader);
      raft.run.cut(leader, behind);
      expectAnswer(raft, 'While one follower is cut off', raft.submit(leader));
      raft.run.heal();
      expectRecovery(raft, survivor === 'leader' ? follower : leader);
    }
  },
);

check(
  'ps-deleted-entries',
  {
    title: 'Deleted entries don’t come back after a crash',
    points: 1,
    stage,
    requires: ['6.27'],
    hint: 'Deleting entries changes the log too. Store that, and load nothing beyond the end.',
  },
  () => {
    const raft = new Raft({ nodes: 5, delay: 1, hasDisk: true });
    const { run } = raft;
    const old = electSoon(raft, 'In a reliable network');
    const [stale = 0] = raft.others(old);
    run.partition([old, stale], raft.others(old, stale));
    for (const _ of [1, 2, 3, 4]) raft.submit(old);
    run.runFor(MS / 2);
    const leader = electSoon(raft, 'Without the old leader', raft.others(old, stale));
    const [follower = 0, empty = 0] = raft.others(old, stale, leader);
    run.heal();
    run.partition([old, leader, follower], [stale, empty]);
    expectAnswer(raft, 'With the old leader as a follower', raft.submit(leader));
    for (const id of [old, leader, follower]) run.crash(id);
    run.restart(old);
    run.heal();
    // It has only the deleted entries, so it must not win.
    campaign(raft, stale, [old, empty]);
    run.dropNothing();
    expectAgreement(raft, 'After the leader crashed');
  },
);

check(
  'ps-half-written',
  {
    title: 'A crash in the middle of a new term frees no old vote',
    points: 1,
    stage,
    requires: ['6.24', '6.26'],
    hint: 'The term and the vote belong in one sync.',
  },
  () => {
    for (let afterEffects = 0; afterEffects <= 6; afterEffects++) {
      const raft = new Raft({ delay: 1, hasDisk: true });
      const { run } = raft;
      const release = holdCampaign(raft, 1, [2]);
      campaign(raft, 0, [2]);
      run.crash(2, { afterEffects });
      raft.hurry(2);
      run.runFor(MS / 2);
      run.crash(2);
      run.restart(2);
      release();
      run.dropNothing();
      expectCalm(raft, { hasLog: false });
    }
  },
);

check(
  'ps-late-messages',
  {
    title: 'No old message takes a follower back after a restart',
    points: 1,
    stage,
    requires: ['6.26', '6.27'],
    hint: 'A restarted replica knows only what it has stored. A node also enters a term without voting in it.',
  },
  property(
    [PASTS_WITHOUT_SNAPSHOTS],
    (_student, past) => {
      playLateMessages(past, { snapshotEvery: NEVER, hasSessions: false });
    },
    { runs: 60 },
  ),
);

check(
  'ps-reigns',
  {
    title: 'Votes and entries survive restarts between short reigns',
    points: 3,
    stage,
    requires: ['6.26', '6.27'],
  },
  property(
    [reigns({ nodes: MOSTLY_THREE, hasRestarts: true, maxRequests: 3 })],
    (_student, all) => {
      playForSafety(new Raft({ nodes: nodeCountOf(all), delay: 1, hasDisk: true }), all);
    },
    { runs: 130 },
  ),
);

check(
  'ps-comebacks',
  {
    title: 'No applied entry is lost when a beaten candidate or leader comes back',
    points: 0,
    stage,
    requires: ['6.19', '6.24', '6.26'],
    hint: 'A voter compares the logs anew in each term. A follower rejects an old leader, even after a crash.',
  },
  property(
    [reigns({ nodes: 5, hasRestarts: true, hasComebacks: true })],
    (_student, all) => playForSafety(new Raft({ nodes: 5, delay: 1, hasDisk: true }), all),
    { runs: 30 },
  ),
);

check(
  'ps-adversary',
  {
    title: 'Nothing is lost in a crash at any moment',
    points: 2,
    stage,
    requires: ['6.24', '6.25', '6.26', '6.27'],
  },
  property(
    [attacks(4 * MS)],
    (_student, schedule) => {
      const raft = new Raft({ schedule, hasDisk: true });
      attack(raft);
      expectCalm(raft);
      expectAgreement(raft, 'When faults have stopped');
    },
    { runs: 40 },
  ),
);
