import { expect, it } from 'vitest';
import { inRecordedOrder } from '../../../src/course/policy/recorded-order.ts';
import { attemptsIn, decisiveExam } from '../../../src/term/gradebook/facts/tables/attempts.ts';

const rowsOf = (...rows) =>
  rows.map(([kind, day, lab, reason = ''], i) => ({
    ...{ id: `a${i}`, login: 'ada', value: '', by: 'ta' },
    ...{ kind, lab, reason, at: `2020-03-${day}` },
  }));

it.each([
  ['passed', ['oral-passed', '10'], ['oral-not-passed', '01', 'lab3']],
  ['failed', ['oral-not-passed', '10'], ['oral-passed', '01']],
  ['failed', ['oral-not-passed', '01', 'lab3'], ['oral-passed', '01', 'lab4']],
  ['passed', ['oral-passed', '01'], ['oral-absent', '10']],
])('the exam is %s after %j and %j', (outcome, ...rows) => {
  expect(decisiveExam(inRecordedOrder(rowsOf(...rows), 'Europe/Oslo')).outcome).toBe(outcome);
});

it('a comment belongs to the attempt just before it', () => {
  const rows = rowsOf(
    ['oral-passed', '01', 'lab3'],
    ['oral-passed', '01', 'lab4'],
    ['comment', '01', 'lab4', 'Good'],
  );
  expect(attemptsIn(rows).map(({ comment }) => comment)).toEqual(['', 'Good']);
});
