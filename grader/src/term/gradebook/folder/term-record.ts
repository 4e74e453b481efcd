/** Reads and writes `term.json`, which says whose term a private folder has. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod';
import { anyVersion } from '../../../files/formats/versions.ts';
import { readJson, writeJson } from '../../../files/json.ts';

export const TERM_RECORD = 'term.json';
/** `demo term` marks its folder with this file. */
export const SYNTHETIC_MARKER = '.synthetic-term';
const SCHEMA = 'lab-term/12';

export interface TermRecord {
  /** Of the first course with an id that used the folder. */
  readonly courseId?: string | undefined;
  /** The rules as the term last used them. An edit is compared with them. */
  readonly rules?: unknown;
}

const Stored = anyVersion(
  SCHEMA,
  z.object({ schema: z.literal(SCHEMA), courseId: z.string().optional(), rules: z.unknown().optional() }),
);

/** Empty if the file is missing. Throws `UsageError` if it is damaged. */
export function readTermRecord(folder: string): TermRecord {
  const path = join(folder, TERM_RECORD);
  if (!existsSync(path)) return {};
  return readJson(path, Stored, {
    advice: "Restore it from a backup. After a conflict in git, keep the version of the term's course.",
  });
}

export function writeTermRecord(folder: string, { courseId, rules }: TermRecord): void {
  const old = readTermRecord(folder);
  if (old.courseId !== courseId || !isDeepStrictEqual(old.rules, rules))
    writeJson(join(folder, TERM_RECORD), { schema: SCHEMA, courseId, rules });
}
