import { expect, it } from 'vitest';
import type { ObservedStep } from '../../../src/sim/monitors/monitor.ts';
import { type Rule, ruleChecker } from '../../../src/sim/monitors/rules.ts';

const STEP: ObservedStep = { node: 0, time: 0, event: { type: 'timer', name: 't' }, effects: [], done: 0 };

const atMost = (max: number): Rule<number> => ({
  id: `at-most-${max}`,
  requirement: `1.${max}`,
  hint: 'Count less.',
  check: (_, count) => (count > max ? { text: `counted ${count}`, handlers: [] } : undefined),
});

it('a rule checker names the first rule that a step breaks, with the history of each call', () => {
  const check = ruleChecker([atMost(2), atMost(1)]);
  expect([1, 2, 3].map((count) => check(STEP, count))).toEqual([
    undefined,
    { rule: 'at-most-1', requirement: '1.1', hint: 'Count less.', text: 'counted 2', handlers: [] },
    { rule: 'at-most-2', requirement: '1.2', hint: 'Count less.', text: 'counted 3', handlers: [] },
  ]);
});
