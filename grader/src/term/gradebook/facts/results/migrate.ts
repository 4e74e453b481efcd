import { statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { readInput } from '../../../../files/limits.ts';
import { writeFile } from '../../../../files/write.ts';
import { unlessInvalid } from '../../../../usage-error.ts';
import { keepOriginal } from './originals.ts';
import { formatScores, parseResultFile, resultFilesIn } from './result-file.ts';

const PROGRESS_INTERVAL = 1000;

/** Splits each complete result into its scores and a compressed original, and returns their number. */
export function migrateResults(folder: string): number {
  let count = 0;
  for (const path of resultFilesIn(join(folder, 'results'))) {
    const parts = split(path);
    if (parts === undefined) continue;
    const { atime, mtime } = statSync(path);
    keepOriginal(path, parts.original);
    writeFile(path, parts.scores);
    // `purge` uses the date of the file if a result has no submission time.
    utimesSync(path, atime, mtime);
    count++;
    if (count % PROGRESS_INTERVAL === 0) console.error(`Upgrading the private folder: ${count} results done`);
  }
  return count;
}

/** Invalid files stay as they are. Reading the term reports them, and they must not block the commands that repair it. */
function split(path: string): { original: Buffer; scores: string } | undefined {
  return unlessInvalid(() => {
    const original = readInput(path, 'result');
    const file = parseResultFile(original, path);
    return file.isComplete ? { original, scores: formatScores(file) } : undefined;
  });
}
