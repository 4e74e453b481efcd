import { checksOf, expect, formatCount, requirement } from 'harness/author';
import { deposit, deposits, overdrafts, refused } from '../../bank-common/transactions.ts';
import type { Lab5 } from './interface.ts';
import { answers, ask, fixed, MS, runBank, serve, trusting, waitFor } from './runs.ts';
import { expectAnswer, expectBounded, expectServed } from './support/expectations.ts';

const check = checksOf<Lab5>('efficiency');

/** How long a message takes. */
const DELAY = 10;

check(
  'ef-delays',
  {
    title: 'A request is answered after two message delays',
    points: 1,
    stage: 'one-leader',
    requires: ['5.46'],
  },
  () => {
    for (const nodes of [3, 5]) {
      const leader = nodes - 1;
      const bank = runBank({ nodes, delay: DELAY }, fixed(leader));
      const { run } = bank;
      run.start();
      expectAnswer(bank, 'In a reliable network', leader, refused(99));
      run.runFor(10 * DELAY);
      for (let seq = 1; seq <= 5; seq++) {
        const answerCount = (): number => answers(bank, leader, 100, seq).length;
        run.drop('every prepare', (_from, _to, { type }) => type === 'prepare');
        ask(bank, leader, 100, seq, deposit(1));
        run.runFor(2 * DELAY - 1);
        // The leader, an acceptor and the leader again may each put off their step. The leader may need no further answer.
        run.drop('every prepare, and every answer except learns to the leader', (from, to, { type }) => {
          if (to === leader) return type !== 'learn' && type !== 'accept';
          return from !== leader || type === 'prepare';
        });
        waitFor(bank, () => answerCount() > 0, 3 * MS + 1);
        requirement('5.46', () =>
          expect(
            answerCount(),
            `the number of answers to request ${seq} in time, with ${nodes} replicas`,
          ).toBe(1),
        );
        run.dropNothing();
        run.runFor(3 * DELAY);
      }
    }
  },
);

check(
  'ef-messages',
  {
    title: 'A request takes at most 3n messages',
    points: 1,
    stage: 'one-leader',
    requires: ['5.47'],
    hint: 'n accepts, n learns to the leader, and n messages that announce the decision.',
  },
  () => {
    for (const nodes of [3, 5]) {
      const bank = runBank({ nodes, isSteady: true }, fixed(nodes - 1));
      const { run } = bank;
      run.start();
      run.runFor(5 * MS);
      const before = run.sent();
      const start = run.time;
      const clients = serve(run, [deposits(25), deposits(25)], { firstId: 100, pause: 1 });
      expectServed(bank, 'In a reliable network', clients, 100 * MS);
      const ticks = Math.ceil((run.time - start) / MS) + 1;
      run.runFor(DELAY);
      requirement('5.47', () =>
        run.expectSent(
          `the number of messages of ${nodes} replicas for 50 requests in ${run.time - start} ms`,
          { since: before, atMost: 3 * nodes * 50 + 4 * nodes * ticks },
        ),
      );
    }
  },
);

check(
  'ef-phase1',
  { title: 'A leader runs phase 1 once', points: 1, stage: 'new-leader', requires: ['5.48'] },
  () => {
    let leader = 2;
    const bank = runBank(
      { nodes: 3 },
      trusting(() => leader),
    );
    const { run } = bank;
    run.start();
    for (const [i, next] of [2, 1].entries()) {
      leader = next;
      run.runFor(5 * MS);
      const clients = serve(run, [overdrafts(10), overdrafts(10)], { firstId: 100 + 10 * i });
      expectServed(bank, `While node ${next} leads`, clients, 100 * MS);
      run.runFor(20 * MS);
      requirement('5.48', () =>
        run.expectSent(`the number of prepares to 3 replicas after ${formatCount(i + 1, 'leader')}`, {
          type: 'prepare',
          atMost: 3 * (i + 1),
        }),
      );
    }
  },
);

check(
  'ef-memory',
  {
    title: 'Replicas forget the log that all have executed, and lose no balance',
    points: 2,
    stage: 'forgetting',
    requires: ['5.37'],
    hint: 'Free the votes and decisions in all roles, and keep the state that the log led to.',
  },
  () => expectBounded('memory'),
);
