/** The settings of a repository can name programs that git then runs, such as filters. Whoever sent the folder has chosen them. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { quote } from '../../course/shell-text.ts';
import { formatPaths } from '../../files/outputs.ts';
import { GitError, git } from '../../git.ts';
import { UsageError } from '../../usage-error.ts';

/** What `git clone` and everyday work set. None of these makes an update run a program or leave the folder. */
const HARMLESS = [
  /^core\.(repositoryformatversion|filemode|bare|logallrefupdates|ignorecase|precomposeunicode|symlinks|autocrlf|eol)$/,
  /^remote\..+\.(url|pushurl|fetch|tagopt|gh-resolved)$/,
  /^branch\..+\.(remote|pushremote|merge|rebase|vscode-merge-base)$/,
  /^extensions\.(objectformat|refstorage)$/,
  /^(user|pull|push|credential|lfs)\./,
  // `git.ts` overrides these.
  /^(core\.(hookspath|fsmonitor)|commit\.gpgsign|gc\.auto)$/,
];

/** Throws `UsageError` if the repository `folder` has other settings than those of an ordinary clone. */
export function requirePlainClone(folder: string): void {
  if (!existsSync(join(folder, '.git'))) return;
  const others = settingsOf(folder).filter((name) => !HARMLESS.some((pattern) => pattern.test(name)));
  if (others.length === 0) return;
  const clone = `${folder}-clone`;
  throw new UsageError(
    `Nothing was changed, because ${folder} has git settings that may run a program:
${formatPaths(others)}
Update a new clone instead:  git clone --no-local ${quote(folder)} ${quote(clone)}`,
  );
}

function settingsOf(folder: string): string[] {
  try {
    const names = git(folder, ['config', '--local', '--no-includes', '--list', '--name-only', '-z']);
    return names.toString('utf8').split('\0').slice(0, -1);
  } catch (error) {
    throw error instanceof GitError ? new UsageError(`${folder}: ${error.message}`) : error;
  }
}
