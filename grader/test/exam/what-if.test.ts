import type { TraceEffect } from 'harness/trace';
import { expect, it } from 'vitest';
import { firstDifference, formatOutcome, type OralRun } from '../../src/term/exam/runs.ts';

/** A run with one step for each list of effects. */
const run = (...steps: TraceEffect[][]): OralRun => ({
  trace: {
    schema: 'trace/1',
    nodes: [0, 1],
    length: steps.length,
    steps: steps.map((effects, i) => ({
      step: i + 1,
      time: 10 * (i + 1),
      node: 0,
      event: { type: 'timer', name: 'look' },
      effects,
      clock: [i + 1],
    })),
  },
});
const decide = (value: number): TraceEffect => ({ type: 'emit', indication: { type: 'decide', value } });

const before = run([decide(1)], [decide(2)], [decide(3)]);

it('an outcome contains the last things that each node emitted, and the error', () => {
  expect(formatOutcome(before)).toBe(
    'node 0: …, decide(value: 2) at 20 ms, decide(value: 3) at 30 ms; node 1: nothing',
  );
  expect(formatOutcome({ ...run([]), broken: 'it threw' })).toBe(
    'node 0: nothing; node 1: nothing; it threw',
  );
});

it('the first different step of a changed run is described', () => {
  const difference = (...steps: TraceEffect[][]) => firstDifference(before.trace, run(...steps).trace);
  expect(difference([decide(1)], [])).toMatch(/: 2\. 20 ms node 0's timer "look" fires$/);
  expect(difference([decide(1)], [decide(2)])).toBe('The changed run ends earlier.');
  expect(difference([decide(1)], [decide(2)], [decide(3)])).toBe('Nothing else changes.');
});
