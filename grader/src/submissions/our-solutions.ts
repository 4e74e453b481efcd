/** The course's own solutions. Ours are public, so students can copy them. */

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { readSubmission, type SourceFile } from 'harness/runtime';
import { type Lab, privateFolder } from '../course/catalogue.ts';
import { listFiles } from '../files/list.ts';
import { matcherOf } from './file-rules.ts';
import { hashCode } from './overlay.ts';

/** The beginning of a flag that `deadline` prints. */
export const COPY_OF_OURS = "the code is identical to the course's";

interface Solution {
  /** Its folder, such as `variants/gossip`. */
  readonly name: string;
  readonly files: readonly SourceFile[];
}

export function ourSolutions(lab: Lab): Solution[] {
  const root = privateFolder(lab);
  const isStudents = matcherOf(lab.manifest);
  const foldersIn = (kind: string): string[] =>
    existsSync(join(root, kind))
      ? readdirSync(join(root, kind), { withFileTypes: true }).flatMap((one) =>
          one.isDirectory() ? `${kind}/${one.name}` : [],
        )
      : [];
  return ['solution', ...['variants', 'alternatives'].flatMap(foldersIn).sort()]
    .filter((name) => listFiles(join(root, name)).some(isStudents))
    .map((name) => ({
      name,
      files: readSubmission(join(root, name), lab.manifest.files).files.filter(({ path }) =>
        isStudents(path),
      ),
    }));
}

const namesByHash = new WeakMap<Lab, ReadonlyMap<string, string>>();

/** A flag for code with this `hashCode`, if it is one of our solutions. */
export function copyFlags(lab: Lab, codeHash: string | undefined): string[] {
  const names =
    namesByHash.get(lab) ?? new Map(ourSolutions(lab).map(({ name, files }) => [hashCode(files), name]));
  namesByHash.set(lab, names);
  const name = names.get(codeHash ?? '');
  return name === undefined ? [] : [`${COPY_OF_OURS} ${name}/`];
}
