import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeFile } from '../files/write.ts';
import { UsageError } from '../usage-error.ts';
import { keepOriginal } from './originals.ts';
import { formatScores, parseResultFile, resultFilesIn } from './result-file.ts';

/**
 * Splits each complete result into its scores and a compressed original, and returns their number. The original is written
 * first, and both forms can be read, so a migration can be killed and repeated at any time.
 */
export function migrateResults(folder: string): number {
  let count = 0;
  for (const path of resultFilesIn(join(folder, 'results'))) {
    const bytes = readFileSync(path);
    const scores = scoresOf(bytes, path);
    if (scores === undefined) continue;
    keepOriginal(path, bytes);
    writeFile(path, scores);
    count++;
  }
  return count;
}

/** Invalid files stay as they are. Reading the term reports them, and they must not block the commands that repair it. */
function scoresOf(bytes: Buffer, path: string): string | undefined {
  try {
    const file = parseResultFile(bytes, path);
    return file.isComplete ? formatScores(file) : undefined;
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}
