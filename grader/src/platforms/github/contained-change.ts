import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withScratch } from '../../files/scratch.ts';
import { git } from '../../git.ts';

const MAX_MERGE_MS = 60_000;

/**
 * Whether merging the change from `before` to `after` into `text` adds nothing. git gets only the three texts, so the names, attributes
 * and merge drivers of a student's repository have no effect.
 */
export function containsChange(text: string, before: string, after: string): boolean {
  if (text === after) return true;
  const texts = { text, before, after };
  // git refuses to merge binary files.
  if (text === before || Object.values(texts).some((one) => one.includes('\0'))) return false;
  // Most texts lack an added line, which shows without starting git.
  const lines = new Set(`${text}\n${before}\n`.split('\n'));
  if (!after.split('\n').every((line) => lines.has(line))) return false;
  return withScratch('merge', (folder) => {
    for (const [name, content] of Object.entries(texts)) writeFileSync(join(folder, name), content);
    // With `--theirs`, a conflict changes the text instead of failing.
    const args = ['merge-file', '-p', '--theirs', 'text', 'before', 'after'];
    return git(folder, args, { timeoutMs: MAX_MERGE_MS }).toString('utf8') === text;
  });
}
