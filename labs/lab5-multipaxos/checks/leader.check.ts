import { checksOf, expect, requirement } from 'harness/author';
import { balance, deposit, deposits, refused, transfer, withdrawal } from '../../bank-common/transactions.ts';
import { ALPHA, type Lab5 } from './interface.ts';
import { type Bank, fixed, MS, runBank, SOON, send, serve, waitFor } from './runs.ts';
import {
  expectAnswer,
  expectCaughtUp,
  expectOneBank,
  expectProgress,
  expectServed,
} from './support/expectations.ts';

const check = checksOf<Lab5>('bank');
const stage = 'one-leader';

function expectService(bank: Bank, when: string): void {
  const clients = serve(bank.run, [
    [
      { account: 'a', transaction: deposit(5) },
      { account: 'a', transaction: transfer(2, 'b') },
      { account: 'b', transaction: balance },
    ],
    [{ account: 'b', transaction: withdrawal(1) }, ...deposits(ALPHA)],
  ]);
  expectServed(bank, when, clients, 5 * SOON);
  expectOneBank(bank);
}

check(
  'rp-serves',
  {
    title: 'In a reliable network, replicas serve clients',
    points: 3,
    requires: ['5.17', '5.24', '5.26', '5.28'],
    stage,
    isBasic: true,
  },
  () => {
    for (const nodes of [3, 5]) {
      const bank = runBank({ nodes }, fixed(nodes - 1));
      bank.run.start();
      expectService(bank, 'In a reliable network');
    }
  },
);

check(
  'rp-majority',
  {
    title: 'A majority serves clients while the others are down',
    points: 1,
    requires: ['5.23', '5.30'],
    stage,
    isBasic: true,
  },
  () => {
    for (const up of [
      [1, 2],
      [0, 2, 3],
    ]) {
      const bank = runBank({ nodes: 2 * up.length - 1 }, fixed(2));
      bank.run.start(...up);
      expectService(bank, 'With a minority down');
    }
  },
);

check(
  'rp-same-log',
  {
    title: 'All replicas execute the log, even if there are only one or two',
    points: 1,
    requires: ['5.24'],
    stage,
  },
  () => {
    for (const nodes of [1, 2, 3]) {
      const bank = runBank({ nodes }, fixed(nodes - 1));
      bank.run.start();
      expectService(bank, 'In a reliable network');
      requirement('5.24', () => expect(bank.outcomes.last, 'the last slot in an apply').toBeGreaterThan(0));
      expectCaughtUp(bank, 'In a reliable network', () => bank.run.ids);
    }
  },
);

check(
  'rp-window',
  {
    title: `Up to ${ALPHA} slots are in flight, and later requests wait`,
    points: 1,
    requires: ['5.30'],
    stage,
  },
  () => {
    const bank = runBank({ nodes: 3, delay: 10 }, fixed(2));
    const { run, facts, outcomes } = bank;
    run.start();
    expectAnswer(bank, 'In a reliable network', 2, refused(99));
    let most = 0;
    const requests = Array.from({ length: ALPHA + 2 }, (_, i) => refused(100 + i));
    for (const val of requests) send(bank, 2, val);
    const isFull = (): boolean => {
      most = Math.max(most, ...facts.proposals(2).map(({ slot }) => slot - outcomes.last));
      return most >= ALPHA;
    };
    waitFor(bank, isFull, 2 * MS);
    for (const val of requests) {
      const isAnswered = (): true | string =>
        outcomes.answerTo(val) !== undefined || `client ${val.clientId} got no answer`;
      expectProgress(bank, 'Requests that had to wait are answered', isAnswered);
    }
    requirement('5.30', () =>
      expect(most, `the number of slots in flight after ${ALPHA + 2} requests`).toBe(ALPHA),
    );
  },
);
