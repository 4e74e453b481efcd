import { spawnSync } from 'node:child_process';
import { relative } from 'node:path';
import type { FormatContext } from '../../feedback/formats/index.ts';

/** The environment variables, and the date of the checked-out commit as the submission time. */
export function formatContextOf(folder: string): FormatContext {
  const now = new Date().toISOString();
  // The folder's git settings may be someone else's, and can name programs that verify a signature or fetch a commit.
  const git = spawnSync('git', ['log', '-1', '--no-show-signature', '--format=%cI'], {
    cwd: folder,
    encoding: 'utf8',
    env: { ...process.env, GIT_ALLOW_PROTOCOL: '' },
  });
  const committed = git.status === 0 ? Date.parse(git.stdout.trim()) : Number.NaN;
  return {
    variables: process.env,
    folder: relative(process.cwd(), folder).split('\\').join('/'),
    submittedAt: Number.isNaN(committed) ? now : new Date(committed).toISOString(),
    gradedAt: now,
  };
}
