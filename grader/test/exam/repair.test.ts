import { expect, it } from 'vitest';
import { verdictOf } from '../../src/term/exam/room/repair.ts';

const repair = {
  lab: { manifest: { guarantees: [] } },
  original: { checks: [], deductions: [{ requirement: '4.1' }] },
};
const passed = (requirement) => ({ verdict: 'pass', wrongSteps: requirement && [{ requirement }] });

it.each([
  [[passed(), passed()], true, 'so do all'],
  [[passed(), passed('4.1')], true, 'so do all'],
  [[passed(), passed('4.7')], false, 'requirement 4.7'],
  [[{ verdict: 'inconclusive' }, { verdict: 'fail' }], false, '1 other check fails'],
  [[passed(), { verdict: 'inconclusive' }], undefined, 'No verdict'],
  [[passed()], undefined, 'No verdict'],
])('with the outcomes %j of two checks, a repair is right: %s', (outcomes, isRight, text) => {
  const verdict = verdictOf({ outcomes }, 2, repair);
  expect([verdict.isRight, verdict.verdict]).toEqual([isRight, expect.stringContaining(text)]);
});
