import { expect, it } from 'vitest';
import { withPlainSchedules } from '../../../bench/bugs/plain-schedules.ts';
import { bundled, judgeMany } from '../../../src/authoring/audit/runs/judge-many.ts';

const code = `const { adversaries, fc, labTest, property } = require('harness/author');
const drawn = adversaries({ nodes: [3, 3], duration: 100, timeout: 10 }).map((one) => ({ ...one, nodes: 5 }));
labTest('plain', property([drawn, fc.constant(7)], (_, { adversary, nodes }, other) => {
  if (adversary !== undefined || nodes !== 5 || other !== 7) throw new Error('not plain');
}, { runs: 5 }));`;
const checks = [{ id: 'plain', part: 'all' }];
const lab = {
  manifest: { seed: 1, exports: { Idle: 'idle.ts' }, parts: [{ id: 'all' }] },
  expected: checks,
  checks: [{ name: 'a.check.ts', code }],
};

it('replaces each adversary with a schedule of the same size, and keeps other values', async () => {
  const bundles = await bundled(lab, 'idle', [{ path: 'idle.ts', text: 'export class Idle {}' }]);
  const verdictIn = async (one) => {
    const [{ outcomes }] = await judgeMany(one, [{ bundles, checks }], { skipsExplaining: true });
    return outcomes.get('plain').verdict;
  };
  expect([await verdictIn(lab), await verdictIn(withPlainSchedules(lab))]).toEqual(['fail', 'pass']);
});
