import { expect, it } from 'vitest';
import { lostPoints } from '../../../src/term/grade-report/lost-points.ts';
import { STUCK, scored, UNWRITTEN } from '../../judging/scored-lab.ts';

it('gives one line to an optional part that was not begun', () => {
  const result = scored([
    { points: 86 },
    { points: 4, part: 'extra', isBasic: true, failure: UNWRITTEN },
    { points: 10, part: 'extra', failure: STUCK },
  ]);
  const assessment = { adjustment: { rows: [] }, counted: {}, line: { work: { kind: 'nothing' } } };
  expect(lostPoints({}, { assessment, graded: { result } })).toEqual([
    expect.stringMatching(/^−14 Not begun/),
  ]);
});
