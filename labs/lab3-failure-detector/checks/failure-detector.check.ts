import { checksOf, expect } from 'harness/author';
import type { Lab3 } from './interface.ts';
import { callsOf, DELTA, type Run, runDetectors } from './runs.ts';
import { REPLY, REQUEST } from './support/history.ts';
import { expectRightSuspicions } from './support/properties.ts';

const check = checksOf<Lab3>('failure-detector');

const reply = { type: REPLY };
const request = { type: REQUEST };

/** Starts only node 0 of the nodes 0, 4, 9 and 10. The checks send it the messages of the others. */
function startNode0({ delta = DELTA } = {}): Run {
  const run = runDetectors({ nodes: [0, 4, 9, 10], delta });
  run.start(0);
  return run;
}

/** Runs until the timer of node 0 has fired `count` times, whatever its delay is. */
function runTimeouts(run: Run, count = 1): void {
  for (let i = 0; i < count; i++) {
    const { timerAt = -1 } = run.outputs.of(0);
    run.expectNow(
      'There is a next timeout',
      () => timerAt > run.time || 'node 0 set no timer for its next timeout',
    );
    run.runFor(timerAt - run.time);
  }
}

function readDelay(run: Run): number {
  const delay = run.read(0, 'delay');
  expect(typeof delay, 'the type of delay').toBe('number');
  return Number(delay);
}

check(
  'fd-start',
  {
    title: 'At the start, all nodes are alive and no node is suspected',
    points: 1,
    stage: 'failure-detector',
    requires: ['3.1', '3.4'],
  },
  () => {
    const run = startNode0({ delta: 250 });
    run.expectRules('The initial state', 'initial-state', 'only-timeouts-request');
    run.runFor(249);
    run.expectSent('messages before the first timeout', { exactly: 0 });
  },
);

check(
  'fd-answers',
  {
    title: 'A heartbeat request is answered with one reply to its sender',
    points: 2,
    stage: 'failure-detector',
    requires: ['3.2'],
  },
  () => {
    const run = startNode0();
    run.expectRules('A request is answered with one reply to its sender', 'answer-requests');
    for (const from of [9, 4, 9, 0]) run.deliver(from, 0, request);
    run.expectSent('replies to four requests', { type: REPLY, exactly: 4 });
    run.runFor(2 * DELTA);
    // Node 9 is suspected now, and still gets a reply.
    run.deliver(9, 0, request);
  },
);

check(
  'fd-replies',
  {
    title: 'Between timeouts, a heartbeat reply only makes its sender alive',
    points: 1,
    stage: 'failure-detector',
    requires: ['3.3', '3.4'],
  },
  () => {
    const run = startNode0();
    run.expectRules(
      'A reply only makes its sender alive',
      'track-replies',
      'only-timeouts-request',
      'only-timeouts-judge',
    );
    run.runFor(DELTA);
    for (const from of [4, 4, 9]) run.deliver(from, 0, reply);
    run.deliver(10, 0, { type: 'other' });
    run.runFor(DELTA);
    expect([...run.outputs.of(0).suspected], 'the suspected nodes when nodes 4 and 9 replied').toEqual([10]);
    run.deliver(10, 0, reply);
  },
);

check(
  'fd-suspects',
  {
    title: 'A node that did not reply since the last timeout is suspected, once',
    points: 2,
    stage: 'failure-detector',
    requires: ['3.5'],
  },
  () => {
    const run = startNode0();
    expectRightSuspicions(run);
    run.start(9);
    expectRightSuspicions(run);
    run.crash(9);
    expectRightSuspicions(run);
    run.expectRules('Silent nodes are suspected, once', 'suspect-silent-nodes');
  },
);

check(
  'fd-restores',
  {
    title: 'A suspected node that replies is restored at the next timeout, once',
    points: 2,
    stage: 'failure-detector',
    requires: ['3.4', '3.6'],
  },
  () => {
    const run = startNode0();
    expectRightSuspicions(run);
    run.start(4);
    expectRightSuspicions(run, 5 * DELTA);
    run.expectRules(
      'Live nodes are restored at the next timeout, once',
      'restore-live-nodes',
      'only-timeouts-judge',
    );
  },
);

check(
  'fd-delay',
  {
    title: 'The delay grows by delta, once, at each timeout that restores nodes',
    points: 4,
    stage: 'failure-detector',
    requires: ['3.7', '3.22'],
  },
  () => {
    const run = startNode0();
    run.expectRules('The delay grows after wrong suspicions', 'increase-delay');
    runTimeouts(run, 2);
    const increased = readDelay(run) + DELTA;
    for (const note of ['the delay after three silent nodes replied', 'the delay after they replied again']) {
      for (const from of [4, 9, 10]) run.deliver(from, 0, reply);
      runTimeouts(run);
      expect(readDelay(run), note).toBe(increased);
    }
    // The rules report a delay that survives this.
    run.crash(0);
    run.restart(0);
  },
);

check(
  'fd-delay-unbounded',
  {
    title: 'The delay must keep growing, however long it already is',
    points: 2,
    stage: 'failure-detector',
    requires: ['3.7'],
  },
  () => {
    const delta = 60_000;
    const run = runDetectors({ nodes: [0, 4, 9], delta });
    run.drop('all messages', () => true);
    run.start(0);
    run.expectRules('The delay must keep growing, however long it already is', 'increase-delay');
    runTimeouts(run, 2);
    const first = readDelay(run);
    // Nodes 4 and 9 are suspected, and from now on one of them is restored at each timeout.
    for (let mistakes = 1; mistakes <= 100; mistakes++) {
      run.deliver(mistakes % 2 === 0 ? 9 : 4, 0, reply);
      runTimeouts(run);
      expect(readDelay(run), `the delay after ${mistakes} wrong suspicions`).toBe(first + mistakes * delta);
    }
  },
);

check(
  'fd-asks-everyone',
  {
    title: 'Each timeout sends one request to each node, suspected or not',
    points: 2,
    stage: 'failure-detector',
    requires: ['3.8'],
  },
  () => {
    const run = startNode0();
    run.expectRules('Each timeout sends one request to each node', 'request-itself', 'request-all');
    for (let timeout = 1; timeout <= 5; timeout++) {
      // This timeout restores node 4.
      if (timeout === 4) run.deliver(4, 0, reply);
      const before = run.sent(REQUEST);
      runTimeouts(run);
      run.expectSent(`requests to 4 nodes for timeout ${timeout}`, {
        type: REQUEST,
        since: before,
        exactly: 4,
      });
    }
  },
);

check(
  'fd-itself',
  {
    title: 'A node must treat itself like any other node',
    points: 1,
    stage: 'failure-detector',
    requires: ['3.5', '3.8'],
  },
  () => {
    const run = runDetectors({ nodes: [0, 4] });
    run.drop('all messages', () => true);
    run.start(0);
    run.expectRules(
      'A node must treat itself like any other node',
      'suspect-silent-nodes',
      'request-itself',
      'request-all',
    );
    run.runFor(2 * DELTA);
    expect(callsOf(run, 0), 'calls of node 0 when all messages are lost').toEqual([
      'suspect(0)',
      'suspect(4)',
    ]);
    // The rules report a missing reply.
    run.deliver(4, 0, request);
  },
);

check(
  'fd-timer',
  {
    title: 'Each timeout sets the timer to the new delay',
    points: 2,
    stage: 'failure-detector',
    requires: ['3.9'],
  },
  () => {
    const run = startNode0();
    run.expectRules('Each timeout sets the timer to the new delay', 'set-timer');
    for (let timeout = 1; timeout <= 5; timeout++) {
      if (timeout === 3) run.deliver(4, 0, reply);
      runTimeouts(run);
      const { timerAt = run.time } = run.outputs.of(0);
      expect(timerAt - run.time, `the timer after timeout ${timeout}, in ms`).toBe(readDelay(run));
    }
  },
);
