import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { writeFolder, writeTree } from '../../../files/write.ts';
import { UsageError } from '../../../usage-error.ts';
import { outsideRepository } from './location.ts';

/** A folder with this file contains a report and can be replaced. */
const MARKER = 'report.json';

/** Writes a report atomically. Throws `UsageError` if the folder contains anything other than an earlier report. */
export function writeReport(path: string, files: Iterable<readonly [string, string]>): string {
  const out = outsideRepository(path);
  if (existsSync(out) && readdirSync(out).length > 0 && !existsSync(join(out, MARKER))) {
    throw new UsageError(`${path} exists and is not a report. Choose another folder.`);
  }
  writeFolder(out, (folder) => writeTree(folder, files));
  return out;
}
