import { checksOf, property } from 'harness/author';
import { change, deposit, overdrafts } from '../../bank-common/transactions.ts';
import { ALPHA, type Lab5, request } from './interface.ts';
import { ask, fixed, MS, runBank, send, serve } from './runs.ts';
import { expectAnswer, expectCaughtUp, expectServed } from './support/expectations.ts';
import { outages } from './support/outages/outage.ts';
import { playOutages } from './support/outages/play.ts';
import { Script } from './support/script.ts';

const check = checksOf<Lab5>('reconfiguration');

check(
  'rc-joins',
  {
    title: 'A new replica continues from the state of another one',
    points: 1,
    stage: 'reconfiguration',
    requires: ['5.25', '5.42'],
    hint: 'Send balances, the clients’ last requests and configurations as of one slot.',
  },
  () => {
    const script = new Script({ nodes: 2, replicas: [0], hasDisk: true });
    const { bank } = script;
    const first = request(100, 1, 'a', deposit(5));
    script.trust(0);
    expectAnswer(bank, 'In a reliable network', 0, first);
    // Node 0 forgets the log.
    bank.run.runFor(10 * MS);
    expectAnswer(bank, 'In a reliable network', 0, change(1));
    expectServed(
      bank,
      'While node 1 replaces node 0',
      serve(bank.run, [overdrafts(ALPHA)], { firstId: 110 }),
    );
    expectCaughtUp(bank, 'When node 1 has replaced node 0', () => [1]);
    script.trust(1);
    send(bank, 1, first);
    // The state arrives again when it is out of date: just after an answer, and when the log is forgotten too.
    const old = script.sent.filter(({ from, to }) => from === 0 && to === 1);
    for (const [i, wait] of [0, 10 * MS].entries()) {
      expectAnswer(bank, 'When node 1 leads', 1, request(101 + i, 1, 'a', deposit(1)));
      bank.run.runFor(wait);
      script.deliver(old);
    }
    script.finish(1);
  },
);

check(
  'rc-large-state',
  {
    title: 'Replicas cope with a state that is larger than a message or a stored value',
    points: 1,
    stage: 'reconfiguration',
    requires: ['5.38'],
    hint: 'Split the state into parts of less than 64 KiB. Parts can get lost, those of different states can be interleaved, and their sender can restart.',
  },
  property(
    [outages('large-state')],
    (_student, all) => {
      // Code that can't hand over a small state fails sooner, and gets a shorter report.
      playOutages(all.slice(0, 1), 'changes');
      playOutages(all, 'large-state');
    },
    { runs: 4 },
  ),
);

check(
  'rc-others-lag',
  {
    title: 'The log is kept for a replica that lags while another one joins',
    points: 1,
    stage: 'reconfiguration',
    requires: ['5.36'],
    hint: 'A replica that received a state never had the log before it.',
  },
  () => {
    const bank = runBank({ nodes: 4, replicas: [0, 1, 2], hasDisk: true }, fixed(2));
    const { run } = bank;
    run.start();
    run.runFor(MS / 2);
    ask(bank, 2, 100, 1, deposit(1));
    run.runFor(3 * MS);
    run.isolate(0);
    ask(bank, 2, 100, 2, deposit(1));
    expectAnswer(bank, 'With two of three replicas', 2, change(0, 1, 2, 3));
    expectCaughtUp(bank, 'When node 3 joins', () => [3]);
    run.runFor(4 * MS);
    run.heal();
    expectCaughtUp(bank, 'When node 0 is back', () => [0]);
    run.expectRules('A replica that lags gets the log', 'keeps-log');
  },
);
