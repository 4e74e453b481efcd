/** `npm run labN -- --zip`: writes the file that a student submits. */

import { resolve } from 'node:path';
import { NotExamined } from 'harness/core';
import { courseRoot } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import { writeOutputs } from '../../files/outputs.ts';
import { Written } from '../../files/written.ts';
import { Loading } from '../../judging/load/load.ts';
import { withPlace } from '../../judging/result/problem-text.ts';
import { plainText } from '../../plain-text.ts';
import { labZip } from '../../submissions/lab-zip.ts';
import { readWithNotices } from '../../submissions/student-files.ts';
import { UsageError } from '../../usage-error.ts';

/** Returns the exit code: 1 if some of the files don't load. The zip is written anyway, because the others can still earn points. */
export async function writeLabZip(lab: Lab, folder: string, checkCommand: string): Promise<number> {
  const submission = readWithNotices(folder, lab);
  const files = submission.files.filter(({ path }) => !lab.manifest.given.includes(path));
  const name = `${lab.manifest.folder}.zip`;
  const written = Written.ofCourse(courseRoot());
  // A download from the site has the same name, and may have newer work.
  writeOutputs({ folder: process.cwd(), written, canMoveAside: () => true }, [
    { path: name, content: labZip(files) },
  ]);
  console.log(plainText(`Wrote ${resolve(name)}, with ${files.map(({ path }) => path).join(', ')}.`));
  const { problems } = await new Loading(submission, { lab, own: undefined, allowsBreakpoints: false })
    .code()
    .catch((error: unknown) => {
      throw error instanceof NotExamined ? new UsageError(`${error.message} Try again.`) : error;
    });
  if (problems.length === 0) {
    console.log('All of them load. Submit this file, and write it again after each change.');
    return 0;
  }
  console.log("\nThis code doesn't load, so each check that needs it gives no points:");
  for (const problem of problems) console.log(plainText(`  ${withPlace(problem)}`));
  console.log(`Fix it, and write the file again. For more, run:  ${checkCommand}`);
  return 1;
}
