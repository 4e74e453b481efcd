import { expect, it } from 'vitest';
import { audit } from '../../../../src/authoring/audit/audit.ts';
import { bundled } from '../../../../src/authoring/audit/runs/judge-many.ts';
import { earnMinPoints } from '../../../../src/authoring/audit/runs/min-points.ts';
import { scoreOf } from '../../../../src/authoring/audit/runs/score-of.ts';
import { readLab } from '../../../../src/course/catalogue.ts';

const CHECKS = [
  { id: 'huge', points: 5, steps: 9000 },
  { id: 'large', points: 10, steps: 5000 },
  { id: 'free', points: 0, steps: 1 },
  { id: 'basic', points: 0, steps: 9000, isBasic: true },
  { id: 'small', points: 4, steps: 1 },
  { id: 'medium', points: 20, steps: 100 },
  { id: 'most', points: 61, steps: 100 },
];
const code = `const { labTest } = require('harness/author');
for (const id of ${JSON.stringify(CHECKS.map(({ id }) => id))})
  labTest(id, (student) => { if (student.FAILS.includes(id)) throw new Error('wrong'); });`;
const lab = {
  manifest: { seed: 1, exports: { FAILS: 'a.ts' }, parts: [{ id: 'all' }], guarantees: [{ id: 'safe' }] },
  expected: CHECKS.map((check) => ({ ...check, title: check.id, part: 'all', requires: [] })),
  requirements: [],
  hiddenPoints: 0,
  checks: [{ name: 'a.check.ts', code }],
};
const reference = new Map(CHECKS.map(({ id, steps }) => [id, { runs: 1, steps }]));

it('skips the expensive checks that each bug can afford to fail', async () => {
  const bugs = [];
  for (const fails of [[], ['small'], ['small', 'large'], ['medium']]) {
    const text = `export const FAILS = ${JSON.stringify(fails)};`;
    bugs.push({ bundles: await bundled(lab, 'bug', [{ path: 'a.ts', text }]), outcomes: new Map() });
  }
  const results = (await earnMinPoints(lab, bugs, reference, 1)).map(({ outcomes }) => ({
    points: scoreOf(lab, outcomes.values(), 60).points,
    skipped: CHECKS.map(({ id }) => id).filter((id) => !outcomes.has(id)),
  }));
  expect(results).toEqual([
    { points: 85, skipped: ['huge', 'large', 'free'] },
    { points: 91, skipped: ['huge', 'free'] },
    { points: 86, skipped: ['free'] },
    { points: 80, skipped: ['free'] },
  ]);
});

it('shows in a quick audit that a harmless bug keeps 85 points, and loses some', async () => {
  const includes = ({ name }) => name === 'requests-at-start';
  const [bug] = await audit(readLab(3), 60, { isQuick: true, includes });
  expect(bug).toMatchObject({ class: 'harmless', isPartial: true });
  expect(bug.minPoints).toBeGreaterThanOrEqual(85);
  expect(bug.points).toBeLessThan(100);
});
