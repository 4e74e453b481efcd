import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { sha256 } from '../../../files/hash.ts';
import { JOURNAL } from './journal.ts';
import { CRON_LOG, GITHUB_ANSWERS } from './output.ts';

/** No grade or finding is computed from these. */
const UNREAD = [
  '.git',
  '.change.lock',
  'deadline.lock',
  JOURNAL,
  CRON_LOG,
  GITHUB_ANSWERS,
  'report',
  'repositories',
];

/** Returns a function that says whether the files that a term is computed from are surely still as they are now. */
export function watchInputs(folder: string): () => boolean {
  const first = versionOf(folder);
  return () => first !== undefined && versionOf(folder) === first;
}

/** Undefined if a file can't be looked at, for example because it has just been deleted. Its reader reports that, if it matters. */
function versionOf(folder: string): string | undefined {
  try {
    const names = readdirSync(folder).filter((name) => !UNREAD.includes(name));
    return sha256(names.flatMap((name) => versionsIn(join(folder, name))).join('\n'));
  } catch {
    return undefined;
  }
}

/** A circle of links ends with an error. */
function versionsIn(path: string): string[] {
  const stats = statSync(path);
  if (!stats.isDirectory()) return [`${path} ${stats.ino} ${stats.size} ${stats.mtimeMs} ${stats.ctimeMs}`];
  return [path, ...readdirSync(path).flatMap((name) => versionsIn(join(path, name)))];
}
