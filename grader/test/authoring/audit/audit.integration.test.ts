import { expect, it } from 'vitest';
import { search } from '../../../bench/bugs/search.ts';
import { bundled, judgeMany } from '../../../src/authoring/audit/runs/judge-many.ts';
import { hitRates } from '../../labs/hit-rates.ts';

const code = `const { labTest, simulate } = require('harness/author');
for (const [id, kind] of [['passes'], ['stuck', 'progress'], ['unsafe', 'safety'], ['last']]) {
  labTest(id, () => {
    const run = simulate({ nodes: 2, node: (student) => new student.Idle() });
    run.start();
    run.runFor(1);
    if (kind) run.expectNow({ id, title: id, kind }, () => 'broken');
  });
}`;
const checks = ['passes', 'stuck', 'unsafe', 'last'].map((id) => ({ id, part: 'all' }));
const lab = {
  manifest: { seed: 1, exports: { Idle: 'idle.ts' }, parts: [{ id: 'all' }] },
  expected: checks,
  checks: [{ name: 'a.check.ts', code }],
};
const text = 'export class Idle { onStart() {} onMessage() {} onTimer() {} }';
const bundles = await bundled(lab, 'idle', [{ path: 'idle.ts', text }]);

it('stops each implementation at its own finding', async () => {
  const entries = ['wrong-step', 'failure', 'unsafe', undefined].map((finding) => ({
    bundles,
    checks,
    stopAt: () => finding,
  }));
  const judged = await judgeMany(lab, entries, { skipsExplaining: true }, 1);
  expect(judged.map(({ outcomes }) => [...outcomes.keys()].at(-1))).toEqual([
    'stuck',
    'stuck',
    'unsafe',
    'last',
  ]);
});

it('counts the handler calls of all checks until safety breaks, within the budget', async () => {
  const within = (budget) => search(lab, checks, [bundles], { seed: 1, budget });
  expect(await within(6)).toEqual([{ calls: 6, isFound: true }]);
  expect(await within(5)).toEqual([{ calls: 5, isFound: false }]);
});

it('counts the seeds for which public random checks break safety', async () => {
  const hitsWith = async (unsafe) => {
    const expected = checks.map((check) => ({
      ...check,
      requires: [],
      kind: 'property',
      ...(check.id === 'unsafe' && unsafe),
    }));
    const [{ hits }] = await hitRates(
      { ...lab, expected },
      [{ name: 'idle', files: [{ path: 'idle.ts', text }] }],
      2,
    );
    return hits;
  };
  expect(await hitsWith({})).toEqual(['unsafe', 'unsafe']);
  expect(await hitsWith({ hidden: true })).toEqual([]);
  expect(await hitsWith({ kind: 'example' })).toEqual([]);
});
