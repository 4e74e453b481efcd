import { checksOf, expect, fc, formatNodes, property, schedules } from 'harness/author';
import { AGREEMENT, FAILOVER } from '../guarantees.ts';
import type { Lab3 } from './interface.ts';
import { announced, DELTA, runLeaders, withGaps } from './runs.ts';
import {
  allTrust,
  during,
  expectAgreement,
  expectReplacement,
  GENEROUS_MS,
  timeLimit,
} from './support/properties.ts';
import {
  expectAdaptiveTimeouts,
  expectPatience,
  expectUnlimitedPatience,
  MAX_SLOW_STEPS,
  tooSlowFor,
} from './support/slow-leader.ts';
import { expectTimeLimits } from './support/time-limits.ts';

const check = checksOf<Lab3>('leader-node');

check(
  'ln-start',
  {
    title: 'At the start, each node announces the highest id, once',
    points: 1,
    stage: 'leader-node',
    requires: ['3.19'],
  },
  () => {
    const run = runLeaders({ nodes: [3, 9, 10] });
    run.start();
    for (const id of run.ids)
      expect(announced(run, id), `the leaders that node ${id} announced`).toEqual([10]);
  },
);

check(
  'ln-crash',
  {
    title: 'A crashed leader is replaced at all nodes',
    points: 2,
    stage: 'leader-node',
    isBasic: true,
    requires: ['3.23'],
  },
  () => {
    const run = runLeaders({ nodes: [0, 1, 2, 3] });
    run.start();
    expectAgreement(run, 'without faults');
    expectReplacement(run, GENEROUS_MS);
    expectReplacement(run);
    expectReplacement(run);
  },
);

check(
  'ln-stays',
  {
    title: 'The leader changes only after a fault, and within the limits of “Times and sizes”',
    points: 1,
    stage: 'leader-node',
    requires: ['3.20', '3.23'],
  },
  () => {
    // This comes first, or a harmless extra announcement would hide a broken guarantee.
    expectTimeLimits();
    const run = runLeaders({ nodes: [0, 1, 2, 3, 4] });
    run.start();
    run.runFor(20 * DELTA);
    run.expectNow(AGREEMENT, () => {
      const silent = run.ids.filter((id) => announced(run, id).length === 0);
      return (
        silent.length === 0 || `${formatNodes(silent)} announced no leader in ${run.time} ms without faults`
      );
    });
    for (const id of run.ids)
      expect(announced(run, id), `the leaders that node ${id} announced`).toEqual([4]);
    expectReplacement(run);
    expect(announced(run, 0), 'the leaders that node 0 announced, after a crash of node 4').toEqual([4, 3]);
  },
);

check(
  'ln-cost',
  {
    title: 'Each timeout costs one request and one reply for each node',
    points: 1,
    stage: 'leader-node',
    requires: ['3.21'],
  },
  () => {
    const run = runLeaders({ nodes: [0, 1, 2, 3, 4], delta: 250 });
    run.start();
    run.runFor(10.5 * 250);
    // 10 timeouts of 5 nodes, each with 5 requests.
    run.expectSent('requests in 10 timeouts of 5 nodes', { type: 'heartbeat-request', exactly: 250 });
    run.expectSent('replies in 10 timeouts of 5 nodes', { type: 'heartbeat-reply', exactly: 250 });
    run.expectSent('messages in 10 timeouts of 5 nodes', { exactly: 500 });
  },
);

check(
  'ln-nobody',
  {
    title: 'A node that receives no messages announces UNKNOWN_ID',
    points: 1,
    stage: 'leader-node',
    requires: ['3.20'],
  },
  () => {
    const run = runLeaders({ nodes: [0, 1] });
    run.drop('all messages', () => true);
    run.start();
    run.expectEventually('Without messages, no node has a leader', () => allTrust(run, [0, 1], -1), {
      within: GENEROUS_MS,
    });
    run.dropNothing();
    expectAgreement(run, 'after all messages were lost for a while', 10 * DELTA);
  },
);

check(
  'ln-restart',
  {
    title: 'A restarted node finds the leader, and can be the leader again',
    points: 2,
    stage: 'leader-node',
    isBasic: true,
    requires: ['3.22', '3.25'],
  },
  () => {
    const run = runLeaders({ nodes: [0, 1, 2] });
    run.start();
    expectAgreement(run, 'without faults');
    expectReplacement(run);
    run.crash(0);
    run.restart(0);
    expectAgreement(run, 'after node 0 restarted');
    run.restart(2);
    expectAgreement(run, 'after node 2 restarted', 10 * DELTA);
    expectReplacement(run);
    run.crash(0);
    run.start(0, 2);
    expectAgreement(run, 'after nodes 0 and 2 restarted');
  },
);

check(
  'ln-partition',
  {
    title: 'Each side of a partition must have a leader, and all nodes agree after it heals',
    points: 2,
    stage: 'leader-node',
    isBasic: true,
    requires: ['3.25'],
  },
  () => {
    const run = runLeaders({ nodes: [0, 1, 2, 3, 4] });
    run.start();
    expectAgreement(run, 'without faults');
    run.partition([0, 1, 2], [3, 4]);
    for (const side of [
      [0, 1, 2],
      [3, 4],
    ]) {
      run.expectEventually(
        { ...FAILOVER, title: 'Each side of a partition trusts its highest node' },
        () => during('in a partition', allTrust(run, side, Math.max(...side))),
        { within: timeLimit(run), stays: 3 * DELTA },
      );
    }
    run.heal();
    expectAgreement(run, 'after a partition healed', 20 * DELTA);
  },
);

check(
  'ln-one-way',
  {
    title: 'A node whose replies are lost is suspected until they arrive again',
    points: 2,
    stage: 'leader-node',
    requires: ['3.25'],
  },
  () => {
    const run = runLeaders({ nodes: [0, 1, 2] });
    run.start();
    run.runFor(DELTA);
    run.cut(2, 0);
    run.expectEventually('Node 0 gets no replies from node 2', () => allTrust(run, [0], 1), {
      within: GENEROUS_MS,
      stays: 5 * DELTA,
    });
    run.expectNow('Nodes 1 and 2 get replies from node 2', () => allTrust(run, [1, 2], 2));
    run.heal();
    expectAgreement(run, 'after a link healed', 20 * DELTA);
  },
);

check(
  'ln-slow',
  {
    title: 'A slow leader is suspected a few times, then never again',
    points: 8,
    stage: 'leader-node',
    isBasic: true,
    requires: ['3.24'],
  },
  () => {
    const run = runLeaders({ nodes: [0, 1, 2], maxSteps: MAX_SLOW_STEPS });
    run.start();
    expectAgreement(run, 'without faults');
    expectPatience(run, { ms: tooSlowFor(expectReplacement(run), 15 * DELTA) });
    expectUnlimitedPatience();
  },
);

check(
  'ln-late',
  {
    title: 'A leader with late messages is suspected a few times, then never again',
    points: 6,
    stage: 'leader-node',
    isBasic: true,
    requires: ['3.24'],
  },
  () => {
    const run = runLeaders({ nodes: [0, 1, 2], maxSteps: MAX_SLOW_STEPS });
    run.start();
    expectAgreement(run, 'without faults');
    const ms = tooSlowFor(expectReplacement(run), 5 * DELTA);
    // The long rests find a delay that shrinks again.
    expectPatience(run, { ms, restMs: ms + 40 * DELTA, isLate: true });
  },
);

check(
  'ln-agreement',
  {
    title: 'After crashes, losses and partitions, all correct nodes trust the highest one',
    points: 12,
    stage: 'leader-node',
    requires: ['3.23', '3.24', '3.25'],
  },
  property(
    [
      withGaps(
        schedules({
          nodes: [2, 5],
          faults: ['loss', 'duplication', 'delay', 'crash', 'restart', 'partition', 'one-way'],
          stableWithin: 20 * DELTA,
        }),
      ),
      // A slow leader takes many steps, which are much the same in each run. So most runs have none.
      fc.oneof(
        { weight: 5, arbitrary: fc.constant(0) },
        { weight: 1, arbitrary: fc.integer({ min: 4, max: 8 }) },
      ),
    ],
    (_student, schedule, slowness) => {
      const run = runLeaders({ schedule });
      run.play();
      expectAgreement(run, 'after the faults stopped');
      if (slowness > 0) expectAdaptiveTimeouts(run, slowness * DELTA);
    },
    { runs: 80 },
  ),
);
