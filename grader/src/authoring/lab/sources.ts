import { join } from 'node:path';
import { readSubmission, type SourceFile, SubmissionError, withOriginals } from 'harness/runtime';
import { type Lab, privateFolder, skeletonFolder } from '../../course/catalogue.ts';
import { commandLine } from '../../course/command-line.ts';
import { UsageError } from '../../usage-error.ts';

/** The code in a folder of the lab's private part, such as `solution`. */
export function readPrivateCode(
  lab: Pick<Lab, 'manifest'>,
  ...path: readonly string[]
): readonly SourceFile[] {
  const { exports, folder } = lab.manifest;
  const names = [...new Set(Object.values(exports))].join(', ');
  return read(
    lab,
    join(privateFolder(lab), ...path),
    `Put ${names} there, or fix \`files\` in labs/${folder}/lab.ts.`,
  );
}

/** A variant with the original given files, as grading would read it. */
export function readVariant(lab: Lab, name: string): readonly SourceFile[] {
  return withOriginals(readPrivateCode(lab, 'variants', name), lab.manifest);
}

export function readStarterCode(lab: Lab): readonly SourceFile[] {
  return read(lab, skeletonFolder(lab), `Generate the starter code:  ${commandLine('skeletons')}`);
}

/** The starter code of the files that a design or trivial submission at `place` lists as `untouched`. */
export function readUntouched(lab: Lab, paths: readonly string[], place: string): SourceFile[] {
  const starter = readStarterCode(lab);
  return paths.map((path) => {
    const file = starter.find((one) => one.path === path);
    if (file !== undefined) return file;
    throw new UsageError(
      `${place}: the starter code has no file ${path}. Use one of: ${starter.map((one) => one.path).join(', ')}`,
    );
  });
}

function read(lab: Pick<Lab, 'manifest'>, folder: string, advice: string): readonly SourceFile[] {
  try {
    return readSubmission(folder, lab.manifest.files).files;
  } catch (error) {
    throw error instanceof SubmissionError ? new UsageError(`${error.message}\n${advice}`) : error;
  }
}
