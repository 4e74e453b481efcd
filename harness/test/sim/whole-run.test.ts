import { expect, it } from 'vitest';
import { wholeRun } from '../../src/evidence/whole-run.ts';

const traceOf = (length, name) => ({
  schema: 'trace/1',
  nodes: [0],
  length,
  steps: Array.from({ length }, (_, i) => ({
    step: i + 1,
    time: i,
    node: 0,
    event: { type: 'timer', name },
    effects: [],
    clock: [i + 1],
  })),
});

it('keeps all steps of a long run', () => {
  expect(wholeRun(traceOf(10_000, 'tick'), [], 5).steps).toHaveLength(10_000);
});

it('keeps the shown steps of a run that is too large, and those around the moment of the failure', () => {
  const { steps, length } = wholeRun(traceOf(100, 'x'.repeat(450_000)), [2, 30, 99], 30);
  expect([length, steps.map(({ step }) => step)]).toEqual([100, [2, 28, 29, 30, 31, 32, 99]]);
});
