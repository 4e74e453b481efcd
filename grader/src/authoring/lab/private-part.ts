/** Reads `solutions-private/<lab>/`. Only `solution/` is required, and stray files such as `.gitkeep` are ignored. */

import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { courseRoot } from 'harness/runtime';
import * as z from 'zod';
import { type Lab, labNumbers, privateFolder } from '../../course/catalogue.ts';
import { manualPage } from '../../course/command-line.ts';
import { displacedLabs } from '../../course/lab-folders.ts';
import { readJson } from '../../files/json.ts';
import { UsageError } from '../../usage-error.ts';

/** The numbers of the labs that have a private part. No lab is built for this. */
export function labsWithPrivatePart(): number[] {
  const displaced = displacedLabs(courseRoot());
  const folders = foldersIn(join(courseRoot(), 'solutions-private')).filter(
    (name) => !displaced.includes(name),
  );
  return labNumbers().filter((number) => folders.some((name) => name.startsWith(`lab${number}-`)));
}

export function variantNames(lab: Lab): string[] {
  return foldersIn(join(privateFolder(lab), 'variants'));
}

/** The entries of all lists in `<kind>/*.json`, each with its file as `source`. */
export function readEntries<T extends { readonly name: string }>(
  lab: Lab,
  kind: 'mutants' | 'designs' | 'blind' | 'test/habits',
  schema: z.ZodType<T>,
): (T & { readonly source: string })[] {
  const folder = join(privateFolder(lab), kind);
  const advice = `${manualPage('lab-reference.md')} describes the format of ${kind}/.`;
  const entries = namesIn(folder)
    .filter((name) => name.endsWith('.json'))
    .map((name) => join(folder, name))
    .flatMap((source) =>
      readJson(source, z.array(schema), { advice }).map((entry) => ({ ...entry, source })),
    );
  const repeated = entries.find((entry) => entries.find(({ name }) => name === entry.name) !== entry);
  if (repeated !== undefined)
    throw new UsageError(`${repeated.source}: two entries are named ${repeated.name}. Rename one.`);
  return entries;
}

/** Names a mutant, design or trivial submission in an error. */
export function placeOf({
  name,
  source,
}: {
  readonly name: string;
  readonly source?: string | undefined;
}): string {
  return source === undefined ? name : `${source}: ${name}`;
}

function foldersIn(folder: string): string[] {
  return namesIn(folder).filter((name) => {
    const path = join(folder, name);
    return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true && namesIn(path).length > 0;
  });
}

function namesIn(folder: string): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder)
    .filter((name) => !name.startsWith('.'))
    .sort();
}
