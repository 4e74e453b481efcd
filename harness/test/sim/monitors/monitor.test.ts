import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { NodeEvent } from '../../../src/node/handlers.ts';
import { Node, type NodeId } from '../../../src/node/node.ts';
import type { Monitor, ObservedStep } from '../../../src/sim/monitors/monitor.ts';
import { type Script, simulate, startAll, startAndRun, traceOf } from '../scripted-node.ts';

/** Records something about each step. */
const record = <T>(into: T[], entryOf: (step: ObservedStep) => T): Monitor => ({
  step(observed) {
    into.push(entryOf(observed));
    return undefined;
  },
});
const violationFrom = (time: number, rule: string): Monitor => ({
  step: (observed) =>
    observed.time < time ? undefined : { rule, text: `at ${observed.time}`, handlers: [], effect: 0 },
});
const pinger: Script = (env) => ({
  onStart: () => env.id === 0 && env.send(1, { type: 'ping' }),
  onMessage: (from) => env.send(from, { type: 'ping' }),
});

describe('a monitor', () => {
  it('sees every step, crash and restart, but no pause', () => {
    const seen: [number, NodeId, NodeEvent['type']][] = [];
    const monitor = record(seen, ({ time, node, event }) => [time, node, event.type]);
    const run = startAndRun(simulate(2, pinger, { monitors: [monitor] }), 12);
    run.pause(1);
    run.resume(1);
    run.crash(0);
    run.runUntil(15);
    run.start(0);
    run.request(9, 0, { type: 'r' });
    run.runUntil(20);
    expect(seen).toEqual([
      [0, 0, 'start'],
      [0, 1, 'start'],
      [10, 1, 'deliver'],
      [12, 0, 'crash'],
      [15, 0, 'start'],
      [15, 0, 'request'],
      [20, 0, 'deliver'],
    ]);
  });

  it('sees the state of the node, all effects of a handler, and how many happen before a crash', () => {
    class Promiser extends Node {
      promises = 0;
      override onRequest() {
        this.promises++;
        this.env.storage.put('promises', this.promises);
        this.env.storage.sync();
        this.env.emit({ type: 'promised' });
      }
    }
    const seen: unknown[][] = [];
    const monitor = record(seen, ({ event, effects, done, state }) => [
      event.type,
      effects.length,
      done,
      Reflect.get(state ?? {}, 'promises'),
    ]);
    const run = startAll(simulate(1, (env) => new Promiser(env), { monitors: [monitor] }));
    run.request(9, 0, { type: 'promise' });
    run.crash(0, 1);
    run.request(9, 0, { type: 'promise' });
    expect(seen).toEqual([
      ['start', 0, 0, 0],
      ['request', 3, 3, 1],
      ['request', 3, 1, 2],
      ['crash', 0, 0, 2],
    ]);
  });
});

describe('the first violation', () => {
  it('is the earliest one, and the trace goes on', () => {
    const monitors = [violationFrom(40, 'late'), violationFrom(30, 'early'), violationFrom(30, 'second')];
    const run = startAndRun(simulate(2, pinger, { monitors }), 100);
    expect(run.firstViolation).toEqual({
      step: 5,
      causeStep: 5,
      isLater: false,
      time: 30,
      node: 1,
      violation: { rule: 'early', text: 'at 30', handlers: [], effect: 0 },
    });
    expect(traceOf(run).steps[4]).toMatchObject({ step: 5, node: 1, time: 30 });
    expect(traceOf(run).steps).toHaveLength(12);
  });

  it('has the same step number as in the trace, whatever faults precede it', () => {
    const anyFault = fc.record({
      at: fc.nat(80),
      type: fc.constantFrom(
        'crash' as const,
        'start' as const,
        'pause' as const,
        'resume' as const,
        'heal' as const,
      ),
      node: fc.nat(1),
    });
    fc.assert(
      fc.property(fc.array(anyFault), fc.nat(80), (faults, time) => {
        const run = simulate(2, pinger, { monitors: [violationFrom(time, 'rule')] });
        for (const { at, type, node } of faults) {
          run.at(at, () => (type === 'heal' ? run.recordNetworkChange({ type }) : run[type](node)));
        }
        startAndRun(run, 100);
        const last = traceOf(run).steps.at(-1);
        expect(last?.step).toBe(run.steps);
        if (run.firstViolation !== undefined) {
          const { step, node, time } = run.firstViolation;
          expect(traceOf(run).steps[step - 1]).toMatchObject({ step, node, time });
        }
      }),
    );
  });

  it('has the stack of the wrong effect if stacks are traced', () => {
    class Emitter extends Node {
      override onMessage() {
        this.env.emit({ type: 'one' });
        this.env.emit({ type: 'two' });
        this.emitThree();
        this.env.emit({ type: 'four' });
      }
      private emitThree() {
        this.env.emit({ type: 'three' });
      }
    }
    const monitor: Monitor = {
      step: ({ event }) =>
        event.type === 'deliver' ? { rule: 'r', text: 't', handlers: [], effect: 2 } : undefined,
    };
    const functionsOnStack = (tracing: 'steps' | 'places') => {
      const run = startAll(simulate(1, (env) => new Emitter(env), { monitors: [monitor], tracing }));
      run.deliver(0, 0, { type: 'x' });
      return run.firstViolation?.stack?.stack.match(/Emitter\.\w+/g);
    };
    expect(functionsOnStack('places')).toEqual(['Emitter.emitThree', 'Emitter.onMessage']);
    expect(functionsOnStack('steps')).toBeUndefined();
  });
});
