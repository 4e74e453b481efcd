/** Records the optional labs that a course didn't get. A later update would otherwise take its own lab for an edited copy of ours. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { formatJson, readJson } from '../../files/json.ts';

export const SKIPPED = 'vendor/skipped-labs.json';
const SCHEMA = 'lab-skipped/10';
const Skipped = z.object({ schema: z.literal(SCHEMA), labs: z.array(z.string()) });

export function readSkipped(root: string): readonly string[] {
  const file = join(root, SKIPPED);
  return existsSync(file) ? readJson(file, Skipped, { advice: 'Restore it from git or a backup.' }).labs : [];
}

export function formatSkipped(labs: readonly string[]): string {
  return formatJson({ schema: SCHEMA, labs });
}
