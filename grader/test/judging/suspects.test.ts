import { expect, it } from 'vitest';
import { checksToCompare, toSuspect } from '../../src/judging/suspects.ts';

const outline = [{ name: 'Disk.save', path: 'disk.ts', line: 3, column: 1, endLine: 9 }];
const clue = {
  path: 'disk.ts',
  line: 7,
  evidence: 'repair',
  text: 'the run passes after a change to this line',
  how: 'without this statement',
} as const;

it('names the function and the evidence, but not the fix', () => {
  expect(toSuspect(clue, outline, {})).toEqual({
    ...{ path: 'disk.ts', line: 7, fn: 'Disk.save' },
    ...{ reason: clue.text, evidence: 'repair' },
  });
});

it('suggests the edit if the course wants that', () => {
  expect(toSuspect(clue, outline, { suggestEdits: true }).reason).toBe(
    'the run passes without this statement',
  );
});

it('says whether the line was edited since the last check', () => {
  expect(toSuspect(clue, outline, { changed: { 'disk.ts': [7] } }).isChanged).toBe(true);
  expect(toSuspect(clue, outline, { changed: { 'disk.ts': [8], 'log.ts': [7] } }).isChanged).toBeUndefined();
});

it('does not compare a failure with a part that fails throughout', () => {
  const checks = [
    { id: 'failed', part: 'a', failure: { kind: 'property', run: {} } },
    { id: 'passed', part: 'a', verdict: 'pass' },
    { id: 'also', part: 'a', verdict: 'pass' },
    { id: 'unwritten', part: 'b', failure: { kind: 'property' } },
  ];
  const next = { check: checks[0], failure: checks[0]?.failure };
  const lab = { expected: checks, manifest: { mode: 'simulated', parts: [] } };
  expect(checksToCompare(next as never, { checks } as never, lab as never)).toEqual(['passed', 'also']);
});
