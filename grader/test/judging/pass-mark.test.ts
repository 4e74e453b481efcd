import { expect, it } from 'vitest';
import { passMarkOf, passTermsOf } from '../../src/course/policy/pass-mark.ts';
import { formatScore } from '../../src/feedback/terminal/score-text.ts';
import { course2020 } from '../gradebook/records.ts';
import { broken, scored, UNSAFE } from './scored-lab.ts';

it.each([
  [90, 90, broken(), 90, 'passed'],
  [90, 89, broken(), 89, 'failed'],
  [90, 95, UNSAFE, 89, 'failed'],
  [89.5, 95, UNSAFE, 89, 'failed'],
])('scores and words passAt %d with %d points earned', (passAt, earned, failure, points, outlook) => {
  const mark = passMarkOf({ ...course2020, passAbove: undefined, passAt });
  const result = scored([{ points: earned }, { points: 100 - earned, failure }], mark);
  expect(result).toMatchObject({ points, outlook });
  expect(formatScore(result)).toContain(`at least ${passAt}`);
  expect(formatScore(result)).not.toContain('more than');
});

it('does not call a lab passed that still needs approval', () => {
  const course = { ...course2020, approval: { attempts: 2, labs: ['lab3'] } };
  const textOf = (lab) => formatScore({ ...scored([{ points: 100 }]), ...passTermsOf(course, lab) });
  expect(textOf('lab3')).toContain('if an assistant approves');
  expect(textOf('lab2')).toContain(': passed');
});
