import { copyFileSync, existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { writeFolder, writeTree } from '../../../files/write.ts';
import { UsageError } from '../../../usage-error.ts';
import { outsideRepository } from './location.ts';

/** See `status/staff/runs.ts`. A failed run can write it before there is any report. */
export const RUNS_FILE = 'deadline-runs.json';

/** The manual's line for cron writes it. It has names and scores, so git ignores it and a purge deletes it. */
export const CRON_LOG = 'deadline.log';

/** Whether a folder is missing, is empty, or contains an earlier report. */
export function canHoldReport(path: string): boolean {
  const names = existsSync(path) ? readdirSync(path) : [];
  return names.length === 0 || names.includes('report.json') || names.includes(RUNS_FILE);
}

/** Writes a report atomically. Throws `UsageError` if the folder contains anything other than an earlier report. */
export function writeReport(path: string, files: Iterable<readonly [string, string]>): string {
  const out = outsideRepository(path);
  if (!canHoldReport(out)) {
    throw new UsageError(`${path} exists and is not a report. Choose another folder.`);
  }
  writeFolder(out, (folder) => {
    writeTree(folder, files);
    if (existsSync(join(out, RUNS_FILE))) copyFileSync(join(out, RUNS_FILE), join(folder, RUNS_FILE));
  });
  return out;
}
