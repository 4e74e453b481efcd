import { adversaries, checksOf, fc, property, schedules } from 'harness/author';
import { MS, serve } from '../../../labs/bank-common/clients.ts';
import { deposits, orders } from '../../../labs/bank-common/transactions.ts';
import type { Lab6 } from '../../../labs/lab6-raft/checks/interface.ts';
import { Raft, snapshotDistances } from '../../../labs/lab6-raft/checks/runs.ts';
import { attack } from '../../../labs/lab6-raft/checks/support/attack.ts';
import { expectCalm } from '../../../labs/lab6-raft/checks/support/calm.ts';
import {
  expectAgreement,
  expectCaughtUp,
  expectOneBank,
  expectReads,
  expectRecovery,
  expectServed,
  expectSnapshots,
  restartAll,
} from '../../../labs/lab6-raft/checks/support/expectations.ts';
import { play } from '../../../labs/lab6-raft/checks/support/play-reigns.ts';
import { reigns } from '../../../labs/lab6-raft/checks/support/reigns.ts';
import { DURABILITY } from '../../../labs/lab6-raft/guarantees.ts';

const check = checksOf<Lab6>('raft');
const LINKS = [
  'loss',
  'duplication',
  'delay',
  'pause',
  'partition',
  'one-way',
  'isolate',
  'bridge',
  'ring',
  'drift',
] as const;
const ALL_FAULTS = [...LINKS, 'crash', 'restart'] as const;

check(
  'el-many',
  {
    title: 'Up to seven replicas elect a leader after any partition',
    points: 1,
    stage: 'elections',
    requires: ['6.2', '6.3', '6.6'],
    hint: 'Each role needs a timer, also a leader that has stepped down.',
  },
  property(
    [schedules({ nodes: [2, 7], faults: [...LINKS, 'crash'], stableWithin: 20 * MS, correct: 'majority' })],
    (_student, schedule) => {
      const raft = new Raft({ schedule });
      raft.run.play();
      expectCalm(raft, { hasLog: false });
    },
    { runs: 20 },
  ),
);

check(
  'rp-five-reigns',
  {
    title: 'Five replicas keep their log through short reigns',
    points: 5,
    stage: 'replication',
    requires: ['6.8', '6.12', '6.15', '6.16', '6.19'],
    hint: 'Of five nodes, a leader and one follower are no majority. Try your own scenarios with five.',
  },
  property(
    [reigns({ nodes: 5 })],
    (_student, all) => {
      const raft = new Raft({ nodes: 5, delay: 1 });
      play(raft, all);
      // A bare majority needs each of its nodes.
      for (const id of all.at(-1)?.order.slice(-2) ?? []) raft.run.crash(id);
      expectCalm(raft);
      expectAgreement(raft, 'When faults have stopped');
    },
    { runs: 40 },
  ),
);

check(
  'rp-any-size',
  {
    title: 'Two to five replicas apply the same log under faults',
    points: 4,
    stage: 'replication',
    requires: ['6.12', '6.14', '6.15'],
    hint: 'A majority of an even number of nodes is more than half.',
  },
  property(
    [
      adversaries({
        nodes: [2, 5],
        duration: 4 * MS,
        timeout: MS,
        faults: ['isolate', 'loss', 'delay', 'duplication'],
      }),
    ],
    (_student, schedule) => {
      const raft = new Raft({ schedule });
      attack(raft);
      expectCalm(raft);
      expectAgreement(raft, 'When faults have stopped');
    },
    { runs: 20 },
  ),
);

check(
  'ps-all-crash',
  {
    title: 'After any reigns, a majority of disks has every answered request',
    points: 5,
    stage: 'persistence',
    requires: ['6.25', '6.26', '6.27'],
    hint: 'Deleting entries changes the log too. Store that, and load nothing beyond the end.',
  },
  property(
    [reigns({ nodes: 3, hasRestarts: true, maxRequests: 3 }), fc.nat(2)],
    (_student, all, down) => {
      const raft = new Raft({ delay: 1, hasDisk: true });
      play(raft, all);
      expectOneBank(raft);
      restartAll(raft, down);
      expectCalm(raft);
      expectReads(raft, 'After a crash of all nodes', DURABILITY);
    },
    { runs: 20 },
  ),
);

check(
  'ss-everything',
  {
    title: 'After all kinds of faults, every client gets its answers from one bank',
    points: 4,
    stage: 'sessions',
    requires: ['6.14', '6.28', '6.30'],
    hint: 'A client may repeat its request at any replica, at any time. Each time, it needs an answer.',
  },
  property(
    [
      schedules({ nodes: [3, 5], faults: ALL_FAULTS, stableWithin: 20 * MS, correct: 'majority' }),
      orders(3, 8),
    ],
    (_student, schedule, wanted) => {
      const raft = new Raft({ schedule, hasDisk: true });
      const clients = serve(raft.run, wanted, { pause: 2 * MS });
      raft.run.play();
      expectCalm(raft);
      expectServed(raft, 'When faults have stopped', clients);
      expectAgreement(raft, 'When faults have stopped');
      // Most schedules are quiet long before they end. This last fault comes while a client waits.
      const crashAt = raft.run.time + MS;
      serve(raft.run, [deposits(1)], { firstId: 800, isLost: () => raft.run.time <= crashAt });
      raft.run.runFor(MS);
      restartAll(raft);
      expectCalm(raft);
      expectOneBank(raft);
    },
    { runs: 12 },
  ),
);

checksOf<Lab6>('snapshots')(
  'sn-everything',
  {
    title: 'With snapshots, up to five replicas recover from all kinds of faults',
    points: 4,
    stage: 'snapshots',
    requires: ['6.32', '6.33', '6.34', '6.35', '6.36'],
    hint: 'A snapshot can be lost, arrive twice, or arrive after newer entries.',
  },
  property(
    [
      schedules({ nodes: [3, 5], faults: ALL_FAULTS, stableWithin: 20 * MS, correct: 'majority' }),
      orders(3, 8),
      snapshotDistances(1, 5),
    ],
    (_student, schedule, wanted, snapshotEvery) => {
      const raft = new Raft({ schedule, hasDisk: true, snapshotEvery });
      const clients = serve(raft.run, wanted, { pause: 2 * MS });
      raft.run.play();
      expectCalm(raft);
      expectServed(raft, 'When faults have stopped', clients);
      expectReads(raft, 'When faults have stopped');
      expectCaughtUp(raft, 'When faults have stopped');
      expectRecovery(raft, ...raft.leaders.slice(0, 1));
      expectSnapshots(snapshotEvery);
    },
    { runs: 15 },
  ),
);
