import { relative, sep } from 'node:path';
import { inspectStructure, isBlocking, type Problem } from 'harness/runtime';
import { type Lab, readLab, skeletonFolder } from '../../course/catalogue.ts';
import { commandLine } from '../../course/command-line.ts';
import { labNumber } from '../../course/policy/lab-id.ts';
import { shownPath } from '../../submissions/shown-path.ts';
import { readStudentFiles } from '../../submissions/student-files.ts';
import { UsageError } from '../../usage-error.ts';
import type { OwnLab } from '../plan/purpose.ts';

/**
 * Reads the group's own version of the lab that `lab` builds on, from `from` or from its folder in
 * skeletons/. `folder` is the submission that uses it. Throws `UsageError` if it is missing, or has an
 * error that blocks checks.
 */
export async function readOwnLab(lab: Lab, folder: string, from: string | undefined): Promise<OwnLab> {
  const { builtOn, id } = lab.manifest;
  if (builtOn === undefined) throw new UsageError(`${id} is not built on an earlier lab.`);
  const earlier = readLab(labNumber(builtOn.lab));
  const own = readStudentFiles(from ?? skeletonFolder(earlier), earlier);
  const structure = await inspectStructure(own.files);
  const problem = structure.errors.find(isBlocking);
  if (problem !== undefined) throw new UsageError(unfit(problem, builtOn.lab, own.folder));
  const prefix = relative(folder, own.folder).split(sep).join('/');
  const at = (path: string) => `${prefix}/${path}`;
  return {
    files: own.files.map(({ path, text }) => ({ path: at(path), text })),
    exports: Object.fromEntries(
      builtOn.exports.flatMap((name): [string, string][] => {
        const path = earlier.manifest.exports[name];
        return path === undefined ? [] : [[name, at(path)]];
      }),
    ),
    outline: structure.outline.map((place) => ({ ...place, path: at(place.path) })),
  };
}

function unfit(
  { path, line, message }: Pick<Problem, 'path' | 'line' | 'message'>,
  lab: string,
  folder: string,
) {
  return `Your ${lab} has an error: ${shownPath(folder, path)}:${line} ${message}\nFix it first:  ${commandLine(lab, '--check')}`;
}
