import { toolRoot } from 'harness/runtime';
import { sourceOfLabs } from '../../../authoring/course/course-files.ts';
import { createCourse } from '../../../authoring/course/create-course.ts';
import type { PolicyName } from '../../../authoring/course/policies.ts';
import { requireOnlyStarterCode } from '../../../authoring/lab/starter-code.ts';
import { quote } from '../../../course/shell-text.ts';
import { TOOL } from '../../../course/tool.ts';

/** `ds-labs init`. Returns the exit code. */
export async function initCommand(
  folder: string,
  staff: string | undefined,
  policy?: PolicyName,
): Promise<number> {
  requireOnlyStarterCode(toolRoot(), sourceOfLabs(staff));
  await createCourse(folder, staff, undefined, policy);
  const contents =
    staff === undefined
      ? 'It has the public part of the labs. Official scores for them also require the solutions and hidden checks: see README.md.'
      : 'It has the solutions and hidden checks, so keep it private.';
  console.log(`Created a course in ${folder}.
${contents}

Next, install it:
  cd ${quote(folder)}
  npm ci
Set the year and your deadlines in labs/course.json, and read the rules that students will get:
  npm run rules

This page leads you from there to the final grades:
  node_modules/${TOOL.name}/docs/for-teachers/running-a-term.md`);
  return 0;
}
