/** Writes a new course for `init`. */
import { existsSync, lstatSync, realpathSync, statSync } from 'node:fs';
import { dirname, resolve, sep } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { displacedLabs } from '../../course/lab-folders.ts';
import { finishFolder, isEmptyFolder, writeFolder } from '../../files/staging.ts';
import { writeTree } from '../../files/write.ts';
import { COURSE_ID_FILE, newCourseIdText } from '../../term/gradebook/gradebook.ts';
import { UsageError } from '../../usage-error.ts';
import { type CourseFiles, courseFiles, sourceOfLabs, TARBALL } from './course-files.ts';
import { courseLock, LOCK_FILE } from './course-packages.ts';
import { packTool } from './pack-tool.ts';
import type { PolicyName } from './policies.ts';
import { recordOf } from './received.ts';
import { formatSkipped, SKIPPED } from './skipped-labs.ts';
import { currentCommit } from './source-clone.ts';

/** Creates a course in a new or empty folder. If that fails, nothing remains of it. Finishes one that was interrupted. */
export async function createCourse(
  folder: string,
  staff: string | undefined,
  pack: () => Promise<Buffer> = packTool,
  policy?: PolicyName,
): Promise<void> {
  if (finishFolder(folder)) return;
  checkTarget(folder);
  const files = courseFiles(staff, policy);
  for (const [path, content] of recordOf(files, currentCommit(staff))) files.set(path, content);
  const skipped = displacedLabs(sourceOfLabs(staff));
  if (skipped.length > 0) files.set(SKIPPED, formatSkipped(skipped));
  const tarball = await pack();
  files.set(TARBALL, tarball).set(COURSE_ID_FILE, newCourseIdText());
  files.set(LOCK_FILE, courseLock(String(files.get('package.json')), tarball));
  // Packing takes seconds.
  checkTarget(folder);
  writeAll(resolve(folder), files);
}

function checkTarget(folder: string): void {
  const path = resolve(folder);
  const existing = nearestExisting(path);
  const advice = 'Choose a new or empty folder.';
  if (statSync(existing, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new UsageError(`${existing} is not a folder. ${advice}`);
  if (existing === path && !isEmptyFolder(path)) throw new UsageError(`${folder} is not empty. ${advice}`);
  if ((realpathSync(existing) + sep).startsWith(realpathSync(toolRoot()) + sep))
    throw new UsageError(`${folder} is inside the tool's own folder. Choose a folder outside ${toolRoot()}.`);
}

/** The path itself or a parent. A broken link counts. */
function nearestExisting(path: string): string {
  const parent = dirname(path);
  const hasParent = existsSync(parent) && statSync(parent).isDirectory();
  const exists = hasParent && lstatSync(path, { throwIfNoEntry: false }) !== undefined;
  return exists || parent === path ? path : nearestExisting(parent);
}

export function writeAll(folder: string, files: CourseFiles): void {
  writeFolder(folder, (created) => writeTree(created, files), 'ordinary');
}
