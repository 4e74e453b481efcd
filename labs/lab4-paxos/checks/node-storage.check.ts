import { checksOf, fc, type Message, property } from 'harness/author';
import { progress } from '../guarantees.ts';
import type { Lab4 } from './interface.ts';
import { allDecided, draws, MS, propose, runPaxos, SOON, trusting } from './runs.ts';
import { survivePowerCut } from './support/fault-runs.ts';
import { sentIn } from './support/messages.ts';

const check = checksOf<Lab4>('node');

const prepare = (from: number, crnd: number): Message => ({ type: 'prepare', from, crnd });
const accept = (from: number, rnd: number, val = ''): Message => ({ type: 'accept', from, rnd, val });

check(
  'pn-restart',
  {
    title: 'After a crash of all nodes, a restarted majority decides the chosen value',
    points: 1,
    stage: 'stored-acceptor',
    isBasic: true,
    requires: ['4.23', '4.24'],
    hint: 'Store the acceptor before it answers, and read it in `onStart`. A restarted node takes part like any other.',
  },
  property([draws], (_student, draw) => survivePowerCut(draw), { runs: 3 }),
);

check(
  'pn-durable',
  {
    title: 'After a crash, an acceptor remembers its promises and accepted values',
    points: 3,
    stage: 'stored-acceptor',
    requires: ['4.23', '4.24'],
  },
  property(
    [draws, fc.noShrink(fc.nat(300))],
    (_student, draw, k) => {
      survivePowerCut(draw);
      // Only node 0 is up. The check delivers the messages of nodes 1 and 2. Node 1 has the rounds 3k + 1.
      const low = 3 * k;
      const [, a, b] = draw.values;
      const before = [
        prepare(1, low + 4),
        accept(1, low + 4, a),
        accept(2, low + 5, b),
        prepare(1, low + 7),
        accept(1, low + 7, b),
      ];
      const after = [
        accept(1, low + 1, b),
        prepare(1, low + 4),
        accept(1, low + 4, a),
        prepare(2, low + 5),
        prepare(2, low + 11),
      ];
      for (const at of before.keys()) {
        for (const afterEffects of [99, 0, 1, 2, 3, 4, 5]) {
          const run = runPaxos(draw, {
            stage: 'stored-acceptor',
            nodes: 3,
            elections: trusting(() => 2),
            about: ['remember-answers', 'store-before-answer'],
            forgedValues: draw.values,
          });
          const deliver = (messages: readonly Message[]) => {
            for (const message of messages) {
              run.deliver(Number(message.from), 0, message);
              // The next step shows whether an answer is overdue.
              run.runFor(MS + 1);
            }
          };
          run.start(0);
          deliver(before.slice(0, at));
          run.crash(0, { afterEffects });
          deliver(before.slice(at, at + 1));
          run.crash(0);
          run.restart(0);
          deliver(after);
        }
      }
    },
    { runs: 1 },
  ),
);

check(
  'pn-own-rounds',
  {
    title: 'After a crash, a proposer prepares none of its earlier rounds',
    points: 2,
    stage: 'restarts',
    requires: ['4.25'],
    hint: 'Store `crnd` before you send the prepare.',
  },
  property(
    [draws],
    (_student, draw) => {
      for (const afterEffects of [99, 0, 1, 2, 3, 4]) {
        // Only node 2 is up, and it doesn't even reach itself, so all its rounds fail.
        const run = runPaxos(draw, {
          stage: 'restarts',
          nodes: 3,
          elections: trusting(() => 2),
          about: ['never-reuse-rounds'],
        });
        run.drop('every message', () => true);
        run.start(2);
        run.crash(2, { afterEffects });
        for (let life = 0; life < 3; life++) {
          propose(run, draw, [2]);
          run.runFor(life === 0 ? MS / 2 : 10 * MS);
          run.crash(2);
          run.restart(2);
          const before = run.sent('prepare');
          propose(run, draw, [2]);
          run.runFor(30 * MS);
          run.expectNow(
            'A restarted leader starts rounds',
            () => run.sent('prepare') > before || 'node 2 has sent no prepare since its restart',
          );
        }
      }
    },
    { runs: 2 },
  ),
);

check(
  'pn-late-promises',
  {
    title: 'After a crash, a proposer does not propose a second value in an earlier round',
    points: 1,
    stage: 'restarts',
    requires: ['4.25'],
    hint: 'A restarted proposer has lost its promises. Move it to its next round, so that late ones are ignored.',
  },
  property(
    [draws],
    (_student, draw) => {
      survivePowerCut(draw);
      // Only node 4 of five is up. The check delivers the promises of the others.
      let leader = 4;
      let round = -1;
      const run = runPaxos(draw, {
        stage: 'restarts',
        nodes: 5,
        elections: trusting(() => leader),
        about: ['leave-old-rounds'],
        forgedValues: draw.values,
        onStep: ({ effects }) => {
          for (const { message } of sentIn(effects, 'prepare')) round = Number(message.crnd);
        },
      });
      const promise = (from: number, vrnd = -1, vval = '') =>
        run.deliver(from, 4, { type: 'promise', to: 4, from, rnd: round, vrnd, vval });
      run.start(4);
      propose(run, draw, [4]);
      run.runFor(MS / 2);
      promise(0);
      promise(1);
      run.crash(4);
      leader = 3;
      run.restart(4);
      promise(0);
      promise(1);
      promise(3, 3, draw.values[3]);
    },
    { runs: 2 },
  ),
);

check(
  'pn-keep-decision',
  {
    title: 'After a crash, a node emits its decision again',
    points: 2,
    stage: 'restarts',
    requires: ['4.26'],
    hint: 'Store and sync the decision, also if another node told it.',
  },
  property(
    [draws],
    (_student, draw) => {
      for (const nodes of [2, 3]) {
        const run = runPaxos(draw, {
          stage: 'restarts',
          nodes,
          elections: trusting(() => nodes - 1),
          about: ['repeat-decision'],
        });
        run.drop('every learn to node 0', (_from, to, { type }) => type === 'learn' && to === 0);
        run.start();
        propose(run, draw, [nodes - 1]);
        run.runFor(5 * MS);
        run.dropNothing();
        run.expectEventually(progress('all nodes decide'), () => allDecided(run), { within: SOON });
        run.runFor(MS);
        for (const id of run.ids) run.crash(id);
        for (const id of run.ids) {
          run.restart(id);
          run.runFor(2 * MS);
          // The rule needs a step of the node to notice that the time is up.
          propose(run, draw, [id]);
          run.crash(id);
        }
      }
    },
    { runs: 2 },
  ),
);
