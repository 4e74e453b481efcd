import type { Course, DatedCourse } from '../src/course/policy/course.ts';

/** The special cases of the synthetic term depend on these dates. For example, clocks change ten days after a deadline. */
const DEADLINES: Readonly<Record<string, string>> = {
  lab1: '2020-01-23T23:59',
  lab2: '2020-01-30T23:59',
  lab3: '2020-02-20T23:59',
  lab4: '2020-03-19T23:59',
  lab5: '2020-04-16T23:59',
};
const LAST_DAY = '2020-04-22T23:59';

/** Replaces the dates of a course by those of the synthetic term. */
export function termCourse(course: Course): DatedCourse {
  return {
    ...course,
    timeZone: 'Europe/Oslo',
    labs: course.labs.map((lab) => ({ ...lab, deadline: DEADLINES[lab.id] ?? LAST_DAY })),
    lastDay: LAST_DAY,
    oralExam: '2020-04-23',
    // The longer search would make the demo several times as slow.
    searchFactor: 1,
  };
}
