import type { Course } from '../policy/course.ts';

const NAMES = {
  github: 'GitHub',
  canvas: 'Canvas',
  moodle: 'Moodle',
  gradescope: 'Gradescope',
  folder: 'folder',
} as const;

/** Where students submit. A term that names none collects their files in some other way, such as in a plain folder. */
export type Platform = (typeof NAMES)[keyof typeof NAMES];

/** Undefined if course.json names none. */
export function statedPlatforms({ platform }: Pick<Course, 'platform'>): Platform[] | undefined {
  return platform && [...new Set([platform].flat())].map((one) => NAMES[one]);
}
