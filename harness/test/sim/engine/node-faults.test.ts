import { describe, expect, it } from 'vitest';
import type { Simulation } from '../../../src/sim/engine/simulation.ts';
import { emittedBy, formattedTrace, type Script, simulate, startAll, traceOf } from '../scripted-node.ts';

const eventTypes = (run: Simulation) => traceOf(run).steps.map(({ event }) => event.type);

describe('a crash', () => {
  it('loses unsynced puts', () => {
    const run = simulate(1, (env) => ({
      onStart() {
        env.emit({ type: 'stored', value: ['a', 'b', 'c'].map((key) => env.storage.get(key)) });
        env.storage.put('a', 1);
        env.storage.put('b', 1);
        env.storage.sync();
        env.storage.put('b', 2);
        env.storage.put('c', 2);
      },
    }));
    run.start(0);
    expect(['a', 'b', 'c'].map((key) => run.store(0).get(key))).toEqual([1, 2, 2]);
    run.crash(0);
    run.start(0);
    expect(emittedBy(0, run)).toEqual([
      [undefined, undefined, undefined],
      [1, 1, undefined],
    ]);
    expect(traceOf(run).steps[1]?.event).toEqual({ type: 'crash', lost: ['b', 'c'] });
  });

  it('does nothing to a node that is down', () => {
    const run = simulate(1, () => ({}));
    run.crash(0);
    run.start(0);
    run.crash(0);
    run.crash(0);
    expect(eventTypes(run)).toEqual(['start', 'crash']);
    expect(run.isUp(0)).toBe(false);
    expect(() => run.state(0)).toThrow('node 0 is down');
  });

  it('keeps messages in flight and earlier indications', () => {
    const run = simulate(2, (env) => ({
      onStart() {
        env.emit({ type: 'started', value: 'started' });
        if (env.id === 0) env.send(1, { type: 'hello' });
      },
      onMessage: () => env.emit({ type: 'received', value: 'received' }),
    }));
    startAll(run).crash(0);
    run.start(0);
    run.crash(0);
    run.runUntil(100);
    expect(emittedBy(0, run)).toEqual(['started', 'started']);
    expect(emittedBy(1, run)).toEqual(['started', 'received', 'received']);
  });
});

describe('a crash within a handler', () => {
  const fiveEffects: Script = (env) => ({
    onRequest() {
      env.storage.put('a', 1);
      env.storage.sync();
      env.send(1, { type: 'promise' });
      env.storage.put('b', 1);
      env.setTimer('t', 1);
    },
    onMessage: (_from, { type }) => env.emit({ type: 'received', value: type }),
  });

  it.each<[number, { lost: string[]; a: number | undefined; received: string[] }]>([
    [0, { lost: [], a: undefined, received: [] }],
    [1, { lost: ['a'], a: undefined, received: [] }],
    [2, { lost: [], a: 1, received: [] }],
    [3, { lost: [], a: 1, received: ['promise'] }],
    [4, { lost: ['b'], a: 1, received: ['promise'] }],
    [5, { lost: ['b'], a: 1, received: ['promise'] }],
    [9, { lost: ['b'], a: 1, received: ['promise'] }],
  ])('prevents all effects after the first %i', (afterEffects, { lost, a, received }) => {
    const run = startAll(simulate(2, fiveEffects));
    run.crash(0, afterEffects);
    expect(run.isUp(0)).toBe(true);
    run.request(9, 0, { type: 'go' });
    expect(run.isUp(0)).toBe(false);
    expect([run.store(0).get('a'), run.store(0).get('b')]).toEqual([a, undefined]);
    run.runUntil(100);
    expect(emittedBy(1, run)).toEqual(received);

    const [handler, crash] = traceOf(run).steps.slice(2);
    expect(handler?.effects).toHaveLength(Math.min(afterEffects, 5));
    expect(handler?.undone).toBe(afterEffects < 5 ? 5 - afterEffects : undefined);
    expect(crash?.event).toEqual({ type: 'crash', lost });
  });

  it('is canceled by a start', () => {
    const run = startAll(simulate(2, fiveEffects));
    run.crash(0, 2);
    run.start(0);
    run.request(9, 0, { type: 'go' });
    expect([run.isUp(0), run.store(0).get('b')]).toEqual([true, 1]);
  });
});

describe('a restart', () => {
  it('creates a new node, which keeps only its storage', () => {
    const run = simulate(1, (env) => {
      let startsInMemory = 0;
      return {
        onStart() {
          const startsInStorage = Number(env.storage.get('starts') ?? 0) + 1;
          env.storage.put('starts', startsInStorage);
          env.storage.sync();
          env.emit({ type: 'started', value: [++startsInMemory, startsInStorage] });
        },
      };
    });
    run.start(0);
    const first = run.state(0);
    run.crash(0);
    run.start(0);
    expect(run.state(0)).not.toBe(first);
    expect(emittedBy(0, run)).toEqual([
      [1, 1],
      [1, 2],
    ]);
    expect(traceOf(run).steps.map(({ event }) => event)).toEqual([
      { type: 'start', again: false },
      { type: 'crash', lost: [] },
      { type: 'start', again: true },
    ]);
  });

  it('does nothing to a node that is up', () => {
    const run = startAll(simulate(1, () => ({})));
    const first = run.state(0);
    run.start(0);
    expect(run.state(0)).toBe(first);
    expect(run.steps).toBe(1);
  });
});

describe('a paused node', () => {
  /** Node 1 sends messages that node 0 receives at these times. Node 0 also has a timer at 20 ms. */
  const receiveAt = (times: Readonly<Record<string, number>>) =>
    startAll(
      simulate(2, (env) => ({
        onStart() {
          if (env.id === 0) env.setTimer('timer', 20);
          else for (const [type, time] of Object.entries(times)) env.setTimer(type, time - 10);
        },
        onTimer(name) {
          if (env.id === 0) env.emit({ type: 'event', value: `${name} at ${env.now()}` });
          else env.send(0, { type: name });
        },
        onMessage: (_from, { type }) => env.emit({ type: 'event', value: `${type} at ${env.now()}` }),
      })),
    );

  it('handles waiting messages and timers in order when it resumes', () => {
    const run = receiveAt({ a: 15, b: 25, c: 60 });
    run.runUntil(12);
    run.pause(0);
    run.runUntil(50);
    expect(emittedBy(0, run)).toEqual([]);
    run.resume(0);
    run.runUntil(100);
    expect(emittedBy(0, run)).toEqual(['a at 50', 'timer at 50', 'b at 50', 'c at 60']);
  });

  it('keeps waiting events if it is paused again immediately', () => {
    const run = receiveAt({ a: 15, b: 25 });
    run.pause(0);
    run.runUntil(30);
    run.resume(0);
    run.pause(0);
    run.runUntil(50);
    expect(emittedBy(0, run)).toEqual([]);
    run.resume(0);
    run.runUntil(60);
    expect(emittedBy(0, run)).toEqual(['a at 50', 'timer at 50', 'b at 50']);
  });

  it('loses waiting events in a crash, and is not paused after its restart', () => {
    const run = receiveAt({ a: 15, b: 60 });
    run.runUntil(12);
    run.pause(0);
    run.runUntil(30);
    run.crash(0);
    run.start(0);
    run.resume(0);
    run.runUntil(100);
    expect(emittedBy(0, run)).toEqual(['timer at 50', 'b at 60']);
    expect(formattedTrace(run)[2]).toContain('a to 0 (down)');
    expect(eventTypes(run)).not.toContain('resume');
  });

  it('resumes once, even if it was paused twice', () => {
    const run = simulate(1, () => ({}));
    run.pause(0);
    run.start(0);
    run.resume(0);
    run.pause(0);
    run.pause(0);
    run.resume(0);
    run.resume(0);
    expect(eventTypes(run)).toEqual(['start', 'pause', 'resume']);
  });
});
