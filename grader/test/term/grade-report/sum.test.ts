import { expect, it } from 'vitest';
import { formatSum } from '../../../src/term/grade-report/sum.ts';
import { course2020, gradeOf, inMode, type Lab } from '../../gradebook/records.ts';

const PASSED: Lab[] = [[100], [100]];

function sumOf(slipDays: object, ...graded: Lab[]): string | undefined {
  const course = {
    ...course2020,
    labs: course2020.labs.map((lab) => (lab.weight === undefined ? lab : { ...lab, weight: 1 })),
    slipDays: { ...inMode('lab-grade').slipDays, ...slipDays },
  };
  return formatSum(course, gradeOf(course, ...PASSED, ...graded));
}

it.each([
  [{}, 'mean 93, minus 10 for 2 extra days: 83'],
  [{ free: 0, pointsPerExtraDay: 0.5 }, 'mean 93, minus 3.5 for 7 late days: 89.5'],
  [{ pointsPerExtraDay: 50 }, 'mean 93, minus 100 for 2 extra days: 0 (a grade is never below 0)'],
  [
    { mode: 'lab-score' },
    'mean 93, minus 3.34 for 2 extra days: 89.66 (already deducted from the scores below)',
  ],
  [
    { mode: 'lab-score', percentPerExtraDay: 10 },
    'mean 93, minus 6 for 2 extra days: 87 (already deducted from the scores below)',
  ],
  [{ mode: 'lab-score', pointsPerExtraDay: 0 }, 'mean 93, minus 0 for 2 extra days: 93'],
  [{ free: 7 }, undefined],
])('with the slip days %j, the sum is %s', (slipDays, sum) => {
  expect(sumOf(slipDays, [90, 7], [93], [96])).toBe(sum);
});

it('there is no sum without a lab grade', () => {
  const grade = gradeOf(course2020, [100, 7], [100], 'exempt', 'exempt', 'exempt');
  expect(formatSum(course2020, grade)).toBeUndefined();
});
