/**
 * `learn` leaves a note in the clone and one in the learner's folder, each with the path of the other. Git ignores both, so that her
 * repository tells nothing about her machine.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LEARNERS } from 'harness/runtime';
import { sha256 } from '../files/hash.ts';
import { realPath } from '../files/real-path.ts';
import { type Lab, privateFolder } from './catalogue.ts';

/** The note in her folder. */
export const CLONE_NOTE = '.lab/clone.txt';

/** The name of the clone's note about her folder. */
export function learnerNoteName(folder: string): string {
  return sha256(realPath(folder)).slice(0, 16);
}

/** The clone that made `folder`, if it still has the lab's solution and neither has moved. It may refuse code from an unknown folder. */
export function cloneWithSolution(folder: string, lab: Pick<Lab, 'manifest'>): string | undefined {
  if (!existsSync(join(folder, CLONE_NOTE))) return undefined;
  const clone = readFileSync(join(folder, CLONE_NOTE), 'utf8');
  const needed = [
    join(clone, LEARNERS, learnerNoteName(folder)),
    join(privateFolder(lab, clone), 'solution'),
  ];
  return needed.every((path) => existsSync(path)) ? clone : undefined;
}
