/** The clone notes each learner's folder, which marks the code there as her own. A link could let a file manager delete her work with the clone. */
import { lstatSync, readdirSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import { LEARNERS } from 'harness/runtime';
import { CLONE_NOTE, learnerNoteName } from '../../course/learners-clone.ts';
import { realPath } from '../../files/real-path.ts';
import { replaceFiles } from '../../files/staging.ts';

export function noteLearner(root: string, folder: string): void {
  const notes = join(root, LEARNERS);
  replaceFiles(notes, [[learnerNoteName(folder), realPath(folder)]], 'private');
  replaceFiles(folder, [[CLONE_NOTE, realPath(root)]], 'ordinary');
  // Earlier versions made links.
  for (const path of readdirSync(notes).map((name) => join(notes, name)))
    if (lstatSync(path).isSymbolicLink() && realPath(path) === realPath(folder)) unlinkSync(path);
}
