import type { Effect } from 'harness/author';
import { expect, it } from 'vitest';
import { leaderRules } from '../../../labs/lab3-failure-detector/checks/rules.ts';

const HUGE = 'x'.repeat(1_000_000);

it.each<[string, Effect]>([
  ['request-all', { type: 'send', to: 1, message: { type: HUGE } }],
  ['set-timer', { type: 'setTimer', name: HUGE, ms: 100 }],
  ['announce-first-leader', { type: 'emit', indication: { type: 'trust', leader: HUGE } }],
])('a huge value that breaks the rule %s is shortened in the report', (rule, effect) => {
  const timer: Effect = { type: 'setTimer', name: 'timeout', ms: 100 };
  const effects = rule === 'set-timer' ? [effect] : [effect, timer];
  const event =
    rule === 'request-all'
      ? ({ type: 'timer', name: 'timeout' } as const)
      : ({ type: 'start', again: false } as const);
  const violation = leaderRules([0, 1], 100).step({ node: 0, time: 0, event, effects, done: 2 });
  expect(violation?.rule).toBe(rule);
  expect(violation?.text.length).toBeLessThan(1000);
});
