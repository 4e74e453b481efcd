/** The id that tells a course from others. It is committed, so all clones of a course share it. */

import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot } from 'harness/runtime';
import * as z from 'zod';
import { anyVersion } from '../../../files/formats/versions.ts';
import { formatJson, readJson } from '../../../files/json.ts';

export const COURSE_ID_FILE = 'vendor/course-id.json';
const SCHEMA = 'lab-course-id/12';

const CourseId = anyVersion(SCHEMA, z.object({ schema: z.literal(SCHEMA), id: z.string().min(1) }));

/** The contents of `COURSE_ID_FILE` for a course that has none. */
export function newCourseIdText(): string {
  return formatJson({ schema: SCHEMA, id: randomUUID() });
}

/** Undefined in a clone of the tool, which `init` didn't create. Throws `UsageError` if the file is damaged. */
export function readCourseId(): string | undefined {
  const path = join(courseRoot(), COURSE_ID_FILE);
  if (!existsSync(path)) return undefined;
  return readJson(path, CourseId, { advice: 'Restore it from git or a backup.' }).id;
}
