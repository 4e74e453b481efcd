import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { generateSkeleton } from '../../course/builder/generate-skeleton.ts';
import { listFiles } from '../../files/list.ts';

export interface LabName {
  readonly id: string;
  readonly number: number;
  readonly folder: string;
  readonly title: string;
}

const SOLUTION = 'broadcast-node.ts';

/** Where the files of `staff/` go. The template is public, so it has none of the folder names that mark private files. */
const STAFF_FILES: Readonly<Record<string, string>> = {
  [SOLUTION]: `solution/${SOLUTION}`,
  'relays.check.ts': 'hidden/relays.check.ts',
  'example.check.ts': 'example/example.check.ts',
  'bugs.json': 'mutants/bugs.json',
  'stages.json': 'designs/stages.json',
  'shortcuts.json': 'trivial/index.json',
};

/** The files of a new lab, by their path in the course. */
export function templateFiles({ number, folder, title }: LabName): ReadonlyMap<string, string> {
  const template = join(toolRoot(), 'grader', 'lab-template');
  const read = (path: string): string => readFileSync(join(template, path), 'utf8');
  const files = new Map<string, string>();
  const add = (path: string, text: string): void => {
    const filled = text
      .replaceAll("from '../lab/", `from '${posix.relative(posix.dirname(path), `labs/${folder}`)}/`)
      .replaceAll('@N@', String(number))
      .replaceAll('@FOLDER@', folder)
      .replaceAll('@TITLE@', title);
    files.set(path, filled);
  };
  for (const [name, path] of Object.entries(STAFF_FILES))
    add(`solutions-private/${folder}/${path}`, read(`staff/${name}`));
  add(`skeletons/${folder}/${SOLUTION}`, generateSkeleton(read(`staff/${SOLUTION}`), SOLUTION));
  const sample = `skeletons/${folder}/scenarios.test.ts`;
  add(sample, read('starter/scenarios.ts'));
  files.set(`solutions-private/${folder}/starter/scenarios.test.ts`, files.get(sample) ?? '');
  for (const path of listFiles(join(template, 'lab'))) add(`labs/${folder}/${path}`, read(`lab/${path}`));
  return files;
}
