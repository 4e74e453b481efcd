import { checksOf, property } from 'harness/author';
import { deposit, deposits } from '../../bank-common/transactions.ts';
import { type Lab5, request } from './interface.ts';
import { ask, fixed, MS, runBank, SOON, serve, trusting } from './runs.ts';
import { sweepDecisionWithoutVote, sweepLostBatch } from './support/crash-stories/catching-up.ts';
import { sweepKeptDecisions, sweepKeptVotes } from './support/crash-stories/forgetting.ts';
import {
  expectAnswer,
  expectBounded,
  expectCaughtUp,
  expectReads,
  expectServed,
} from './support/expectations.ts';
import { outages } from './support/outages/outage.ts';
import { playOutages } from './support/outages/play.ts';
import { questionPast } from './support/restarts/endings.ts';
import { pasts } from './support/restarts/past.ts';

const check = checksOf<Lab5>('bank');

check(
  'rp-high-round',
  {
    title: 'A leader finds a round above those that others have promised',
    points: 1,
    stage: 'catching-up',
    requires: ['5.31'],
    hint: 'Replicas must tell the leader which rounds they have promised. It can skip many rounds at once.',
  },
  () => {
    const bank = runBank({ nodes: 3, hasDisk: true }, fixed(2));
    const { run } = bank;
    run.start();
    run.runFor(MS / 2);
    for (const to of [0, 1])
      run.deliver(1, to, { type: 'prepare', from: 1, slot: bank.outcomes.last + 1, crnd: 301 });
    const clients = serve(run, [deposits(1)]);
    expectServed(bank, 'When nodes 0 and 1 have promised round 301', clients);
  },
);

check(
  'rp-catches-up',
  {
    title: 'A replica that was cut off or down catches up, and can lead',
    points: 1,
    stage: 'catching-up',
    requires: ['5.35'],
    hint: 'The others have the log. Ask how far each replica is, and send the slots that follow.',
  },
  () => {
    for (const state of ['cut off', 'down'] as const) {
      let leader = 2;
      const bank = runBank(
        { nodes: 3, hasDisk: true },
        trusting(() => leader),
      );
      const { run } = bank;
      run.start();
      run.runFor(2 * MS);
      if (state === 'down') run.crash(0);
      else run.isolate(0);
      const clients = serve(run, [deposits(40), deposits(40)]);
      expectServed(bank, 'With two of three replicas', clients, 5 * SOON);
      if (state === 'down') run.restart(0);
      else run.heal();
      expectCaughtUp(bank, `After node 0 was ${state}`, () => run.ids);
      run.crash(2);
      leader = 0;
      expectReads(bank, 'When node 0 leads', SOON);
    }
    sweepLostBatch();
  },
);

check(
  'rp-outages',
  {
    title: 'After an outage, all replicas catch up, even if no client waits',
    points: 1,
    stage: 'catching-up',
    requires: ['5.31', '5.35'],
    hint: 'A new leader must finish the reported slots, even if its first messages are lost.',
  },
  property([outages('fixed-replicas')], (_student, all) => playOutages(all, 'fixed-replicas'), { runs: 32 }),
);

check(
  'rp-keeps-log',
  {
    title: 'Replicas keep the log until all of them have executed it',
    points: 1,
    stage: 'catching-up',
    requires: ['5.36'],
  },
  () => {
    const bank = runBank({ nodes: 3, hasDisk: true }, fixed(2));
    const { run } = bank;
    run.start(1, 2);
    run.runFor(MS / 2);
    expectAnswer(bank, 'With two of three replicas', 2, request(100, 1, 'a', deposit(1)));
    run.runFor(2 * MS);
    run.start(0);
    expectCaughtUp(bank, 'When node 0 starts later', () => run.ids);
    run.expectRules('A replica that lags gets the log', 'keeps-log');
  },
);

check(
  'rp-reported-slots',
  {
    title: 'A replica doesn’t lose slots that it reported as executed',
    points: 1,
    stage: 'catching-up',
    requires: ['5.35', '5.36'],
    hint: 'Others forget these slots. Sync them before you report them, and load them in onStart.',
  },
  () => {
    for (let time = 100; time < 400; time += 20) {
      const bank = runBank({ nodes: 2, hasDisk: true }, fixed(1));
      const { run } = bank;
      run.start();
      run.runFor(MS / 2);
      ask(bank, 1, 100, 1, deposit(1));
      run.runFor(time - run.time);
      run.crash(0);
      run.runFor(MS);
      run.restart(0);
      expectAnswer(bank, 'After a crash of node 0', 1, request(101, 1, 'a', deposit(1)));
      expectCaughtUp(bank, 'After a crash of node 0', () => run.ids);
      run.expectRules('A replica that lags gets the log', 'keeps-log');
    }
    sweepDecisionWithoutVote();
  },
);

check(
  'rp-forgets',
  {
    title: 'Replicas free their storage, and continue from the state',
    points: 3,
    stage: 'forgetting',
    requires: ['5.37'],
    hint: 'Store the state, and free slots with put(key, undefined). Keep and load the votes and decisions of all later slots.',
  },
  () => {
    sweepKeptVotes();
    sweepKeptDecisions();
    expectBounded('storage');
  },
);

check(
  'rp-checkpoints',
  {
    title: 'A restarted replica stands by its word, also while it forgets',
    points: 0,
    stage: 'forgetting',
    requires: ['5.29', '5.33', '5.34'],
    hint: 'Store the state and free its slots in one sync. Keep both rounds, and the votes of all later slots.',
  },
  property([pasts(true)], (_student, all) => questionPast(all), { runs: 40 }),
);
