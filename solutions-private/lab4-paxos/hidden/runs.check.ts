import { adversaries, checksOf, fc, type Message, property, schedules } from 'harness/author';
import type { Lab4 } from '../../../labs/lab4-paxos/checks/interface.ts';
import { draws, MS, propose, runPaxos, trusting } from '../../../labs/lab4-paxos/checks/runs.ts';
import {
  expectTermination,
  playWithHeartbeats,
  playWithLeaders,
  survivePowerCut,
} from '../../../labs/lab4-paxos/checks/support/fault-runs.ts';

const check = checksOf<Lab4>('node');

const allFaults = schedules({
  nodes: [2, 5],
  faults: [
    'loss',
    'duplication',
    'delay',
    'crash',
    'restart',
    'pause',
    'partition',
    'one-way',
    'isolate',
    'bridge',
    'ring',
    'slow',
    'drift',
  ],
  stableWithin: 30 * MS,
  correct: 'majority',
});

check(
  'pn-everything',
  {
    title: 'Under faults of all kinds, no two nodes decide differently',
    points: 5,
    stage: 'restarts',
    requires: ['4.20', '4.24', '4.25'],
    hint: 'Agreement must not depend on the leader election: any number of nodes can trust themselves.',
  },
  property(
    [
      draws,
      fc.oneof(
        { weight: 1, arbitrary: allFaults },
        { weight: 5, arbitrary: adversaries({ nodes: [2, 5], duration: 8 * MS, timeout: MS }) },
      ),
      fc.boolean(),
      fc.integer({ min: 1, max: 5 }),
    ],
    (_student, draw, schedule, isRestless, clients) => {
      survivePowerCut(draw);
      playWithLeaders(draw, schedule, isRestless, clients);
    },
    { runs: 60 },
  ),
);

/** The next event at node 0. */
const nextEvent = fc.oneof(
  { weight: 3, arbitrary: fc.nat(11).map((round) => ({ type: 'prepare' as const, round })) },
  { weight: 3, arbitrary: fc.nat(11).map((round) => ({ type: 'accept' as const, round })) },
  { weight: 2, arbitrary: fc.record({ type: fc.constant('crash' as const), afterEffects: fc.nat(6) }) },
);

check(
  'pn-every-crash',
  {
    title: 'An acceptor keeps its promises in any sequence of messages and crashes',
    points: 5,
    stage: 'stored-acceptor',
    requires: ['4.23', '4.24'],
    hint: 'A node can crash between any two effects of a handler, several times.',
  },
  property(
    [draws, fc.array(nextEvent, { maxLength: 16, size: 'max' })],
    (_student, draw, events) => {
      survivePowerCut(draw);
      // Only node 0 is up. The check delivers the messages of nodes 1 and 2.
      const run = runPaxos(draw, {
        stage: 'stored-acceptor',
        nodes: 3,
        elections: trusting(() => 2),
        about: ['remember-answers', 'store-before-answer'],
        forgedValues: Array.from({ length: 12 }, (_, rnd) => `v${rnd}`),
      });
      run.start(0);
      for (const next of events) {
        if (next.type === 'crash') {
          run.crash(0, { afterEffects: next.afterEffects });
          continue;
        }
        // Node 0 knows that it has not started a round.
        const rnd = next.round % 3 === 0 ? next.round + 1 : next.round;
        const from = rnd % 3;
        const message: Message =
          next.type === 'prepare'
            ? { type: 'prepare', from, crnd: rnd }
            : { type: 'accept', from, rnd, val: `v${rnd}` };
        run.deliver(from, 0, message);
        run.runFor(MS / 2);
        run.restart(0);
      }
    },
    { runs: 100 },
  ),
);

check(
  'pn-everything-fails',
  {
    title: 'When faults of all kinds stop, all nodes decide',
    points: 5,
    stage: 'restarts',
    requires: ['4.17', '4.22'],
    hint: 'The faults include crashes within a handler, clocks that drift, slow links, and partitions in which some nodes can reach both sides.',
  },
  property(
    [draws, allFaults],
    (_student, draw, schedule) => {
      survivePowerCut(draw);
      playWithHeartbeats(draw, schedule);
    },
    { runs: 35 },
  ),
);

check(
  'pn-all-restart',
  {
    title: 'After a crash of all nodes, the decision stays the same',
    points: 5,
    stage: 'restarts',
    requires: ['4.24', '4.26'],
    hint: 'A quorum has stored the chosen value, so the next round finds it.',
  },
  property(
    [
      draws,
      fc.integer({ min: 2, max: 5 }),
      fc.array(fc.record({ node: fc.nat(4), wait: fc.nat(60), afterEffects: fc.option(fc.nat(6)) }), {
        minLength: 1,
        maxLength: 8,
      }),
    ],
    (_student, draw, nodes, crashes) => {
      const run = runPaxos(draw, { stage: 'restarts', nodes });
      run.start();
      propose(run, draw);
      for (const { node, wait, afterEffects } of crashes) {
        run.runFor(wait);
        run.crash(node % nodes, afterEffects === null ? {} : { afterEffects });
        if (run.up.length > nodes / 2) continue;
        run.start();
        propose(run, draw);
      }
      for (const id of run.ids) run.crash(id);
      run.start();
      // Now each client proposes the value of another one. A node that has forgotten everything decides it.
      for (const id of run.ids)
        run.request(200 + id, id, { type: 'propose', value: draw.values[(id + 1) % nodes] ?? '' });
      run.runFor(MS);
      expectTermination(run);
    },
    { runs: 60 },
  ),
);
