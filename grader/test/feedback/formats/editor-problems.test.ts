import { expect, it } from 'vitest';
import { editorProblems } from '../../../src/feedback/formats/editor-problems.ts';
import { STUCK, scored } from '../../judging/scored-lab.ts';

const place = { path: 'a.ts', line: 7, column: 1, fn: 'f' };
const problemOf = (more) =>
  editorProblems(scored([{ points: 1, failure: { ...STUCK, ...more } }]), 'README.md')[0];

it('calls a confirmed line an error, and gives the evidence', () => {
  const suspects = [{ ...place, reason: 'is odd', evidence: 'repair' }];
  expect(problemOf({ suspects })).toMatch(/a\.ts:7: error: .* Is odd\./);
});

it('only warns about a line where the failure showed', () => {
  expect(problemOf({ place })).toMatch(/a\.ts:7: warning: .* may be on another line/);
});
