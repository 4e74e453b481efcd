import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Lab } from '../../course/catalogue.ts';
import { PRACTICE_FILE } from '../../course/practice-lab.ts';

/** Whether a folder has a node that belongs to no lab, as in the tutorial. Any file of the lab makes it a submission instead. */
export function isPracticeFolder(folder: string, { manifest }: Lab): boolean {
  const has = (path: string): boolean => existsSync(join(folder, path));
  // The name counts too, so that a misnamed file is reported as such.
  const isForPractice = has(PRACTICE_FILE) || basename(folder) === 'tutorial';
  return isForPractice && !Object.values(manifest.exports).some(has);
}
