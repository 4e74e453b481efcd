import { expect, it } from 'vitest';
import { termCourse } from '../../demo-term/course.ts';
import { readCourse, readDatedCourse } from '../../src/course/policy/course.ts';
import { POLICY_2020 } from '../gradebook/records.ts';

it.each(['Europe/Oslo', 'America/Asuncion'])('a course without a year gets valid dates in %s', (timeZone) => {
  const { year: _, ...undated } = JSON.parse(POLICY_2020);
  const course = termCourse(readCourse(JSON.stringify({ ...undated, timeZone }), 'x'));
  expect(readDatedCourse(JSON.stringify(course), 'x')).toEqual(course);
});
