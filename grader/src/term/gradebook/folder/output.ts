import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { writeFolder } from '../../../files/write.ts';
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
  writeFolder(out, (folder) => {
    for (const [name, text] of files) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), text);
    }
  });
  return out;
}
