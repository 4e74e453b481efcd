/** The starter code that follows from a lab's solution. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { LabManifest } from 'harness/runtime';
import { listFiles } from '../../files/list.ts';
import { generateSkeleton } from './generate-skeleton.ts';
import { untick } from './untick.ts';

/** The folder in a lab's private part whose files students get as they are, such as sample tests. */
export const HANDWRITTEN = 'starter';

/**
 * The files of the solution that students get, by path. `given` ones are copied, and starter code is generated from those that the
 * manifest's exports name. How a solution divides its work into other files is up to the student.
 */
export function generatedFiles(solution: string, { given, exports }: LabManifest): Map<string, string> {
  return new Map(
    sourcesIn(solution)
      .filter((path) => given.includes(path) || Object.values(exports).includes(path))
      .map((path) => {
        const text = readFileSync(join(solution, path), 'utf8');
        return [path, given.includes(path) ? text : skeletonOf(text, path)];
      }),
  );
}

/** Generates starter code, or a sheet of questions without answers. */
export function skeletonOf(text: string, path: string): string {
  return path.endsWith('.md') ? untick(text) : generateSkeleton(text, path);
}

/** Tests aren't generated, and those that staff have added to `skeletons/` aren't deleted. */
export function sourcesIn(folder: string): string[] {
  return listFiles(folder).filter((path) => /\.(ts|md)$/.test(path) && !path.endsWith('.test.ts'));
}
