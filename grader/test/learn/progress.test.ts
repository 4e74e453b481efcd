import { expect, it } from 'vitest';
import { readProgress, recordProgress } from '../../src/cli/student/progress-record.ts';
import { STUCK, scored, UNSAFE } from '../judging/scored-lab.ts';
import { scratchFolder } from '../scratch-folder.ts';

const root = scratchFolder();
const lab = { manifest: { id: 'lab3' }, hash: '' };
const resultWith = (failure, only?) => scored([{ points: 99 }, { points: 1, failure }], { only });

function unsafeAfter(result) {
  recordProgress(root, lab, result);
  return readProgress(root, lab).unsafe;
}

it('remembers unsafe code until its check runs without harm', () => {
  expect(unsafeAfter(resultWith(UNSAFE))).toBe('c1');
  expect(unsafeAfter(resultWith(UNSAFE, 'c0'))).toBe('c1');
  expect(unsafeAfter(resultWith(STUCK))).toBeUndefined();
});

it('remembers harm in a run that is not scored', () => {
  const extra = { failures: [{ id: 'c1', failure: UNSAFE }] };
  expect(unsafeAfter({ ...resultWith(undefined), extra })).toBe('c1');
  expect(unsafeAfter(resultWith(undefined))).toBeUndefined();
});
