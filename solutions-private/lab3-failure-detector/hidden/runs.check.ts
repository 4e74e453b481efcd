import { checksOf, fc, type Message, property, schedules } from 'harness/author';
import type { Lab3 } from '../../../labs/lab3-failure-detector/checks/interface.ts';
import {
  DELTA,
  runDetectors,
  runLeaders,
  withGaps,
} from '../../../labs/lab3-failure-detector/checks/runs.ts';
import { REPLY, REQUEST } from '../../../labs/lab3-failure-detector/checks/support/history.ts';
import {
  expectAgreement,
  expectReplacement,
  expectRightSuspicions,
} from '../../../labs/lab3-failure-detector/checks/support/properties.ts';
import { expectAdaptiveTimeouts } from '../../../labs/lab3-failure-detector/checks/support/slow-leader.ts';

const failureDetector = checksOf<Lab3>('failure-detector');
const leaderNode = checksOf<Lab3>('leader-node');

const messages: readonly Message[] = [{ type: REPLY }, { type: REPLY }, { type: REQUEST }, { type: 'other' }];
/** The next event at node 0: a message, or some fraction of `delta` passes. */
const event = fc.oneof(
  fc.record({ sender: fc.nat(3), message: fc.constantFrom(...messages) }),
  fc.record({ time: fc.constantFrom(0.5, 1) }),
);

failureDetector(
  'fd-any-replies',
  {
    title: 'The failure detector follows the algorithm for any sequence of messages',
    points: 3,
    stage: 'failure-detector',
    requires: ['3.1', '3.2', '3.3', '3.4', '3.5', '3.6', '3.7', '3.8', '3.9'],
    hint: 'Try long sequences of requests, replies and timeouts, and other values of `delta`.',
  },
  property(
    [
      fc.uniqueArray(fc.nat(20), { minLength: 1, maxLength: 4 }),
      fc.constantFrom(DELTA, 40, 1000),
      // Without `size`, arrays are much shorter than `maxLength`.
      fc.array(event, { maxLength: 40, size: 'max' }),
    ],
    (_student, ids, delta, events) => {
      const nodes = ids.toSorted((a, b) => a - b);
      const id = nodes[0] ?? 0;
      const run = runDetectors({ nodes, delta });
      run.start(id);
      run.expectRules('Increasing Timeout');
      for (const next of events) {
        if ('time' in next) run.runFor(next.time * delta);
        else run.deliver(nodes[next.sender % nodes.length] ?? id, id, next.message);
      }
    },
    { runs: 200 },
  ),
);

failureDetector(
  'fd-eventually-perfect',
  {
    title: 'After all faults, exactly the crashed nodes are suspected',
    points: 2,
    stage: 'failure-detector',
    requires: ['3.5', '3.6', '3.7', '3.8'],
    hint: 'Crashed nodes must stay suspected. Correct nodes must be restored, and the delay must grow until they stay so.',
  },
  property(
    [
      schedules({
        nodes: [2, 4],
        faults: [
          'loss',
          'duplication',
          'delay',
          'crash',
          'restart',
          'pause',
          'partition',
          'one-way',
          'slow',
          'drift',
        ],
        stableWithin: 20 * DELTA,
      }),
    ],
    (_student, schedule) => {
      const run = runDetectors({ schedule });
      run.play();
      expectRightSuspicions(run, 10 * DELTA);
    },
    { runs: 25 },
  ),
);

const allFaults = schedules({
  nodes: [1, 5],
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
  stableWithin: 30 * DELTA,
});
/** How long the leader is slow at a time, after the faults, in multiples of `DELTA`. */
const slowness = fc.integer({ min: 4, max: 8 });

leaderNode(
  'ln-every-step',
  {
    title: 'Each node announces exactly the changes of its leader, with faults of all kinds',
    points: 6,
    stage: 'leader-node',
    requires: ['3.19', '3.20', '3.21', '3.22'],
    hint: 'Messages may arrive twice, late and out of order. Nodes may pause and restart.',
  },
  property(
    [allFaults, fc.constantFrom(DELTA, 70, 150)],
    (_student, schedule, delta) => {
      const run = runLeaders({ schedule, delta });
      run.play();
      expectAgreement(run, 'after the faults stopped', 10 * DELTA);
      if (run.up.length > 1) expectReplacement(run);
      run.expectRules(
        'A node announces exactly the changes of its leader, and has no messages or storage of its own',
        'announce-first-leader',
        'announce-changes',
        'no-other-messages',
        'restart-like-new',
        'announce-like-new',
      );
    },
    { runs: 40 },
  ),
);

leaderNode(
  'ln-everything-fails',
  {
    title: 'All correct nodes trust the highest one after faults of all kinds',
    points: 9,
    stage: 'leader-node',
    requires: ['3.23', '3.24', '3.25'],
    hint: 'The faults include crashes in the middle of a handler, drifting clocks and slow links.',
  },
  property(
    [withGaps(allFaults), slowness],
    (_student, schedule, slow) => {
      const run = runLeaders({ schedule });
      run.play();
      expectAgreement(run, 'after the faults stopped');
      expectAdaptiveTimeouts(run, slow * DELTA);
    },
    { runs: 25 },
  ),
);

leaderNode(
  'ln-all-restart',
  {
    title: 'All nodes agree on a leader after they crash and restart in any order',
    points: 7,
    stage: 'leader-node',
    requires: ['3.22', '3.25'],
    hint: 'A restarted node is a new one: it suspects no node, and its delay is `delta`.',
  },
  property(
    [
      fc.integer({ min: 2, max: 4 }),
      fc.array(fc.record({ node: fc.nat(3), wait: fc.nat(4 * DELTA) }), { maxLength: 8 }),
      slowness,
    ],
    (_student, count, crashes, slow) => {
      const nodes = [0, 1, 2, 3].slice(0, count);
      const run = runLeaders({ nodes });
      run.start();
      for (const { node, wait } of crashes) {
        run.runFor(wait);
        run.crash(node % count);
        if (run.up.length === 0) run.start();
      }
      run.start();
      expectAgreement(run, 'after the faults stopped');
      expectAdaptiveTimeouts(run, slow * DELTA);
    },
    { runs: 20 },
  ),
);
