import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { courseRoot, hasCourse, isCourseEntered, toolRoot } from 'harness/runtime';

/** A report has thousands of commands. */
const scriptsByCourse = new Map<string, readonly string[]>();

/** What the user types to run a command: the npm script in the course's folder, and the tool itself elsewhere. */
export function commandLine(name: string, args = '', separator = '--'): string {
  return `${commandPrefix(name, args === '' ? '' : separator)} ${args}`.trimEnd();
}

/** For a page that staff write for students, whose repository has a script for each lab. */
export function studentCommandLine(lab: string, args: string): string {
  return `npm run ${lab} -- ${args}`;
}

/** What comes before the arguments of a command. */
export function commandPrefix(name: string, separator = '--'): string {
  if (hasScript(name)) return `npm run ${name} ${separator}`;
  return `${isCourseEntered() ? 'npx ds-labs' : 'node grader/bin/run.mjs'} ${name}`;
}

function hasScript(name: string): boolean {
  if (!hasCourse()) return false;
  // A script runs in the course's folder, where the paths that the user typed may mean something else.
  const root = courseRoot();
  if (isCourseEntered() && process.cwd() !== root) return false;
  if (scriptsByCourse.get(root)?.includes(name)) return true;
  // `new-lab` and `update` add scripts.
  const scripts = readScripts(root);
  scriptsByCourse.set(root, scripts);
  return scripts.includes(name);
}

function readScripts(root: string): string[] {
  try {
    return Object.keys(JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).scripts);
  } catch {
    // npm can't run a script from a missing or invalid file either.
    return [];
  }
}

/** The path of a page of the manual, such as `for-teachers/github.md`. An installed tool has them in its own folder. */
export function manualPage(name: string): string {
  return relative(process.cwd(), join(toolRoot(), 'docs', name));
}
