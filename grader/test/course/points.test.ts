import { expect, it } from 'vitest';
import { pointsProblem } from '../../src/course/points.ts';

it.each([
  ['a point too many', 76, [{ points: 25 }], '101'],
  ['a point too few', 74, [{ points: 25 }], '99'],
  ['too many public points', 101, [], '101'],
  ['a bonus', 75, [{ points: 25 }, { points: 5, bonus: true }], undefined],
  ['only its public checks', 75, [], undefined],
])('reports only a wrong total for a lab with %s', (_, open, hidden, total) => {
  const problem = pointsProblem({
    manifest: { id: 'lab99', folder: 'lab99-x' },
    expected: [{ points: open }, ...hidden.map((check) => ({ ...check, hidden: true }))],
    hiddenPoints: 100 - open,
    staff: hidden.length > 0,
  });
  expect(problem).toEqual(total && expect.stringContaining(`add up to ${total},`));
});
