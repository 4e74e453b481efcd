import fc from 'fast-check';
import { expect, it } from 'vitest';
import { gradesOf } from '../../../src/course/policy/grades/grades.ts';
import { candidatesAmong } from '../../../src/course/policy/what-if/candidates.ts';
import { adjustment, course2020, daysAfter, push, recordOf } from '../../gradebook/records.ts';

const day = (days) => daysAfter('lab1', days);
const merge = (points, written, arrived, more = {}) =>
  push(points, day(arrived), { writtenAt: day(written), ...more });
const limitedTo = (maxLateDays) => ({ ...course2020, slipDays: { ...course2020.slipDays, maxLateDays } });
const assess = (pushes, course = course2020, more = {}) =>
  gradesOf(course, recordOf({ lab1: pushes }, more)).labs[0];

function pointsAndDays(...args) {
  const { counted, daysLate } = assess(...args);
  return [counted.submission?.points, daysLate];
}

it('counts the last arrival whose files are accepted, with the late days of its files', () => {
  const ages = fc.array(fc.nat(6), { minLength: 1, maxLength: 6 });
  fc.assert(
    fc.property(ages, fc.option(fc.nat(4), { nil: undefined }), (all, max) => {
      const written = all.map((age, arrived) => arrived - age);
      const last = written.findLastIndex((days) => days <= (max ?? Infinity));
      const pushes = written.map((days, arrived) => merge(arrived, days, arrived));
      expect(pointsAndDays(pushes, limitedTo(max))).toEqual([last, Math.max(0, written[last])]);
    }),
  );
});

it('ignores a merge after the last day, unless a resit accepts it', () => {
  const pushes = [push(40, day(0)), merge(100, 0, 200)];
  expect(pointsAndDays(pushes)).toEqual([40, 0]);
  const resit = adjustment('resit', { lab: 'lab1', value: '2020-12-01T23:59', at: '2020-06-01T12:00' });
  expect(pointsAndDays(pushes, course2020, { adjustments: [resit] })).toEqual([100, 0]);
});

it('keeps the time of the first comments only with the same points', () => {
  const commented = (points) => [merge(points, 3, 3, { code: 'a' }), merge(70, 0, 3, { code: 'a' })];
  const same = commented(70);
  expect(pointsAndDays(same)).toEqual([70, 0]);
  expect(assess(same).counted.submission.first.commit).toBe(same[0].commit);
  expect(pointsAndDays(commented(100))).toEqual([100, 3]);
  expect(assess(commented(70), limitedTo(0)).counted.tooLate).toEqual([]);
  expect(pointsAndDays(commented(100), limitedTo(0))).toEqual([70, 0]);
});

it('accepts going back after the last late day, but not in a row that was stored without the time of its files', () => {
  const before = [push(100, day(-1), { files: 'a' }), push(40, day(0))];
  expect(pointsAndDays([...before, merge(100, -1, 9, { files: 'a' })], limitedTo(2))).toEqual([100, 0]);
  expect(pointsAndDays([...before, push(100, day(9), { files: 'a' })], limitedTo(2))).toEqual([40, 0]);
});

it('compares a merge with the work that it replaces on the same day', () => {
  const pushes = [merge(100, 1, 1, { code: 'a' }), merge(40, 0, 1, { code: 'b', sequence: 1 })];
  expect(candidatesAmong(course2020, assess(pushes), pushes).get(pushes[0])).toBe('rival');
});
