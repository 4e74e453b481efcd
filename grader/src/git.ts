import { execFileSync, spawnSync } from 'node:child_process';

const SETTINGS = ['core.hooksPath=/dev/null', 'core.fsmonitor=false', 'commit.gpgSign=false', 'gc.auto=0'];
const OPTIONS = SETTINGS.flatMap((setting) => ['-c', setting]);
const MAX_OUTPUT_BYTES = 1024 * 1024 * 1024;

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
  const { status, stdout, stderr, error } = spawnSync('git', [...OPTIONS, ...args], {
    cwd: folder,
    input: options.input,
    maxBuffer: MAX_OUTPUT_BYTES,
    env: environment(options.env),
  });
  if (error !== undefined) throw new GitError(`git can't start: ${error.message}`);
  if (status !== 0)
    throw new GitError(stderr.toString('utf8').trim() || `git ${args[0]} failed with exit code ${status}`);
  return stdout;
}

/** Starting a process takes longer the larger its parent is, so a small one starts them. */
const FOR_EACH = `
const { args, values } = JSON.parse(require('node:fs').readFileSync(0, 'utf8'));
const run = require('node:util').promisify(require('node:child_process').execFile);
const outputs = [];
async function work() {
  for (let value; (value = values.pop()) !== undefined; )
    await run('git', [...args, value]).then(({ stdout }) => outputs.push([value, stdout]), () => {});
}
Promise.all(Array.from({ length: 4 }, work)).then(() => console.log(JSON.stringify(outputs)));
`;

/** Runs git with each of `values` as its last argument, four at a time. Returns the outputs of the runs that succeeded. */
export function gitForEach(
  args: readonly string[],
  values: readonly string[],
  env: Readonly<Record<string, string>>,
): Map<string, string> {
  const input = JSON.stringify({ args: [...OPTIONS, ...args], values });
  const options = { cwd: '/', input, maxBuffer: MAX_OUTPUT_BYTES, env: environment(env) };
  return new Map(JSON.parse(line(execFileSync(process.execPath, ['-e', FOR_EACH], options))));
}

function environment(more: NodeJS.ProcessEnv = {}): NodeJS.ProcessEnv {
  return {
    PATH: process.env.PATH,
    HOME: '/nonexistent',
    LC_ALL: 'C',
    GIT_CONFIG_NOSYSTEM: '1',
    GIT_CONFIG_GLOBAL: '/dev/null',
    GIT_TERMINAL_PROMPT: '0',
    ...more,
  };
}

/** The output of a command that prints one line. */
export function line(output: Buffer): string {
  return output.toString('utf8').trim();
}
