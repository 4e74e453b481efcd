import { expect, it } from 'vitest';
import { passedEarlier } from '../../src/judging/explain/suspects.ts';

const stages = ['a', 'b', 'c'].map((id) => ({ id }));
const checks = stages.map(({ id }) => ({ id, stage: id, verdict: 'pass' }));
const withCheck = (fields) => ({ stages, checks: [...checks, { id: 'other', stage: 'a', ...fields }] });

it.each(['pass', 'fail'])('ignores a hidden check with the verdict %s', (verdict) => {
  expect(passedEarlier('b', withCheck({ verdict, hidden: true }))).toEqual(['a']);
});

it.each(['fail', 'inconclusive', 'not-run'])('trusts no stage with the verdict %s', (verdict) => {
  expect(passedEarlier('c', withCheck({ verdict }))).toEqual(['b']);
});

it('trusts no stage with a wrong step, and none for a check without a stage', () => {
  expect(passedEarlier('c', { stages, checks, deductions: [{ check: 'a' }] })).toEqual(['b']);
  expect(passedEarlier(undefined, { stages, checks })).toEqual([]);
});

it.each([
  ['not-run', ['a', 'other']],
  ['fail', []],
])('asks an earlier command only about a check that did not run: %s', (verdict, expected) => {
  expect(passedEarlier('b', withCheck({ verdict }), { editedSincePass: () => [] })).toEqual(expected);
});
