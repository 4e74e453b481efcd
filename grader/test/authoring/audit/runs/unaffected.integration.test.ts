import { expect, it } from 'vitest';
import { audit } from '../../../../src/authoring/audit/audit.ts';
import { bundled, judgeMany } from '../../../../src/authoring/audit/runs/judge-many.ts';
import { unaffectedChecks } from '../../../../src/authoring/audit/runs/unaffected.ts';
import { readLab } from '../../../../src/course/catalogue.ts';

const code = `const { labTest } = require('harness/author');
labTest('add', ({ Sum }) => { new Sum().add(1); });
labTest('clear', ({ Sum }) => { new Sum().clear(); });
labTest('other', ({ other }) => { other(); });
labTest('fails', () => { throw new Error('wrong'); });`;
const checks = ['add', 'clear', 'other', 'fails'].map((id) => ({ id, part: 'all' }));
const lab = {
  manifest: { seed: 1, exports: { Sum: 'sum.ts', other: 'other.ts' }, parts: [{ id: 'all' }] },
  expected: checks,
  checks: [{ name: 'a.check.ts', code }],
};
const SUM = `const STEP = 1;
function twice(n: number) { return n * 2; }
export class Sum {
  total = 0;
  add(n: number) { this.total += twice(n) * STEP; }
  clear(to = 0) { this.total = to; }
}`;
const bundle = (text: string) =>
  bundled(lab, 'sum', [
    { path: 'sum.ts', text },
    { path: 'other.ts', text: 'export const other = () => [0, 1, 2].map((n) => n);' },
  ]);
const [reference] = await judgeMany(lab, [{ bundles: await bundle(SUM), checks }], { listsCalls: true });
const unaffected = unaffectedChecks(lab, reference);

it.each([
  ['nothing', 'total', 'total', ['add', 'clear', 'other']],
  ['a method', '+=', '-=', ['clear', 'other']],
  ['a function that a method calls', 'n * 2', 'n + 2', ['clear', 'other']],
  ['the numbers of later sites', 'this.total +=', 'for (const _ of [0]) this.total +=', ['clear', 'other']],
  ['two methods', /this\.total/g, 'this.other', ['other']],
  ['a field', 'total = 0', 'total = 1', ['other']],
  ['a constant', 'STEP = 1', 'STEP = 2', ['other']],
  ['a parameter', 'to = 0', 'to = 1', ['other']],
  ['the methods of a class', 'STEP; }', 'STEP; } toJSON() {}', ['other']],
  ['the integers that reigns draw from', 'n * 2', 'n * 77', []],
])('finds the passing checks that a change to %s leaves alone', async (_, find, replace, ids) => {
  expect([...unaffected(await bundle(SUM.replace(find, replace))).keys()]).toEqual(ids);
});

it('runs only the checks whose outcomes are unknown', async () => {
  const bundles = await bundle(SUM.replace('return n * 2', 'throw n * 2'));
  const known = unaffected(bundles);
  const [{ outcomes }] = await judgeMany(lab, [{ bundles, checks, known }], {});
  expect(outcomes.get('add').verdict).toBe('fail');
  expect(outcomes.get('clear')).toBe(reference.outcomes.get('clear'));
});

it('gives a design the points of all its checks in an audit, with outcomes of the reference', async () => {
  const options = {
    isPointsOnly: true,
    includes: (one) => ['reference', 'no-heartbeat-to-self'].includes(one.name),
  };
  const [reference, design] = await audit(readLab(3), 60, options);
  const [, exact] = await audit(readLab(3), 60, { ...options, full: true });
  const sharedCount = [...design.outcomes].filter(([id, one]) => reference.outcomes.get(id) === one).length;
  expect(sharedCount).toBeGreaterThan(0);
  const summary = ({ points, outcomes }) => [
    points,
    Object.fromEntries([...outcomes].map(([id, { verdict, runs, steps }]) => [id, [verdict, runs, steps]])),
  ];
  expect(summary(design)).toEqual(summary(exact));
});
