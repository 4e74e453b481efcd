import { listedLabNumbers, readLab, skeletonFolder } from '../../course/catalogue.ts';
import { commandLine } from '../../course/command-line.ts';
import type { Course } from '../../course/policy/course.ts';
import { listOwnTests, runOwnTests } from '../../feedback/own-tests/run-tests.ts';
import { changedLabs } from './changed-labs.ts';
import { sourceOf } from './check-screen.ts';

/** `npm test` in an assignment repository. It skips untouched labs, whose sample scenarios all fail. Returns the exit code. */
export async function testChangedLabs(root: string, course: Course): Promise<number> {
  const listed = listedLabNumbers(course).map(readLab);
  const labs = changedLabs(root, listed);
  const tested = labs.filter((lab) => listOwnTests(skeletonFolder(lab)).length > 0);
  if (tested.length === 0)
    console.log(
      'No tests to run: no lab that you have changed has a *.test.ts. See docs/for-students/own-tests.md.',
    );
  let exitCode = 0;
  for (const lab of tested) {
    const { id, title } = lab.manifest;
    const folder = skeletonFolder(lab);
    console.log(`Your tests of ${id}: ${title}\n`);
    const options = { folder, command: commandLine(id, '--test'), source: sourceOf(folder, lab) };
    exitCode = Math.max(exitCode, await runOwnTests(lab, course, options));
    console.log('');
  }
  const current = labs.at(-1) ?? listed[0];
  if (current !== undefined)
    console.log(`For your points, run:  ${commandLine(current.manifest.id, '--check')}`);
  return exitCode;
}
