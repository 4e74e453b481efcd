/** The format of a private folder. Only `upgrade/` asks for its version. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { FORMAT_VERSION, requireKnownVersion } from '../../../files/formats/versions.ts';
import { readJson } from '../../../files/json.ts';

/** The version of a private folder. Folders of versions 1 and 2 don't have this file. */
export const FORMAT_FILE = 'format.json';
/** A course can follow the repository between releases, so `revision` counts the upgrades within a version. */
export const FORMAT = { schema: `lab-private-folder/${FORMAT_VERSION}`, revision: 1 } as const;

const Format = z.object({
  schema: z.string().regex(/^lab-private-folder\/\d+$/),
  revision: z.int().default(0),
});

/** The version of a folder's format, or 1 if it names none. Throws `UsageError` if it is a later one. */
export function formatVersionOf(folder: string): number {
  const path = join(folder, FORMAT_FILE);
  if (!existsSync(path)) return 1;
  const { schema } = readJson(path, Format);
  requireKnownVersion(schema, path);
  return Number(schema.split('/')[1]);
}

/** Throws `UsageError` if the folder's format is later than today's. */
export function isOlderThan(folder: string, version: number, revision = 0): boolean {
  const own = formatVersionOf(folder);
  return own === version ? readJson(join(folder, FORMAT_FILE), Format).revision < revision : own < version;
}

/** Whether a folder needs no upgrade. */
export function hasCurrentFormat(folder: string): boolean {
  return !isOlderThan(folder, FORMAT_VERSION, FORMAT.revision);
}

export function isArchive(folder: string): boolean {
  return existsSync(join(folder, 'SHA256SUMS'));
}
