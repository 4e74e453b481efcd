import { checksOf, property } from 'harness/author';
import { balance, deposit, deposits } from '../../bank-common/transactions.ts';
import { DURABILITY } from '../guarantees.ts';
import { type Lab5, request } from './interface.ts';
import { ask, fixed, MS, runBank, SOON, serve } from './runs.ts';
import { sweepRepeatedTakeover } from './support/crash-stories/takeover.ts';
import { expectAnswer, expectOneBank, expectRecovery, expectServed } from './support/expectations.ts';
import { playReigns, reigns } from './support/reigns.ts';
import { questionPast } from './support/restarts/endings.ts';
import { pasts } from './support/restarts/past.ts';

const check = checksOf<Lab5>('bank');

check(
  'rp-durable',
  {
    title: 'A restarted replica stands by its word, wherever it crashes',
    points: 2,
    stage: 'disk',
    requires: ['5.29', '5.32', '5.33'],
    hint: 'Put, sync, then send: a crash may come between any two effects. Load all of it in onStart.',
  },
  property([pasts(false)], (_student, all) => questionPast(all), { runs: 40 }),
);

check(
  'rp-new-round',
  {
    title: 'After a crash, a leader prepares a new round',
    points: 1,
    stage: 'disk',
    requires: ['5.29'],
    hint: 'Sync the round before its prepares leave, and continue above it after a restart.',
  },
  sweepRepeatedTakeover,
);

check(
  'rp-comes-back',
  {
    title: 'Balances and answers survive a crash',
    points: 2,
    stage: 'disk',
    requires: ['5.25', '5.34'],
    hint: 'Store the state, or execute the stored log again. Both include the clients’ last requests.',
  },
  () => {
    const bank = runBank({ nodes: 1, hasDisk: true }, fixed(0));
    const { run } = bank;
    run.start();
    run.runFor(MS / 2);
    ask(bank, 0, 100, 1, deposit(5));
    ask(bank, 0, 102, 1, deposit(2));
    run.runFor(MS / 4 + 2 * MS);
    run.crash(0);
    run.restart(0);
    run.runFor(MS);
    ask(bank, 0, 100, 1, deposit(5));
    run.runFor(MS);
    expectAnswer(bank, 'After a crash', 0, request(101, 1, 'a', balance));
    expectOneBank(bank, DURABILITY);
  },
);

check(
  'rp-restarts',
  {
    title: 'Replicas serve clients again after all of them have restarted',
    points: 2,
    stage: 'disk',
    isBasic: true,
    requires: ['5.33', '5.34'],
  },
  () => {
    for (const wait of [0, 5 * MS]) {
      const bank = runBank({ nodes: 3, hasDisk: true }, fixed(2));
      bank.run.start();
      expectServed(bank, 'In a reliable network', serve(bank.run, [deposits(3)]), 5 * SOON);
      bank.run.runFor(wait);
      expectRecovery(bank, undefined, 5 * SOON);
    }
  },
);

check(
  'rp-restarted-terms',
  {
    title: 'Replicas agree when they restart between the turns of leaders',
    points: 1,
    stage: 'disk',
    requires: ['5.18', '5.33', '5.34'],
  },
  property(
    [reigns({ hasDisk: true, nodes: [3, 3, 3, 3, 3, 4, 5] })],
    (_student, all) => playReigns(all, { hasDisk: true }),
    { runs: 250 },
  ),
);
