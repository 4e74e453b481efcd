/** Runs the command line of a checkout, or of a repository that it has written. */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { toolRoot } from 'harness/runtime';
import { CHECK_MARKS } from '../src/feedback/check-marks.ts';
import { UsageError } from '../src/usage-error.ts';

export const program = (root: string = toolRoot()): string => join(root, 'grader', 'bin', 'run.mjs');

/** The folder that `--against` names. */
export function otherCheckout(against: string): string {
  if (!existsSync(program(against)))
    throw new UsageError(`--against requires a checkout of this project, not ${against}.`);
  return resolve(against);
}

interface RunOptions {
  readonly isWrongCode?: boolean;
  readonly env?: Readonly<Record<string, string>>;
}

function start(root: string, args: readonly string[], { env }: RunOptions = {}) {
  return execa(process.execPath, [program(root), ...args], {
    cwd: root,
    all: true,
    reject: false,
    stdin: 'ignore',
    env: { NO_COLOR: '1', BROWSER: 'none', GITHUB_TOKEN: '', ...env },
  });
}

function failure(root: string, args: readonly string[], output: string): UsageError {
  return new UsageError(`\`${args.join(' ')}\` didn't end as expected in ${root}:\n${output.slice(-1000)}`);
}

/** Throws `UsageError` unless the command succeeds or, with `isWrongCode`, shows a check that fails. */
export async function run(root: string, args: readonly string[], options: RunOptions = {}): Promise<void> {
  const { exitCode, all } = await start(root, args, options);
  const isExpected = options.isWrongCode ? exitCode === 1 && all.includes(CHECK_MARKS.fail) : exitCode === 0;
  if (!isExpected) throw failure(root, args, all);
}

/** Starts a command that runs until it is stopped. `until` waits for its next line with a pattern, and returns the match. */
export async function whileRunning<T>(
  root: string,
  args: readonly string[],
  use: (until: (pattern: RegExp) => Promise<string>) => Promise<T>,
): Promise<T> {
  const command = start(root, args);
  const lines = command[Symbol.asyncIterator]();
  try {
    return await use(async (pattern) => {
      for (let line = await lines.next(); line.done !== true; line = await lines.next()) {
        const match = pattern.exec(line.value);
        if (match !== null) return match[0];
      }
      throw failure(root, args, (await command).all);
    });
  } finally {
    command.kill();
    await lines.return?.();
    await command;
  }
}
