/** Finds the platforms of a term in its private folder, for a course.json that names none. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Course } from '../../../../course/policy/course.ts';
import type { Platform } from '../../../../course/rules/platform.ts';
import { statedPlatforms } from '../../../../course/rules/platform.ts';
import { isOtherCourse } from '../../facts/rules/policy.ts';
import { hasCanvasCourse } from '../../facts/tables/canvas-course.ts';
import { readUploads } from '../../facts/tables/uploads.ts';

/** GitHub once the term has an organization, and Canvas or Moodle once it has work from there. A course in Canvas may have only the grades. */
export function platformsIn(folder: string): Platform[] {
  if (isOtherCourse(folder)) return [];
  const { uploads, recipients } = readUploads(folder);
  const platforms: Platform[] = [];
  if (existsSync(join(folder, 'github.json'))) platforms.push('GitHub');
  const isOnlyOnCanvas = platforms.length === 0 && hasCanvasCourse(folder);
  if (isOnlyOnCanvas || uploads.some(({ fileId }) => fileId !== undefined)) platforms.push('Canvas');
  if (recipients.length > 0) platforms.push('Moodle');
  return platforms;
}

export function platformsOf(course: Pick<Course, 'platform'>, folder: string): Platform[] {
  return statedPlatforms(course) ?? platformsIn(folder);
}
