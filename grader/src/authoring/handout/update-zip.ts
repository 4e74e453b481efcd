/** An update for students who got their handout as a zip file. */

import { zipSync } from 'fflate';
import type { Tree } from '../../course/assignment-manifest.ts';
import { HandoutManifest, MANIFEST } from '../../course/assignment-manifest.ts';
import { parseJson } from '../../files/json.ts';

/** It has the whole handout, except for the students' own files in the labs that they already have. */
export function zipOfUpdate(
  tree: Tree,
  addedLabs: readonly string[],
  changed: readonly string[],
): Uint8Array {
  const { student, given } = parseJson(tree.get(MANIFEST)?.toString() ?? '{}', MANIFEST, HandoutManifest);
  // A lab that was removed and comes back still has its files.
  const isNew = (path: string): boolean =>
    changed.includes(path) && addedLabs.some((lab) => path.includes(`/${lab}-`));
  const mayHaveWork = (path: string): boolean =>
    student.some((top) => path.startsWith(`${top}/`)) && !given.includes(path) && !isNew(path);
  return zipSync(Object.fromEntries([...tree].filter(([path]) => !mayHaveWork(path))));
}
