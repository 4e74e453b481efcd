/** A lab's starter code is what the course generates or has received. Anyone may have put other code into `skeletons/`. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { unzipSync } from 'fflate';
import { courseRoot, type SourceFile } from 'harness/runtime';
import { listFiles } from '../files/list.ts';
import { builtPart, canBuild } from './built-labs.ts';
import { type Lab, skeletonFolder } from './catalogue.ts';

/** The copy of the public files that `init` or `update` gave the course. */
export const RECEIVED = 'vendor/received.zip';

export function starterCodeOf(lab: Lab): SourceFile[] {
  // An autograder has only the files that were vetted when it was packed.
  if (!canBuild()) return skeletonFiles(skeletonFolder(lab));
  const { folder } = lab.manifest;
  const generated = builtPart(folder, 'starter');
  return generated === undefined ? receivedFiles(`skeletons/${folder}/`) : JSON.parse(generated);
}

export function skeletonFiles(folder: string): SourceFile[] {
  return listFiles(folder).map((path) => ({ path, text: readFileSync(join(folder, path), 'utf8') }));
}

function receivedFiles(prefix: string): SourceFile[] {
  const zip = join(courseRoot(), RECEIVED);
  const files = existsSync(zip)
    ? unzipSync(readFileSync(zip), { filter: ({ name }) => name.startsWith(prefix) })
    : {};
  return Object.entries(files).map(([path, bytes]) => ({
    path: path.slice(prefix.length),
    text: Buffer.from(bytes).toString(),
  }));
}
