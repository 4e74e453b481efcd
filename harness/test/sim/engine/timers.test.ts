import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Env } from '../../../src/node/node.ts';
import { emittedBy, type Script, simulate, startAndRun, traceOf } from '../scripted-node.ts';

/** Sets timers when it starts, and emits the name and local time of each one that fires. */
const timerNode =
  (setTimers: (env: Env) => void): Script =>
  (env) => ({
    onStart: () => setTimers(env),
    onTimer: (name) => env.emit({ type: 'fired', value: `${name} at ${env.now()}` }),
  });
const firedTimers = (setTimers: (env: Env) => void) =>
  emittedBy(0, startAndRun(simulate(1, timerNode(setTimers)), 1000));

describe('a timer', () => {
  it('fires once, at its time', () => {
    const fired = firedTimers((env) => {
      env.setTimer('b', 20);
      env.setTimer('a', 10);
      env.setTimer('', 0);
    });
    expect(fired).toEqual([' at 0', 'a at 10', 'b at 20']);
  });

  it('replaces an earlier timer with the same name', () => {
    const fired = firedTimers((env) => {
      env.setTimer('later', 10);
      env.setTimer('later', 30);
      env.setTimer('earlier', 50);
      env.setTimer('earlier', 40);
    });
    expect(fired).toEqual(['later at 30', 'earlier at 40']);
  });

  it('can be canceled and set again', () => {
    const fired = firedTimers((env) => {
      env.cancelTimer('unknown');
      env.setTimer('canceled', 10);
      env.cancelTimer('canceled');
      env.setTimer('set again', 10);
      env.cancelTimer('set again');
      env.setTimer('set again', 20);
    });
    expect(fired).toEqual(['set again at 20']);
  });

  it('can be set again by its own handler', () => {
    const heartbeat: Script = (env) => ({
      onStart: () => env.setTimer('heartbeat', 100),
      onTimer(name) {
        env.emit({ type: 'fired', value: env.now() });
        env.setTimer(name, 100);
      },
    });
    expect(emittedBy(0, startAndRun(simulate(1, heartbeat), 350))).toEqual([100, 200, 300]);
  });

  it('fires in the last ms of a run', () => {
    const run = simulate(
      1,
      timerNode((env) => env.setTimer('t', 10)),
    );
    startAndRun(run, 9);
    expect(emittedBy(0, run)).toEqual([]);
    run.runUntil(10);
    expect(emittedBy(0, run)).toEqual(['t at 10']);
  });

  it('rounds fractions of a ms up', () => {
    expect(firedTimers((env) => env.setTimer('t', 10.1))).toEqual(['t at 11']);
  });

  it('does not survive a crash', () => {
    const run = simulate(1, (env, _print, starts) => ({
      onStart() {
        if (starts === 0) env.setTimer('old', 50);
        env.setTimer('both', starts === 0 ? 50 : 100);
      },
      onTimer: (name) => env.emit({ type: 'fired', value: `${name} at ${env.now()}` }),
    }));
    startAndRun(run, 30);
    run.crash(0);
    run.start(0);
    run.runUntil(1000);
    expect(emittedBy(0, run)).toEqual(['both at 130']);
  });
});

describe('a timer on a drifting clock', () => {
  it.each([
    [100, 1000, 100],
    [100, 500, 200],
    [100, 2000, 50],
    [100, 900, 112],
    [100, 1100, 91],
    [1, 1100, 1],
  ])('of %i ms with rate %i fires after %i ms', (ms, rate, expected) => {
    const node = timerNode((env) => env.setTimer('t', ms));
    const run = startAndRun(simulate(1, node, { clockRates: { 0: rate } }), 1000);
    expect(traceOf(run).steps.at(-1)).toMatchObject({ time: expected, event: { type: 'timer' } });
    expect(emittedBy(0, run)).toEqual([`t at ${ms}`]);
  });

  it('never fires early by the local clock', () => {
    const anyRate = fc.integer({ min: 500, max: 2000 });
    const anyDelays = fc.array(fc.nat(400), { minLength: 1, maxLength: 10 });
    fc.assert(
      fc.property(anyRate, anyDelays, (rate, delays) => {
        const node: Script = (env) => {
          const remaining = [...delays];
          let due = 0;
          const setNext = () => {
            const ms = remaining.shift();
            if (ms === undefined) return;
            due = env.now() + ms;
            env.setTimer('t', ms);
          };
          return {
            onStart: setNext,
            onTimer() {
              env.emit({ type: 'fired', value: env.now() - due });
              setNext();
            },
          };
        };
        const run = startAndRun(simulate(1, node, { clockRates: { 0: rate } }), 100_000);
        const msLate = emittedBy(0, run);
        expect(msLate).toHaveLength(delays.length);
        // One ms of virtual time is up to 2 ms of the local clock.
        for (const ms of msLate) expect([0, 1, 2]).toContain(ms);
      }),
    );
  });
});
