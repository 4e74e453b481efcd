import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { readJson } from '../files/json.ts';
import { UsageError } from '../usage-error.ts';

/** The version of a private folder. Folders of versions 1 and 2 don't have this file. */
export const FORMAT_FILE = 'format.json';
const VERSION = 3;
export const FORMAT = { schema: `lab-private-folder/${VERSION}` } as const;

const Format = z.object({ schema: z.string().regex(/^lab-private-folder\/\d+$/) });

/** Whether a folder has today's format. Throws `UsageError` if it has a later one. */
export function hasCurrentFormat(folder: string): boolean {
  const path = join(folder, FORMAT_FILE);
  if (!existsSync(path)) return false;
  const { schema } = readJson(path, Format);
  if (Number(schema.split('/')[1]) > VERSION)
    throw new UsageError(`${path} is from a newer release: update the tool.`);
  return schema === FORMAT.schema;
}

export function isArchive(folder: string): boolean {
  return existsSync(join(folder, 'SHA256SUMS'));
}
