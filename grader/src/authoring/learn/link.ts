/** A learner's README names her folder, and may get published. So the clone reaches a distant folder through a link. A link also marks the code there as her own. */
import { lstatSync, symlinkSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { LEARNER_LINKS } from 'harness/runtime';
import { realPath } from '../../files/real-path.ts';
import { makeFolder } from '../../files/write.ts';

/** The path in `root` of the link to `folder`. It gets a number if another folder has taken the name. */
export function linkPath(root: string, folder: string): string {
  for (let number = 1; ; number++) {
    const path = `${LEARNER_LINKS}/${basename(folder)}${number === 1 ? '' : `-${number}`}`;
    if (!isTaken(join(root, path)) || realPath(join(root, path)) === realPath(folder)) return path;
  }
}

/** On Windows, a junction needs no special rights. */
export function makeLink(path: string, folder: string): void {
  if (isTaken(path)) return;
  makeFolder(dirname(path));
  symlinkSync(folder, path, 'junction');
}

function isTaken(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false }) !== undefined;
}
