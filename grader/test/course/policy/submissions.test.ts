import { describe, expect, it } from 'vitest';
import { distinctSubmissions } from '../../../src/course/policy/submissions.ts';
import { push } from '../../gradebook/records.ts';

const at = (minute: number) => `2020-03-01T12:${String(minute).padStart(2, '0')}:00Z`;

describe('distinct submissions', () => {
  it('have the time of the first push with the same files', () => {
    const pushes = [
      push(50, at(30), { files: 'b', commit: 'c3' }),
      push(40, at(10), { files: 'a', commit: 'c1' }),
      push(40, at(20), { files: 'a', commit: 'c2' }),
      push(50, at(50), { files: 'b', commit: 'c4' }),
    ];
    expect(distinctSubmissions(pushes)).toMatchObject([
      { files: 'a', first: { at: at(10) }, commits: ['c1', 'c2'] },
      { files: 'b', first: { at: at(30) }, commits: ['c3', 'c4'] },
    ]);
  });

  it('keep their first time if the student reverts to them', () => {
    const pushes = ['a', 'b', 'a'].map((files, index) => push(1, at(index), { files }));
    expect(distinctSubmissions(pushes)).toMatchObject([
      { files: 'a', first: { at: at(0) }, pushes: [{ at: at(0) }, { at: at(2) }] },
      { files: 'b', first: { at: at(1) }, pushes: [{ at: at(1) }] },
    ]);
  });

  it('have the time of a push rather than a commit date', () => {
    const pushes = [
      push(1, at(5), { files: 'a', timeSource: 'commit-unverified' }),
      push(1, at(40), { files: 'a' }),
      push(1, at(20), { files: 'b', timeSource: 'commit-unverified' }),
    ];
    expect(distinctSubmissions(pushes)).toMatchObject([
      { files: 'b', first: { at: at(20) }, trusted: false },
      { files: 'a', first: { at: at(40) }, trusted: true },
    ]);
  });

  it('are sorted by time, sequence and commit, with unknown times last', () => {
    const pushes = [
      push(1, undefined, { files: 'z', timeSource: 'none' }),
      push(1, at(1), { files: 'c', sequence: 2, commit: 'c1' }),
      push(1, at(1), { files: 'b', sequence: 1, commit: 'c3' }),
      push(1, at(1), { files: 'a', sequence: 1, commit: 'c2' }),
    ];
    for (const order of [pushes, pushes.toReversed()]) {
      expect(distinctSubmissions(order).map(({ files }) => files)).toEqual(['a', 'b', 'c', 'z']);
    }
  });
});
