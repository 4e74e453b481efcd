import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

let foundTool: string | undefined;

/** The folder of the tool: a checkout, an installed package, a student's repository, or the copy in a jail. */
export function toolRoot(): string {
  foundTool ??= nearestWith(['dist/student.js', 'harness/src/student.ts'], import.meta.dirname);
  if (foundTool === undefined)
    throw new Error(`dist/ not found above ${import.meta.dirname}: reinstall the tool`);
  return foundTool;
}

/** The folder of the course. Unless another one was entered, it is the folder of the tool. */
export function courseRoot(): string {
  if (!hasCourse()) throw new Error('This command needs a course, but runs outside one');
  return process.env.DS_LABS_COURSE ?? toolRoot();
}

/** The course that `folder` is part of. */
export function findCourse(folder: string): string | undefined {
  return nearestWith(['labs/course.json'], resolve(folder));
}

/** Sets the course of this process and of those that inherit its environment. `undefined`: there is none. */
export function enterCourse(root: string | undefined): void {
  process.env.DS_LABS_COURSE = root ?? '';
}

/** Whether `enterCourse` was called, as `ds-labs` does and `npm run` in a checkout doesn't. */
export function isCourseEntered(): boolean {
  return process.env.DS_LABS_COURSE !== undefined;
}

export function hasCourse(): boolean {
  return process.env.DS_LABS_COURSE !== '';
}

function nearestWith(files: readonly string[], folder: string): string | undefined {
  if (files.some((file) => existsSync(join(folder, file)))) return folder;
  return dirname(folder) === folder ? undefined : nearestWith(files, dirname(folder));
}

/** The path of a file in `dist/`, which `npm ci` builds. */
export function builtFile(name: string): string {
  const path = join(toolRoot(), 'dist', name);
  if (!existsSync(path)) throw new Error(`dist/${name} is missing: run \`npm ci\``);
  return path;
}
