import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { courseRoot, hasCourse, isCourseEntered, toolRoot } from 'harness/runtime';

/** What the user types to run a command: the npm script if the course has one, otherwise the tool itself. */
export function commandLine(name: string, args = '', separator = '--'): string {
  return `${commandPrefix(name, args === '' ? '' : separator)} ${args}`.trimEnd();
}

/** What comes before the arguments of a command. */
export function commandPrefix(name: string, separator = '--'): string {
  if (hasScript(name)) return `npm run ${name} ${separator}`;
  return `${isCourseEntered() ? 'npx ds-labs' : 'node grader/bin/run.mjs'} ${name}`;
}

function hasScript(name: string): boolean {
  if (!hasCourse()) return false;
  // A script runs in the course's folder, where the paths that the user typed may mean something else.
  if (isCourseEntered() && process.env.npm_lifecycle_event !== name) return false;
  try {
    return Object.hasOwn(JSON.parse(readFileSync(join(courseRoot(), 'package.json'), 'utf8')).scripts, name);
  } catch {
    // npm can't run a script from a missing or invalid file either.
    return false;
  }
}

/** The path of a page of the manual, such as `for-teachers/grading.md`. An installed tool has them in its own folder. */
export function manualPage(name: string): string {
  return relative(process.cwd(), join(toolRoot(), 'docs', name));
}
