/** Commands of students import this, so it must not import readers of the private folder. */
import { join } from 'node:path';
import { courseRoot } from 'harness/runtime';
import { readText } from '../files/text.ts';
import { type Course, readCourse } from './policy/course.ts';

export const FILE = 'labs/course.json';

/** The course of this repository. Its dates may not be known yet. */
export function readCourseHere(): Course {
  return readCourse(textHere(), FILE);
}

export function textHere(): string {
  return readText(join(courseRoot(), FILE), 'json');
}
