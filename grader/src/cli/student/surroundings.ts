import { spawnSync } from 'node:child_process';
import { relative } from 'node:path';
import type { FormatContext } from '../../feedback/formats/index.ts';

/** The environment variables, and the date of the checked-out commit as the submission time. */
export function formatContextOf(folder: string): FormatContext {
  const now = new Date().toISOString();
  const git = spawnSync('git', ['show', '-s', '--format=%cI', 'HEAD'], { cwd: folder, encoding: 'utf8' });
  const committed = git.status === 0 ? Date.parse(git.stdout.trim()) : Number.NaN;
  return {
    variables: process.env,
    folder: relative(process.cwd(), folder).split('\\').join('/'),
    submittedAt: Number.isNaN(committed) ? now : new Date(committed).toISOString(),
    gradedAt: now,
  };
}
