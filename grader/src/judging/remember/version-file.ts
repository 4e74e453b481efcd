/** Keeps the student's files at earlier checks in `.lab/last-checks/`. */
import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import * as z from 'zod';
import { anyVersion } from '../../files/formats/versions.ts';
import { readJson, writeJson } from '../../files/json.ts';
import { plainText } from '../../plain-text.ts';
import { UsageError } from '../../usage-error.ts';
import type { VersionStore } from './last-checks.ts';

const SCHEMA = 'lab-last-checks/5';

const Stored = z.object({
  schema: z.literal(SCHEMA),
  lab: z.string(),
  folder: z.string(),
  versions: z.array(z.object({ files: z.record(z.string(), z.string()), passed: z.array(z.string()) })),
});

/** `memory` is the folder `.lab`. Versions of another folder of code, or of other checks, don't count. */
export function versionFile(
  memory: string,
  { id, hash }: { readonly id: string; readonly hash: string },
  codeFolder: string,
): VersionStore {
  const path = join(memory, 'last-checks', `${id}.json`);
  const folder = relative('', codeFolder);
  return {
    read: () => {
      if (!existsSync(path)) return { versions: [], notes: [] };
      try {
        const stored = readJson(path, anyVersion(SCHEMA, Stored), { limit: 'result' });
        return {
          versions: stored.lab === hash && stored.folder === folder ? stored.versions : [],
          notes: [],
        };
      } catch (error) {
        if (!(error instanceof UsageError)) throw error;
        return { versions: [], notes: [`can't compare with your last check. ${plainText(error.message)}`] };
      }
    },
    write: (versions) => writeJson(path, { schema: SCHEMA, lab: hash, folder, versions }),
  };
}
