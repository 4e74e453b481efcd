import { checksOf } from 'harness/author';
import { change, deposits, overdrafts } from '../../bank-common/transactions.ts';
import { ALPHA, type Lab5 } from './interface.ts';
import { fixed, runBank, SOON, serve } from './runs.ts';
import { expectAnswer, expectCaughtUp, expectReads, expectServed } from './support/expectations.ts';
import { withOneLoss } from './support/one-loss.ts';

checksOf<Lab5>('bank')(
  'rp-lost-once',
  {
    title: 'One lost message doesn’t stop the bank',
    points: 1,
    requires: ['5.31'],
    hint: 'The leader stays, so no election helps. Set a timer, and try again if there was no progress.',
    stage: 'new-leader',
    isBasic: true,
  },
  () => {
    withOneLoss((bank, type) =>
      expectServed(bank, `After one ${type} was lost`, serve(bank.run, [overdrafts(2)]), 5 * SOON),
    );
  },
);

checksOf<Lab5>('reconfiguration')(
  'rc-works',
  {
    title: 'New replicas take over',
    points: 0,
    requires: ['5.39', '5.42'],
    hint: 'Reconfiguration earns points once this works.',
    stage: 'reconfiguration',
    isBasic: true,
  },
  () => {
    const bank = runBank({ nodes: 4, replicas: [0, 1, 2], hasDisk: true }, fixed(2));
    const { run } = bank;
    run.start();
    expectAnswer(bank, 'In a reliable network', 2, change(2, 3));
    expectServed(bank, 'While the replicas change', serve(run, [deposits(2 * ALPHA)]), 5 * SOON);
    expectCaughtUp(bank, 'When the replicas are 2 and 3', () => [2, 3], 5 * SOON);
    run.crash(0);
    run.crash(1);
    expectReads(bank, 'With only the new replicas', 5 * SOON);
  },
);
