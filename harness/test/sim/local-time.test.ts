import { describe, expect, it } from 'vitest';
import { hurry, settle } from '../../src/sim/local-time.ts';
import { emittedBy, type Script, simulate, startAll } from './scripted-node.ts';

/** Each waits 500 ms in its own way, and then emits. */
const WAYS_TO_WAIT: Record<string, Script> = {
  'one timer': (env) => ({
    onStart: () => env.setTimer('timeout', 500),
    onTimer: () => env.emit({ type: 'late', value: true }),
  }),
  'counted ticks': (env) => {
    let ticks = 0;
    return {
      onStart: () => env.setTimer('tick', 10),
      onTimer: () => (++ticks === 50 ? env.emit({ type: 'late', value: true }) : env.setTimer('tick', 10)),
    };
  },
  'a ticker that sleeps until its deadline': (env) => ({
    onStart: () => env.setTimer('tick', 500),
    onTimer: () =>
      env.now() >= 500 ? env.emit({ type: 'late', value: true }) : env.setTimer('tick', 500 - env.now()),
  }),
};

describe('hurry', () => {
  it.each(Object.entries(WAYS_TO_WAIT))('lets only one node time out, which uses %s', (_, script) => {
    const run = startAll(simulate(2, script));
    hurry(run, 0, 600, () => false);
    expect([emittedBy(0, run), emittedBy(1, run), run.time]).toEqual([[true], [], 0]);
  });

  it.each(Object.entries(WAYS_TO_WAIT))('stops before a later timeout, with %s', (_, script) => {
    const run = startAll(simulate(1, script));
    hurry(run, 0, 200, () => false);
    expect(emittedBy(0, run)).toEqual([]);
  });
});

describe('hurry, with very short ticks', () => {
  it('fires only so many', () => {
    const run = startAll(
      simulate(1, (env) => ({
        onStart: () => env.setTimer('tick', 1),
        onTimer: () => env.setTimer('tick', 1),
      })),
    );
    hurry(run, 0, 5000, () => false);
    expect(run.steps).toBe(101);
  });
});

describe('settle', () => {
  const answersAfter =
    (ms: number): Script =>
    (env) => ({
      onStart: () => (env.id === 0 ? env.send(1, { type: 'ask' }) : undefined),
      onMessage: (_from, { type }) =>
        type === 'ask' ? env.setTimer('flush', ms) : env.emit({ type: 'answered', value: true }),
      onTimer: () => env.send(0, { type: 'answer' }),
    });

  it.each([
    [20, [true], 40],
    [30, [], 10],
  ])('waits for a step that is put off for %i ms only within its limit', (ms, answers, time) => {
    const run = startAll(simulate(2, answersAfter(ms)));
    settle(run, run.ids, 25, () => false);
    expect([emittedBy(0, run), run.time]).toEqual([answers, time]);
  });
});

describe('a crash at a write', () => {
  it('skips the handlers that store nothing', () => {
    let count = 0;
    const run = startAll(
      simulate(1, (env) => ({
        onRequest: () => {
          env.emit({ type: 'handled', value: ++count });
          if (count % 2 === 0) env.storage.put('count', count);
        },
      })),
    );
    run.crash(0, 1, 2);
    for (let i = 0; i < 6; i++) run.request(100, 0, { type: 'next' });
    expect(emittedBy(0, run)).toEqual([1, 2, 3, 4]);
  });
});
