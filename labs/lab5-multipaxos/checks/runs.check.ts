import { adversaries, checksOf, fc, property, schedules } from 'harness/author';
import { deposits, orders, overdrafts } from '../../bank-common/transactions.ts';
import type { Lab5 } from './interface.ts';
import { MS, runBank, serve } from './runs.ts';
import { attack } from './support/attack.ts';
import { expectCalm } from './support/calm.ts';
import { expectNextLeader, expectServed } from './support/expectations.ts';
import { lagBy, playReigns, reigns, reignsWithOldLeaders } from './support/reigns.ts';

const check = checksOf<Lab5>('bank');

check(
  'rp-rivals',
  {
    title: 'Replicas agree while several of them lead at once',
    points: 2,
    stage: 'new-leader',
    requires: ['5.23', '5.27', '5.29', '5.30'],
    hint: 'Safety must not depend on the election: several replicas may trust themselves at the same time.',
  },
  property(
    [
      adversaries({
        nodes: [3, 3],
        duration: 6 * MS,
        timeout: MS,
        faults: ['isolate', 'loss', 'delay', 'duplication'],
      }),
    ],
    (_student, schedule) => {
      attack({ schedule }, [overdrafts(3), overdrafts(3), overdrafts(3)], 1);
    },
    { runs: 12 },
  ),
);

check(
  'rp-old-leaders-read',
  {
    title: 'Replicas that still trust themselves give no old balance',
    points: 0,
    stage: 'repeated-requests',
    requires: ['5.18', '5.22'],
    hint: 'Another leader may have changed the balance, however recently this one decided a slot.',
  },
  property([reignsWithOldLeaders()], (_student, all) => playReigns(all, { hasSessions: true }), { runs: 80 }),
);

check(
  'rp-linearizable',
  {
    title: 'Under faults, clients see one linearizable bank',
    points: 4,
    stage: 'disk',
    requires: ['5.18', '5.22', '5.23', '5.27', '5.29'],
  },
  property(
    [adversaries({ nodes: [3, 3], duration: 8 * MS, timeout: MS }), orders(4, 5), fc.boolean()],
    (_student, schedule, wanted, isLeaderBack) => {
      attack({ schedule, hasDisk: true }, wanted, isLeaderBack ? 2 : 0);
    },
    { runs: 16 },
  ),
);

check(
  'rp-progress',
  {
    title: 'When faults have stopped, every client gets its answers',
    points: 1,
    stage: 'catching-up',
    requires: ['5.31', '5.35'],
    hint: 'Clients retry, and so must the leader. Replicas that lag must catch up.',
  },
  property(
    [
      schedules({
        nodes: [3, 5],
        faults: ['loss', 'duplication', 'delay', 'crash', 'restart', 'partition', 'one-way'],
        stableWithin: 20 * MS,
        correct: 'majority',
      }),
      orders(3, 4),
    ],
    (_student, schedule, wanted) => {
      const bank = runBank({ schedule, hasDisk: true, excusesTransfer: true });
      const { run } = bank;
      run.start();
      const clients = serve(run, wanted);
      run.play();
      expectCalm(bank);
      expectServed(bank, 'When faults have stopped', clients, 150 * MS);
      expectCalm(bank, { stays: 0 });
      expectNextLeader(bank, 150 * MS);
    },
    { runs: 8 },
  ),
);

check(
  'rp-flapping',
  {
    title: 'No client waits for long while partitions come and go',
    points: 1,
    stage: 'catching-up',
    requires: ['5.31'],
    hint: 'Reset the backoff when there is progress.',
  },
  property(
    [fc.array(fc.tuple(fc.nat(2), fc.integer({ min: 3, max: 8 })), { minLength: 2, maxLength: 5 })],
    (_student, cuts) => {
      const bank = runBank({ nodes: 3, hasDisk: true, excusesTransfer: true });
      const { run } = bank;
      run.start();
      const clients = serve(run, [deposits(12 * cuts.length), deposits(12 * cuts.length)], { pause: MS });
      for (const [node, length] of cuts) {
        run.isolate(node);
        run.runFor(length * MS);
        run.heal();
        run.runFor(length * MS);
      }
      expectCalm(bank);
      expectServed(bank, 'When the partitions are over', clients, 300 * MS);
      run.expectNow('Short partitions only cause short waits', () => {
        const longest = Math.max(...clients.history.map((one) => (one.return ?? run.time) - one.call));
        return longest <= 50 * MS || `a client waited ${longest} ms for its answer`;
      });
    },
    { runs: 2 },
  ),
);

check(
  'rp-long-reigns',
  {
    title: 'No slot or answer is lost when a replica has missed a long reign',
    points: 0,
    stage: 'catching-up',
    requires: ['5.18', '5.23', '5.30', '5.35'],
    hint: 'Look at each limit in your code, such as the size of a batch or of a table. What happens to the items beyond it?',
  },
  property(
    [reigns({ hasDisk: true, isLong: true, nodes: [3, 3, 3, 3, 3, 4, 5] })],
    (_student, all) => playReigns(all, { hasDisk: true }),
    { runs: 30 },
  ),
);

check(
  'rp-many-votes',
  {
    title: 'No slot is lost when a leader has missed hundreds of votes',
    points: 0,
    stage: 'catching-up',
    requires: ['5.2', '5.23'],
    hint: 'A promise must report all votes, however many there are.',
  },
  () => playReigns(lagBy(500), { hasDisk: true }),
);
