import { spawnSync } from 'node:child_process';

const SETTINGS = ['core.hooksPath=/dev/null', 'core.fsmonitor=false', 'commit.gpgSign=false', 'gc.auto=0'];

/** Thrown if git fails. The message is git's error. */
export class GitError extends Error {
  override readonly name = 'GitError';
}

/**
 * Runs git in `folder` and returns its output. Ignores the settings of the machine and the user, and runs no
 * hooks or other programs.
 */
export function git(
  folder: string,
  args: readonly string[],
  options: {
    readonly input?: string | Buffer;
    readonly env?: Readonly<Record<string, string | undefined>>;
  } = {},
): Buffer {
  const { status, stdout, stderr, error } = spawnSync(
    'git',
    [...SETTINGS.flatMap((setting) => ['-c', setting]), ...args],
    {
      cwd: folder,
      input: options.input,
      maxBuffer: 1024 * 1024 * 1024,
      env: {
        PATH: process.env.PATH,
        HOME: '/nonexistent',
        LC_ALL: 'C',
        GIT_CONFIG_NOSYSTEM: '1',
        GIT_CONFIG_GLOBAL: '/dev/null',
        GIT_TERMINAL_PROMPT: '0',
        ...options.env,
      },
    },
  );
  if (error !== undefined) throw new GitError(`git can't start: ${error.message}`);
  if (status !== 0)
    throw new GitError(stderr.toString('utf8').trim() || `git ${args[0]} failed with exit code ${status}`);
  return stdout;
}

/** The output of a command that prints one line. */
export function line(output: Buffer): string {
  return output.toString('utf8').trim();
}
