import { mkdirSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { handoutTree } from '../../src/authoring/handout/contents.ts';
import { writeRepository } from '../../src/authoring/handout/repository.ts';
import { readLab } from '../../src/course/catalogue.ts';

export const root = join(import.meta.dirname, '..', '..', '..');

/** Runs a command of the repository `at`, as `npm run` does. */
export async function command(at: string, ...args: string[]) {
  return commandWith({}, at, ...args);
}

export async function commandWith(env: Record<string, string>, at: string, ...args: string[]) {
  const { stdout, stderr, exitCode } = await execa(
    process.execPath,
    [join(at, 'grader', 'bin', 'run.mjs'), ...args],
    { cwd: at, reject: false, env },
  );
  return { stdout, stderr, exitCode };
}

/** Runs git with a fixed user and without the machine's settings. */
export async function git(at: string, ...args: string[]): Promise<string> {
  const { stdout } = await execa('git', args, {
    cwd: at,
    env: {
      GIT_CONFIG_NOSYSTEM: '1',
      GIT_CONFIG_GLOBAL: '/dev/null',
      GIT_AUTHOR_NAME: 'A student',
      GIT_AUTHOR_EMAIL: 'student@example.invalid',
      GIT_COMMITTER_NAME: 'A student',
      GIT_COMMITTER_EMAIL: 'student@example.invalid',
    },
  });
  return stdout;
}

/** Writes the assignment repository of these labs, as `npm run handout` does, but without the search for leaks. */
export async function writeAssignment(folder: string, labs: readonly number[]): Promise<void> {
  mkdirSync(folder);
  writeRepository(folder, await handoutTree(root, labs.map(readLab)), 'Add labs');
}

/** Clones an assignment repository and links the packages of this one: tests have no network. */
export async function cloneOf(from: string, to: string): Promise<string> {
  await git(tmpdir(), 'clone', '-q', from, to);
  symlinkSync(join(root, 'node_modules'), join(to, 'node_modules'));
  return to;
}
