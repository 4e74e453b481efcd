/**
 * Reads `labs/course.json` for all commands, so that they accept the same courses.
 * Commands of students import this, so it must not import readers of the private folder.
 */
import { join } from 'node:path';
import { courseRoot } from 'harness/runtime';
import { readText } from '../files/text.ts';
import { BrokenLab, builtPart, canBuild, labFolders } from './built-labs.ts';
import { type Course, readCourse } from './policy/course.ts';
import { isSelfStudy, SELF_STUDY } from './self-study.ts';
import { withStages } from './stages.ts';

export const FILE = 'labs/course.json';

/** The course of this repository. Its dates may not be known yet. Throws `UsageError` if it is invalid, or doesn't fit its labs. */
export function readCourseHere(): Course {
  if (isSelfStudy(courseRoot())) return SELF_STUDY;
  const course = readCourse(textHere(), FILE);
  // Students get labs that already have the course's stages.
  if (canBuild()) for (const lab of course.labs) requireValidStages(lab);
  return course;
}

export function textHere(): string {
  return readText(join(courseRoot(), FILE), 'json');
}

function requireValidStages({ id, stages }: Course['labs'][number]): void {
  if (stages === undefined) return;
  const folder = labFolders().find((name) => name.startsWith(`${id}-`));
  try {
    if (folder !== undefined) withStages(JSON.parse(builtPart(folder, 'lab')), stages);
  } catch (error) {
    // A broken lab stops only the commands that use it.
    if (!(error instanceof BrokenLab)) throw error;
  }
}
