import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  causalPast,
  isFault,
  renumber,
  withoutDeadEnds,
  withoutRepeats,
} from '../../../src/sim/traces/causal-past.ts';
import { formatTrace } from '../../../src/sim/traces/format-trace.ts';
import type { Trace, TraceStep } from '../../../src/sim/traces/trace.ts';
import { FEW_RUNS, randomTraces } from '../random-traces.ts';
import { simulate, startAndRun, traceOf } from '../scripted-node.ts';

/** Node 0 sends to 1, which sends to 2. Node 3 sends to itself and then to 0. */
function relay(): Trace {
  const run = simulate(4, (env) => ({
    onStart() {
      if (env.id === 0) env.send(1, { type: 'go' });
      if (env.id === 3) env.send(3, { type: 'idle' });
    },
    onMessage() {
      if (env.id === 1) env.send(2, { type: 'on' });
      if (env.id === 3) env.send(0, { type: 'late' });
    },
  }));
  run.at(5, () => run.pause(1));
  run.at(6, () => run.recordNetworkChange({ type: 'cut', from: 0, to: 1 }));
  run.at(15, () => run.resume(1));
  run.at(40, () => run.crash(0));
  return traceOf(startAndRun(run, 50));
}

it('leaves out dead ends, but no vote of a quorum', () => {
  const run = simulate(3, (env) => ({
    onStart() {
      if (env.id === 1) for (const type of ['noise', 'vote', 'vote']) env.send(0, { type });
      if (env.id === 2) env.send(0, { type: 'vote' });
    },
    onMessage(from) {
      if (from === 2) env.emit({ type: 'decide' });
    },
  }));
  const lines = formatTrace(withoutDeadEnds(traceOf(startAndRun(run, 50)), []));
  expect(lines.join('\n').match(/gets \w+ from \d/g)).toEqual(['gets vote from 1', 'gets vote from 2']);
});

describe('causalPast()', () => {
  it('keeps the steps that could have led to a step, and earlier faults, with new numbers', () => {
    expect(formatTrace(relay())).toEqual([
      ' 1.  0 ms  node 0 starts → go to 1',
      ' 2.  0 ms  node 1 starts',
      ' 3.  0 ms  node 2 starts',
      ' 4.  0 ms  node 3 starts → idle to 3',
      ' 5.  5 ms  node 1 is paused',
      ' 6.  6 ms  the link from 0 to 1 is cut',
      ' 7. 10 ms  node 3 gets idle from 3 → late to 0',
      ' 8. 15 ms  node 1 resumes',
      ' 9. 15 ms  node 1 gets go from 0 → on to 2',
      '10. 20 ms  node 0 gets late from 3',
      '11. 25 ms  node 2 gets on from 1',
      '12. 40 ms  node 0 crashes',
    ]);
    const past = renumber(causalPast(relay(), 11));
    expect(formatTrace(past)).toEqual([
      '1.  0 ms  node 0 starts → go to 1',
      '2.  0 ms  node 1 starts',
      '3.  0 ms  node 2 starts',
      '4.  5 ms  node 1 is paused',
      '5.  6 ms  the link from 0 to 1 is cut',
      '6. 15 ms  node 1 resumes',
      '7. 15 ms  node 1 gets go from 0 → on to 2',
      '8. 25 ms  node 2 gets on from 1',
    ]);
    expect(past.steps.flatMap(({ event }) => (event.type === 'deliver' ? [event.send] : []))).toEqual([1, 7]);
    expect([past.length, past.nodes]).toEqual([12, [0, 1, 2, 3]]);
  });

  it('keeps all steps if the trace has no such step', () => {
    expect(causalPast(relay(), 99)).toEqual(relay());
    expect(causalPast(relay(), 0).steps).toEqual([]);
  });

  it('does not change the trace', () => {
    const trace = relay();
    causalPast(trace, 11);
    expect(trace).toEqual(relay());
  });
});

describe('the causal past of a random step', () => {
  const cases = fc.tuple(randomTraces, fc.nat()).map(([trace, random]) => {
    const candidates = trace.steps.filter((step) => !isFault(step));
    const last = candidates[random % candidates.length]?.step ?? 1;
    return { trace, last, past: renumber(causalPast(trace, last)) };
  });
  /** A step without its number and the number of the step that sent its message, which change. */
  const withoutNumbers = ({ step: _, ...rest }: TraceStep) =>
    JSON.stringify(rest, (key, value) => (key === 'send' ? undefined : value));

  it('is a part of the trace that ends with this step', () => {
    fc.assert(
      fc.property(cases, ({ trace, last, past }) => {
        expect(past.steps.map(({ step }) => step)).toEqual(past.steps.map((_, i) => i + 1));
        const before = trace.steps.slice(0, last).map(withoutNumbers);
        const kept = past.steps.map(withoutNumbers);
        expect(kept.at(-1)).toBe(before.at(-1));
        let index = -1;
        for (const step of kept) {
          index = before.indexOf(step, index + 1);
          expect(index).toBeGreaterThanOrEqual(0);
        }
      }),
      FEW_RUNS,
    );
  });

  it('has the sender of each delivered message', () => {
    fc.assert(
      fc.property(cases, ({ past }) => {
        for (const { step, node, event } of past.steps) {
          if (event.type !== 'deliver') continue;
          expect(event.send).toBeLessThan(step);
          const sender = past.steps[(event.send ?? 0) - 1];
          expect(sender?.node).toBe(event.from);
          const messages = sender?.effects.flatMap((effect) =>
            effect.type === 'send' && effect.to === node ? [JSON.stringify(effect.message)] : [],
          );
          expect(messages).toContain(JSON.stringify(event.message));
        }
      }),
      FEW_RUNS,
    );
  });

  it('has all earlier faults, and is its own causal past', () => {
    fc.assert(
      fc.property(cases, ({ trace, last, past }) => {
        const faults = (steps: readonly TraceStep[]) => steps.filter(isFault).map(withoutNumbers);
        expect(faults(past.steps)).toEqual(faults(trace.steps.slice(0, last)));
        expect(causalPast(past, past.steps.length)).toEqual(past);
      }),
      FEW_RUNS,
    );
  });
});

describe('renumber()', () => {
  it('numbers the steps from 1, and omits the numbers of senders that are not shown', () => {
    const trace = relay();
    const last = renumber({ ...trace, steps: trace.steps.slice(-4) });
    expect(last.steps.map(({ step, time }) => [step, time])).toEqual([
      [1, 15],
      [2, 20],
      [3, 25],
      [4, 40],
    ]);
    expect(last.steps.map(({ event }) => event.type === 'deliver' && event.send)).toEqual([
      undefined,
      undefined,
      1,
      false,
    ]);
    expect(last.length).toBe(trace.length);
  });
});

describe('withoutRepeats()', () => {
  it('keeps the first of equal timers, those whose message arrives, and the last step', () => {
    const run = simulate(2, (env) => ({
      onStart() {
        if (env.id === 0) env.setTimer('ask', 20);
      },
      onTimer() {
        env.send(1, { type: 'ask' });
        env.setTimer('ask', 20);
      },
    }));
    const whole = traceOf(startAndRun(run, 105));
    const steps = whole.steps.filter(({ event, time }) => event.type !== 'deliver' || time === 70);
    expect(withoutRepeats({ ...whole, steps }).steps.map(({ time }) => time)).toEqual([
      0, 0, 20, 60, 70, 100,
    ]);
  });
});
