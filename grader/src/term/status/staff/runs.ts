/** What the runs of `deadline` on this machine remember. It is in `report/`, so git doesn't share it and a purge deletes it. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { parseValidJson, writeJson } from '../../../files/json.ts';
import { RUNS_FILE } from '../../gradebook/gradebook.ts';

const Failure = z.object({ when: z.string(), why: z.string() });
export type RunFailure = z.infer<typeof Failure>;

const Runs = z.object({
  /** Of the last run. */
  failure: Failure.optional(),
  /** When each open need was last mailed, in milliseconds, by the hash of its key. */
  mailed: z.record(z.string(), z.number()).optional(),
});
type Runs = z.infer<typeof Runs>;

/** A damaged file costs only a repeated mail. */
export function readRuns(folder: string): Runs {
  const path = join(folder, 'report', RUNS_FILE);
  return (existsSync(path) && parseValidJson(readFileSync(path, 'utf8'), Runs)) || {};
}

export function recordRuns(folder: string, changes: Runs): void {
  writeJson(join(folder, 'report', RUNS_FILE), { ...readRuns(folder), ...changes });
}
