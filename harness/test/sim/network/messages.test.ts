import { describe, expect, it } from 'vitest';
import type { Message } from '../../../src/node/node.ts';
import type { Conditions } from '../../../src/sim/network/network.ts';
import {
  emittedBy,
  formattedTrace,
  type Script,
  simulate,
  startAll,
  startAndRun,
  TEN_MS,
  traceOf,
} from '../scripted-node.ts';

/** Node 0 sends the numbers from 0 to `count` - 1 to node 1, which emits them. */
const sendNumbers =
  (count: number): Script =>
  (env) => ({
    onStart() {
      if (env.id === 0) for (let n = 0; n < count; n++) env.send(1, { type: 'number', n });
    },
    onMessage: (_from, { n }) => env.emit({ type: 'received', value: n }),
  });
const DUPLICATE_ALL: Conditions = { ...TEN_MS, duplication: 1000 };

describe('messages', () => {
  it('with equal delays arrive in the order sent', () => {
    const run = startAndRun(simulate(2, sendNumbers(20)), 10);
    expect(emittedBy(1, run)).toEqual(Array.from({ length: 20 }, (_, n) => n));
  });

  it('with different delays arrive in another order', () => {
    const conditions = { ...TEN_MS, delay: { min: 1, max: 10, shape: 'even' } } as const;
    const received = emittedBy(1, startAndRun(simulate(2, sendNumbers(10), { conditions }), 10)).map(Number);
    const sorted = received.toSorted((a, b) => a - b);
    expect(sorted).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
    expect(received).not.toEqual(sorted);
  });

  it('arrive twice if they are duplicated', () => {
    const run = startAndRun(simulate(2, sendNumbers(1), { conditions: DUPLICATE_ALL }), 100);
    expect(emittedBy(1, run)).toEqual([0, 0]);
    expect(traceOf(run).steps[0]?.effects).toMatchObject([{ fate: 'duplicated' }]);
  });

  it('reach all nodes, including the sender, if they are broadcast', () => {
    const run = simulate(3, (env) => ({
      onStart: () => env.id === 1 && env.broadcast({ type: 'hello' }),
      onMessage: (from) => env.emit({ type: 'received', value: from }),
    }));
    startAndRun(run, 100);
    expect(run.ids.map((id) => emittedBy(id, run))).toEqual([[1], [1], [1]]);
  });

  it('are lost if the receiver is down when they arrive', () => {
    const run = simulate(2, sendNumbers(1));
    run.start(0);
    run.runUntil(50);
    run.start(1);
    run.runUntil(100);
    expect(emittedBy(1, run)).toEqual([]);
    expect(traceOf(run).steps[0]?.effects).toMatchObject([{ fate: 'down' }]);
    expect([run.sent(), run.delivered]).toEqual([1, 0]);
  });

  it('arrive if the receiver restarts in time', () => {
    const run = startAndRun(simulate(2, sendNumbers(1)), 4);
    run.crash(1);
    run.runUntil(6);
    run.start(1);
    run.runUntil(20);
    expect(emittedBy(1, run)).toEqual([0]);
  });

  it('are lost only if both copies arrive while the receiver is down', () => {
    const bothLost = simulate(2, sendNumbers(1), { conditions: DUPLICATE_ALL });
    bothLost.start(0);
    bothLost.runUntil(100);
    expect(traceOf(bothLost).steps[0]?.effects).toMatchObject([{ fate: 'down' }]);

    const conditions = { ...DUPLICATE_ALL, delay: { min: 1, max: 100, shape: 'even' } } as const;
    const oneLost = startAll(simulate(2, sendNumbers(1), { conditions }));
    while (oneLost.delivered === 0) oneLost.runUntil(oneLost.time + 1);
    oneLost.crash(1);
    oneLost.runUntil(200);
    expect(oneLost.delivered).toBe(1);
    expect(traceOf(oneLost).steps[0]?.effects).toMatchObject([{ fate: 'sent' }]);
  });

  it('are lost if `drops` matches them', () => {
    const run = simulate(2, sendNumbers(4));
    run.router = (from, to, { n }) => (from === 0 && to === 1 && Number(n) % 2 === 1 ? [] : undefined);
    startAndRun(run, 100);
    expect(emittedBy(1, run)).toEqual([0, 2]);
    expect([run.sent('number'), run.delivered]).toEqual([4, 2]);
    const fates = traceOf(run).steps[0]?.effects.map((effect) => effect.type === 'send' && effect.fate);
    expect(fates).toEqual(['sent', 'lost', 'sent', 'lost']);
  });

  it('are counted by type and in total', () => {
    const run = simulate(2, (env) => ({
      onStart: () => env.broadcast({ type: 'ping' }),
      onMessage: (from, { type }) => type === 'ping' && env.send(from, { type: 'pong' }),
    }));
    startAndRun(run, 100);
    expect([run.sent('ping'), run.sent('pong'), run.sent('unknown')]).toEqual([4, 4, 0]);
    expect([run.sent(), run.delivered]).toEqual([8, 8]);
  });
});

describe('deliver() and request()', () => {
  const echo: Script = (env) => ({
    onMessage: (from, message) => env.emit({ type: 'message', value: [from, message] }),
    onRequest: (client, request) => env.emit({ type: 'request', value: [client, request] }),
  });
  const ping: Message = { type: 'ping', n: 1n };

  it('reach a node immediately, even over a cut link', () => {
    const run = startAndRun(simulate(2, echo), 5);
    run.network.cut(0, 1);
    run.deliver(0, 1, ping);
    run.request(77, 1, ping);
    expect(run.indications(1)).toEqual([
      { type: 'message', value: [0, ping] },
      { type: 'request', value: [77, ping] },
    ]);
    expect(formattedTrace(run).slice(2)).toEqual([
      expect.stringContaining('5 ms  node 1 gets ping(n: 1n) from 0'),
      expect.stringContaining('5 ms  node 1 gets the request ping(n: 1n) of client 77'),
    ]);
    expect([run.delivered, run.sent()]).toEqual([1, 0]);
  });

  it('do nothing if the node is down or paused', () => {
    const run = simulate(2, echo);
    run.deliver(1, 0, ping);
    run.request(9, 0, ping);
    startAll(run).pause(1);
    run.deliver(0, 1, ping);
    run.request(9, 1, ping);
    run.resume(1);
    run.runUntil(100);
    expect([run.indications(0), run.indications(1), run.delivered]).toEqual([[], [], 0]);
  });
});

it('rejects unknown nodes', () => {
  const run = simulate(2, () => ({}));
  for (const call of [
    () => run.deliver(0, 2, { type: 'x' }),
    () => run.request(0, 2, { type: 'x' }),
    () => run.start(2),
    () => run.crash(2),
    () => run.pause(2),
    () => run.indications(2),
  ]) {
    expect(call).toThrow('there is no node 2');
  }
});

describe('late copies of a message', () => {
  const sender = (env) => ({
    onStart: () => env.id === 0 && env.send(1, { type: 'ping' }),
    onMessage: () => {},
  });
  const arrivals = (run) =>
    run.trace.trace().steps.flatMap(({ time, event }) => (event.send === 1 ? [time] : []));

  it('arrive when the router says', () => {
    const run = simulate(2, sender);
    run.router = () => [5, 300];
    expect(arrivals(startAndRun(run, 400))).toEqual([5, 300]);
  });

  it('belong to the step that sent the message, and forge nothing', () => {
    const run = simulate(2, sender);
    run.router = (from, to, message) => run.at(70, () => run.redeliver(from, to, message));
    expect(arrivals(startAndRun(run, 400))).toEqual([10, 70]);
    expect(run.isForged).toBe(false);
  });
});
