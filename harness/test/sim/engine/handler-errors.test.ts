import { describe, expect, it } from 'vitest';
import { EnvError } from '../../../src/node/env-error.ts';
import type { NodeHandlers } from '../../../src/node/handlers.ts';
import { type Env, Node } from '../../../src/node/node.ts';
import { HandlerError, TooManySteps } from '../../../src/sim/engine/errors.ts';
import { formattedTrace, simulate, startAll, startAndRun } from '../scripted-node.ts';

function errorOf(run: () => unknown): unknown {
  try {
    run();
  } catch (error) {
    return error;
  }
  return undefined;
}

describe('a handler that throws', () => {
  class LeaderNode extends Node {
    override onStart() {
      if (this.env.id === 0) this.env.setTimer('t', 5);
    }
    override onTimer() {
      this.env.send(1, { type: 'ping' });
      throw new RangeError('out of range');
    }
    override onMessage() {
      this.env.send(7, { type: 'ping' });
    }
    override onRequest() {
      try {
        this.env.setTimer('t', Number.NaN);
      } catch {
        this.env.emit({ type: 'caught' });
      }
    }
  }
  const leaders = () => startAll(simulate(2, (env) => new LeaderNode(env)));

  it('ends the run without any of its effects', () => {
    const run = leaders();
    const error = errorOf(() => run.runUntil(100));
    expect(error).toBeInstanceOf(HandlerError);
    expect(error).toMatchObject({
      node: 0,
      call: 'LeaderNode.onTimer',
      cause: new RangeError('out of range'),
    });
    expect(run.sent()).toBe(0);
    expect(formattedTrace(run).at(-1)).toBe(`3. 5 ms  node 0's timer "t" fires`);
  });

  it('is reported for an invalid call of `env`, even if it catches the error', () => {
    const run = leaders();
    expect(errorOf(() => run.deliver(0, 1, { type: 'x' }))).toMatchObject({
      node: 1,
      call: 'LeaderNode.onMessage',
      cause: expect.any(EnvError),
    });
    expect(errorOf(() => run.request(0, 0, { type: 'x' }))).toMatchObject({
      node: 0,
      call: 'LeaderNode.onRequest',
      cause: expect.any(EnvError),
    });
    expect(run.indications(0)).toEqual([]);
  });

  it('can be a constructor', () => {
    const run = simulate(1, () => {
      throw new TypeError('no');
    });
    expect(errorOf(() => run.start(0))).toMatchObject({ node: 0, call: 'the constructor' });
    expect(run.isUp(0)).toBe(false);
  });

  it('can belong to an object without a class', () => {
    const run = simulate(1, () => Object.create(null, { onStart: { value: () => ''.repeat(-1) } }));
    expect(errorOf(() => run.start(0))).toMatchObject({ node: 0, call: 'node.onStart' });
  });

  it('keeps its output in the trace', () => {
    const run = simulate(3, (env, print) => {
      print('constructor');
      if (env.id === 2) throw new Error('no');
      return {
        onStart: () => print('start'),
        onRequest() {
          print('request');
          env.emit({ type: 'reply' });
          throw new Error('no');
        },
      };
    });
    run.start(0);
    errorOf(() => run.start(2));
    errorOf(() => run.request(9, 0, { type: 'r' }));
    expect(formattedTrace(run)).toEqual([
      '1. 0 ms  node 0 starts → prints "constructor"; prints "start"',
      '2. 0 ms  node 2 starts → prints "constructor"',
      '3. 0 ms  node 0 gets the request r of client 9 → prints "request"',
    ]);
  });
});

describe('the step limit', () => {
  class Pinger extends Node {
    override onStart() {
      if (this.env.id === 0) this.env.send(1, { type: 'ping' });
    }
    override onMessage(from: number) {
      this.env.send(from, { type: 'ping' });
    }
  }
  class Spinner extends Node {
    override onStart() {
      this.env.setTimer('again', 0);
    }
    override onTimer() {
      this.env.setTimer('again', 0);
    }
  }
  const pinger = (env: Env): NodeHandlers => new Pinger(env);

  it('is 50,000 steps, and the error names the busiest handler', () => {
    const run = simulate(3, (env) => (env.id === 2 ? new Spinner(env) : new Pinger(env)));
    const error = errorOf(() => startAndRun(run, 1_000_000));
    expect(error).toBeInstanceOf(TooManySteps);
    expect(error).toMatchObject({
      node: 2,
      call: 'Spinner.onTimer',
      message:
        "the run was stopped after 50000 steps at 0 ms: in the last 5000 steps node 2's Spinner.onTimer ran 5000 times",
    });
  });

  it('ends a loop of equal messages much sooner, and names it', () => {
    const run = simulate(2, pinger);
    expect(errorOf(() => startAndRun(run, 1_000_000)).message).toMatch(
      /^messages go back and forth without progress: node [01] sent “ping” to node [01] 50\d times, and node [01] sent “ping” to node [01] 50\d times$/,
    );
    expect(run.steps).toBeLessThan(1100);
  });

  it.each([
    ['ends a loop of changing messages later', false, 10_023],
    ['lets messages go back and forth while a node emits something', true, 20_001],
  ])('%s', (_what, emits, steps) => {
    class Counter extends Pinger {
      onMessage(from, { count = 0 }) {
        if (emits && count % 500 === 0) this.env.emit({ type: 'progress' });
        this.env.send(from, { type: 'ping', count: count + 1 });
      }
    }
    const run = simulate(2, (env) => new Counter(env), { maxSteps: 20_000 });
    expect(errorOf(() => startAndRun(run, 1_000_000))).toBeInstanceOf(TooManySteps);
    expect(run.steps).toBe(steps);
  });

  it('can be lower', () => {
    const run = simulate(3, pinger, { maxSteps: 100 });
    expect(errorOf(() => startAndRun(run, 1_000_000))).toMatchObject({
      message: expect.stringContaining("in the last 100 steps node 1's Pinger.onMessage ran 49 times"),
    });
    expect(run.delivered).toBe(98);
  });

  it('allows a run of exactly `maxSteps`', () => {
    const run = simulate(2, pinger, { maxSteps: 102 });
    startAndRun(run, 1000);
    expect(run.steps).toBe(102);
  });
});
