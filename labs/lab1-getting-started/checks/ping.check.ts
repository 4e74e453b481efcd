import { checksOf, expect, fc, property, schedules } from 'harness/author';
import type { Lab1 } from './interface.ts';
import { PING, PONG } from './rules/ping-history.ts';
import {
  allDelivered,
  deliveryCount,
  noneCreated,
  RETRANSMIT_MS,
  requestAll,
  requestSend,
  simulateNodes,
} from './support/ping-runs.ts';

const check = checksOf<Lab1>('first-node');

check(
  'pp-ping-pong',
  {
    title: 'A text is sent, delivered and answered',
    points: 1,
    requires: ['1.53', '1.54', '1.55', '1.57', '1.61'],
  },
  () => {
    const run = simulateNodes('AtLeastOnceNode', { nodes: 3 });
    run.expectRules('A text is sent, delivered and answered');
    run.start();
    const texts = [
      { from: 0, to: 1, text: 'hello' },
      { from: 0, to: 2, text: 'world' },
      { from: 2, to: 0, text: 'reply' },
    ];
    for (const text of texts) requestSend(run, text);
    run.request(100, 1, { type: 'status', to: 0, text: 'ignored' });
    run.deliver(0, 1, { type: 'other', number: 1, text: 'ignored' });
    run.runFor(RETRANSMIT_MS - 1);
    for (const text of texts) {
      expect(deliveryCount(run, text), `how often node ${text.to} delivered "${text.text}"`).toBe(1);
    }
    expect([run.sent(PING), run.sent(PONG)], 'the numbers of pings and pongs').toEqual([3, 3]);
    run.deliver(0, 1, { type: PING, number: 1, text: 'hello' });
    expect(
      run.emitted(1, 'deliver').length,
      'how many texts node 1 delivered, after the same ping arrived again',
    ).toBe(2);
  },
);

check(
  'pp-retransmits',
  {
    title: 'Unanswered pings are sent again whenever the timer fires',
    points: 1,
    requires: ['1.60', '1.59'],
  },
  () => {
    const run = simulateNodes('AtLeastOnceNode', { nodes: 2 });
    run.drop('every ping', (_from, _to, message) => message.type === PING);
    run.start();
    run.expectRules('Unanswered pings are sent again whenever the timer fires');
    const texts = [
      { from: 0, to: 1, text: 'a' },
      { from: 0, to: 1, text: 'b' },
    ];
    for (const text of texts) {
      requestSend(run, text);
      run.runFor(RETRANSMIT_MS / 2);
    }
    run.expectSent('the number of pings after one period of the timer', { type: PING, exactly: 4 });
    run.runFor(2 * RETRANSMIT_MS);
    run.expectSent('the number of pings after three periods', { type: PING, exactly: 8 });
    run.runFor(12 * RETRANSMIT_MS);
    run.dropNothing();
    run.runFor(2 * RETRANSMIT_MS);
    for (const text of texts)
      expect(deliveryCount(run, text), `how often "${text.text}" was delivered`).toBe(1);
  },
);

check(
  'pp-stops',
  {
    title: 'A ping is sent again until its receiver answers it',
    points: 1,
    requires: ['1.58'],
  },
  () => {
    const run = simulateNodes('AtLeastOnceNode', { nodes: 3 });
    run.start();
    run.expectRules('A ping is sent again until its receiver answers it');
    run.isolate(1);
    requestSend(run, { from: 0, to: 1, text: 'a' });
    run.deliver(2, 0, { type: PONG, number: 1 });
    run.runFor(2 * RETRANSMIT_MS);
    run.heal();
    run.runFor(2 * RETRANSMIT_MS);
    const before = run.sent();
    requestSend(run, { from: 0, to: 1, text: 'b' });
    run.runFor(5 * RETRANSMIT_MS);
    // Late pongs are harmless, even for a ping that was never sent.
    for (const number of [1, 99]) run.deliver(1, 0, { type: PONG, number });
    run.runFor(2 * RETRANSMIT_MS);
    run.expectSent('the number of messages for a text, if none is lost', { since: before, exactly: 2 });
  },
);

check(
  'pp-at-least-once',
  {
    title: 'Each text is delivered at least once, even if messages are lost',
    points: 3,
    requires: ['1.60', '1.55'],
  },
  property(
    [
      schedules({
        nodes: [2, 3],
        faults: ['loss', 'duplication', 'delay', 'partition', 'one-way'],
        stableWithin: 20 * RETRANSMIT_MS,
      }),
      fc.integer({ min: 1, max: 3 }),
    ],
    (_student, schedule, count) => {
      const run = simulateNodes('AtLeastOnceNode', { schedule });
      run.start();
      const sent = requestAll(run, count);
      run.play();
      run.expectEventually('Reliable delivery: each text is delivered', () => allDelivered(run, sent), {
        within: 20 * RETRANSMIT_MS,
      });
      run.expectNow('No creation: each delivered text was sent', () => noneCreated(run, sent));
    },
    { runs: 50 },
  ),
);

check(
  'pp-duplicates',
  {
    title: 'ExactlyOnceNode answers repeated pings, but delivers them once',
    points: 2,
    requires: ['1.56', '1.57'],
  },
  () => {
    const run = simulateNodes('ExactlyOnceNode', { nodes: 12 });
    run.start(0);
    run.expectRules('ExactlyOnceNode answers repeated pings, but delivers them once');
    for (const [from, number] of [
      [1, 2],
      [1, 1],
      [1, 2],
      [1, 1],
      [2, 1],
      [1, 11],
      [11, 1],
    ] as const) {
      run.deliver(from, 0, { type: PING, number, text: 'x' });
    }
    expect(run.emitted(0, 'deliver').length, 'the number of texts delivered, for five different pings').toBe(
      5,
    );
    run.expectSent('the number of pongs, for seven pings', { type: PONG, exactly: 7 });
  },
);
