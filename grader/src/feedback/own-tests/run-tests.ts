import { statSync } from 'node:fs';
import { join } from 'node:path';
import { type Lab, skeletonFolder } from '../../course/catalogue.ts';
import type { Course } from '../../course/policy/course.ts';
import { listFiles } from '../../files/list.ts';
import { UsageError } from '../../usage-error.ts';
import { runScenarios, type TestOptions } from './run-scenarios.ts';
import { runVitest } from './run-vitest.ts';
import { hasScenarios, readScenarioFile } from './scenario-file.ts';

/** Runs a student's `*.test.ts`: scenarios in the judge, and other tests with Vitest. Returns the exit code. */
export async function runOwnTests(
  lab: Lab,
  course: Course,
  options: TestOptions & { readonly solution?: boolean | undefined },
): Promise<number> {
  const { only } = options;
  // The reference solution has no tests of its own.
  const folder = options.solution ? skeletonFolder(lab) : options.folder;
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new UsageError(`Folder not found: ${folder}`);
  const tests = listOwnTests(folder);
  if (tests.length === 0) {
    console.log(`${folder} has no *.test.ts. See docs/for-students/own-tests.md.`);
    return 1;
  }
  const simulated = tests.filter((path) => hasScenarios(join(folder, path)));
  const files = await Promise.all(simulated.map((path) => readScenarioFile(join(folder, path))));
  const scenarios = files.flatMap((file) => file.scenarios);
  const matches = (text: string): boolean => text.toLowerCase().includes(only?.toLowerCase() ?? '');
  const ids = scenarios.filter(({ id, title }) => id === only || matches(title)).map(({ id }) => id);
  if (only !== undefined && ids.length === 0)
    throw new UsageError(
      [`--only ${only} matches no scenario.`, ...scenarios.map(({ id }) => id)].join('\n  '),
    );
  const hasOthers = only === undefined && simulated.length < tests.length;
  const haveOthersPassed = !hasOthers || (await runVitest(folder, simulated));
  const havePassed = ids.length === 0 || (await runScenarios(lab, course, files, ids, options));
  if (options.open && ids.length === 0)
    console.error('There is no run to open: only scenarios are drawn, and your tests have none.');
  return havePassed && haveOthersPassed ? 0 : 1;
}

export function listOwnTests(folder: string): readonly string[] {
  return listFiles(folder).filter(
    (path) => path.endsWith('.test.ts') && !/(^|\/)(node_modules\/|\.)/.test(path),
  );
}
