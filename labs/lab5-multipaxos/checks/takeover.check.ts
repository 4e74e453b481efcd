import { checksOf, property } from 'harness/author';
import { deposit, overdrafts, refused } from '../../bank-common/transactions.ts';
import { ALPHA, type Lab5, request } from './interface.ts';
import { fixed, MS, runBank, runLeader, SOON, serve, trusting, waitFor } from './runs.ts';
import { expectAnswer, expectReads, expectServed } from './support/expectations.ts';
import { playReigns, reigns } from './support/reigns.ts';
import { Script } from './support/script.ts';

const check = checksOf<Lab5>('bank');
const stage = 'new-leader';

check(
  'rp-new-leader',
  {
    title: 'A new leader replaces a crashed one',
    points: 2,
    requires: ['5.28', '5.30'],
    hint: 'The new leader needs the votes of a quorum in all slots from adu + 1 on.',
    stage,
    isBasic: true,
  },
  () => {
    for (const nodes of [3, 5]) {
      const bank = runBank({ nodes });
      const { run } = bank;
      run.start();
      for (let seq = 1; seq <= 3; seq++)
        expectAnswer(bank, 'In a reliable network', nodes - 1, request(100, seq, 'a', deposit(seq)));
      run.runFor(MS);
      run.crash(nodes - 1);
      expectServed(bank, 'After the leader crashed', serve(run, [overdrafts(2)], { firstId: 110 }), 5 * SOON);
      expectReads(bank, 'After the leader crashed', 5 * SOON);
    }
  },
);

check(
  'rp-leads',
  {
    title: 'A new leader finishes the open slots, wherever the last one crashed',
    points: 1,
    requires: ['5.9', '5.28', '5.30'],
    stage,
  },
  () => {
    // Node 1 gets each subset of three accepts.
    for (let subset = 1; subset < 8; subset++) {
      const script = new Script();
      script.elect(0, [1]);
      if (subset % 2 === 1) script.propose(0, request(99, 1, 'a', deposit(5)), [1]);
      for (const i of [0, 1, 2]) script.propose(0, refused(100 + i), subset & (1 << i) ? [1] : []);
      script.bank.run.crash(0);
      script.finish(2);
    }
    for (const time of [20, 32, 44]) {
      for (const afterEffects of [0, 1, 2, 4]) {
        let leader = 2;
        const bank = runBank(
          { nodes: 3 },
          trusting(() => leader),
        );
        const { run } = bank;
        run.start();
        const clients = serve(run, [overdrafts(3), overdrafts(3)]);
        run.runFor(time);
        run.crash(2, { afterEffects });
        leader = 1;
        expectServed(bank, 'With the next leader', clients, 2 * SOON);
      }
    }
    // More slots are reported than fit into the window.
    const bank = runLeader();
    const { run, facts } = bank;
    waitFor(bank, () => facts.round(2) >= 0);
    run.expectRules('Reported slots wait for the window too', 'window');
    const slots = Array.from({ length: ALPHA + 2 }, (_, i) => ({
      slot: i + 1,
      vrnd: 0,
      vval: refused(90 + i),
    }));
    run.deliver(0, 2, { type: 'promise', to: 2, from: 0, rnd: facts.round(2), slots });
    run.runFor(MS);
  },
);

check(
  'rp-in-order',
  {
    title: 'Replicas execute slots in ascending order, including no-ops',
    points: 1,
    requires: ['5.24'],
    stage,
  },
  () => {
    const script = new Script();
    script.elect(0, [1]);
    script.propose(0, refused(100), []);
    script.propose(0, refused(101), [1]);
    script.bank.run.crash(0);
    script.finish(2);
    script.bank.run.expectRules('Slots are executed in order', 'in-order');
  },
);

/** Races in which a mistake gives a slot two values. Except for the first, reigns draw them too rarely. */
const STORIES: readonly ((script: Script) => void)[] = [
  // The old leader proposes after a promise to the new one.
  (script) => {
    script.elect(0, [1]);
    script.elect(2, [1]);
    script.propose(0, refused(100), [1]);
    script.propose(2, refused(101), [1]);
  },
  // Node 1 votes in a round whose prepare it missed, and then gets an older accept.
  (script) => {
    script.elect(0, [1]);
    script.elect(2, [0]);
    script.propose(2, refused(101), [1]);
    script.propose(0, refused(100), [1]);
    script.elect(0, [1]);
  },
  // A promise of an earlier round arrives again.
  (script) => {
    script.elect(0, [1]);
    script.elect(2, [1]);
    script.propose(2, refused(101), [1]);
    script.elect(0, []);
    script.deliver(script.messages('promise', 1, 0));
    script.propose(0, refused(100), [1]);
  },
  // A vote of an earlier round arrives late, and the leader has another value by then.
  (script) => {
    script.elect(0, [1]);
    script.bank.run.cut(1, 0);
    script.elect(2, [0]);
    script.propose(0, refused(100), [1]);
    script.trust(-1);
    script.elect(0, [2], []);
    script.deliver(script.messages('learn', 1, 0));
    script.propose(0, refused(101), []);
    script.bank.run.heal();
    script.elect(2, [1]);
  },
];

check(
  'rp-old-leader',
  {
    title: 'An old leader’s votes and messages don’t change a slot',
    points: 1,
    requires: ['5.2', '5.3', '5.7', '5.8', '5.12', '5.23'],
    stage,
  },
  () => {
    for (const story of STORIES) {
      const script = new Script();
      story(script);
      script.finish(2);
    }
  },
);

check(
  'rp-terms',
  {
    title: 'Replicas agree when leaders take turns with different quorums',
    points: 1,
    requires: ['5.23', '5.29', '5.30'],
    stage,
  },
  property([reigns()], (_student, all) => playReigns(all), { runs: 100 }),
);

check(
  'rp-lost',
  {
    title: 'Replicas recover from lost messages',
    points: 1,
    requires: ['5.31'],
    hint: 'If a round makes no progress, start a higher one, after a backoff with a limit.',
    stage,
  },
  () => {
    for (const type of ['prepare', 'promise', 'accept', 'learn']) {
      const bank = runBank({ nodes: 3 }, fixed(2));
      const { run } = bank;
      run.drop(`every ${type} to another node`, (from, to, message) => from !== to && message.type === type);
      run.start();
      const clients = serve(run, [overdrafts(2), overdrafts(1)]);
      run.runFor(80 * MS);
      run.dropNothing();
      expectServed(bank, `After each ${type} was lost for ${80 * MS} ms`, clients);
    }
  },
);

check(
  'rp-minority',
  { title: 'A minority must make no progress and do no harm', points: 1, requires: ['5.23'], stage },
  () => {
    // Nodes 0 and 1 are half of four, and a minority of five. Each of their messages arrives twice.
    for (const others of [
      [2, 3],
      [2, 3, 4],
    ]) {
      const script = new Script({ nodes: 2 + others.length });
      const { bank } = script;
      const peers = others.slice(1);
      script.elect(0, [1, ...others]);
      script.propose(0, request(99, 1, 'a', deposit(5)), [1, ...others]);
      script.propose(0, refused(100), [1]);
      script.deliver(script.messages('learn', 1, 0));
      script.elect(2, peers);
      script.propose(2, refused(101), peers);
      script.elect(0, [1], [1, ...others]);
      script.deliver(script.messages('promise', 1, 0));
      script.finish(2);
      bank.run.expectRules('Only a quorum decides', 'decided-first');
    }
  },
);
