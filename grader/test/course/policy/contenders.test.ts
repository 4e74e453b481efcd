import { Temporal } from 'temporal-polyfill';
import { expect, it } from 'vitest';
import { contenders } from '../../../src/course/policy/windows.ts';
import { course2020 } from '../../gradebook/records.ts';

it('the last new code contends in a resit, although old code was pushed after it', () => {
  const at = (day) => `2020-02-${day}T12:00:00Z`;
  const [from, end] = [at(12), at(20)].map((one) => Temporal.Instant.from(one));
  const pushes = ['old', 'new', 'newer', 'old'].map((code, i) => ({
    code,
    at: at(11 + 2 * i),
  }));
  expect(contenders(course2020, { resit: { from, end }, end, closes: end }, pushes)).toEqual(pushes.slice(2));
  expect(contenders(course2020, { resit: undefined, end, closes: end }, pushes)).toEqual(pushes.slice(3));
});
