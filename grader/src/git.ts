/**
 * Runs git without the settings of the machine and the user, and without hooks or other programs.
 * A command that uses the network has a time limit, and is repeated once if it fails. Its error is one line, without credentials.
 */

import { execFileSync, spawnSync } from 'node:child_process';
import { isInCourseContainer } from './course-container.ts';

const SETTINGS = [
  'core.hooksPath=/dev/null',
  'core.fsmonitor=false',
  'commit.gpgSign=false',
  'gc.auto=0',
  // git itself ends a transfer that stands still for a minute.
  'http.lowSpeedLimit=1',
  'http.lowSpeedTime=60',
];
const MAX_OUTPUT_BYTES = 1024 * 1024 * 1024;
const NETWORK_COMMANDS = ['clone', 'fetch', 'ls-remote', 'push'];
const MAX_NETWORK_MS = 10 * 60_000;
const MAX_ERROR_LENGTH = 1000;

/** Thrown if git fails. The message is git's error. */
export class GitError extends Error {
  override readonly name = 'GitError';
}

/** Thrown if the server says that it doesn't have the commit that was asked for. */
export class MissingCommit extends GitError {}

interface GitOptions {
  readonly input?: string | Buffer;
  readonly env?: Readonly<Record<string, string | undefined>>;
  readonly timeoutMs?: number;
}

/** Runs git in `folder` and returns its output. */
export function git(folder: string, args: readonly string[], options: GitOptions = {}): Buffer {
  if (!NETWORK_COMMANDS.includes(commandIn(args))) return runOnce(folder, args, options);
  for (let attempt = 1; ; attempt++) {
    try {
      return runOnce(folder, args, { timeoutMs: MAX_NETWORK_MS, ...options });
    } catch (error) {
      if (!(error instanceof GitError)) throw error;
      if (attempt < 2) continue;
      const message = inOneLine(withoutCredentials(error.message, options));
      // git has no exit code for this, and runs untranslated. An error can quote a student's text, but no commit contains its own id.
      const missing = /not our ref ([0-9a-f]{40})/.exec(error.message)?.[1];
      throw missing && args.includes(missing) ? new MissingCommit(message) : new GitError(message);
    }
  }
}

/** Like `git`, but undefined if git fails, as it does outside a repository. */
export function ifInGit(folder: string, ...args: string[]): Buffer | undefined {
  try {
    return git(folder, args);
  } catch (error) {
    if (error instanceof GitError) return undefined;
    throw error;
  }
}

function runOnce(folder: string, args: readonly string[], { input, env, timeoutMs = 0 }: GitOptions): Buffer {
  const { status, stdout, stderr, error } = spawnSync('git', [...settingOptions(), ...args], {
    cwd: folder,
    input,
    timeout: timeoutMs,
    maxBuffer: MAX_OUTPUT_BYTES,
    env: environment(env),
  });
  const name = `git ${commandIn(args)}`;
  if (error !== undefined && 'code' in error && error.code === 'ETIMEDOUT')
    throw new GitError(`${name} didn't finish within ${timeoutMs / 1000} seconds`);
  if (error !== undefined) throw new GitError(`git can't start: ${error.message}`);
  if (status !== 0) throw new GitError(line(stderr) || `${name} failed with exit code ${status}`);
  return stdout;
}

function settingOptions(): string[] {
  // Docker Desktop may show the user's own folders as root's.
  const settings = isInCourseContainer() ? [...SETTINGS, 'safe.directory=*'] : SETTINGS;
  return settings.flatMap((setting) => ['-c', setting]);
}

function commandIn(args: readonly string[]): string {
  return (
    args.find((arg, index) => !arg.startsWith('-') && !['-c', '-C'].includes(args[index - 1] ?? '')) ?? ''
  );
}

/** A server can quote the request's header, and git the address of a proxy with its password. */
function withoutCredentials(text: string, { env = {} }: GitOptions): string {
  const headers = Object.values(env).flatMap(
    (value = '') => /^Authorization: Basic (.+)/.exec(value)?.[1] ?? [],
  );
  const tokens = headers.map((basic) => Buffer.from(basic, 'base64').toString().replace(/^.*?:/, ''));
  return [...headers, ...tokens]
    .reduce((rest, secret) => rest.replaceAll(secret, '***'), text)
    .replace(/[^\s'/:]+:[^\s'/]+@/g, '***@');
}

/** Any line can name the cause. git's hints are for someone who works in the repository. */
function inOneLine(text: string): string {
  const lines = text.split(/[\r\n]/).map((one) => one.trim());
  return lines
    .filter((one) => one !== '' && !one.startsWith('hint:'))
    .join('; ')
    .slice(0, MAX_ERROR_LENGTH);
}

/** Starting a process takes longer the larger its parent is, so a small one starts them. */
const FOR_EACH = `
const { args, values } = JSON.parse(require('node:fs').readFileSync(0, 'utf8'));
const run = require('node:util').promisify(require('node:child_process').execFile);
const outputs = [];
async function work() {
  for (let value; (value = values.pop()) !== undefined; )
    await run('git', [...args, value], { timeout: ${MAX_NETWORK_MS} }).then(({ stdout }) => outputs.push([value, stdout]), () => {});
}
Promise.all(Array.from({ length: 4 }, work)).then(() => console.log(JSON.stringify(outputs)));
`;

/** Runs git with each of `values` as its last argument, four at a time. Returns the outputs of the runs that succeeded. */
export function gitForEach(
  args: readonly string[],
  values: readonly string[],
  env: Readonly<Record<string, string>>,
): Map<string, string> {
  const input = JSON.stringify({ args: [...settingOptions(), ...args], values });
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
    // New repositories get the formats of GitHub and of our clones, whatever git's defaults are.
    GIT_DEFAULT_HASH: 'sha1',
    GIT_DEFAULT_REF_FORMAT: 'files',
    ...more,
  };
}

/** The output of a command that prints one line. */
export function line(output: Buffer): string {
  return output.toString('utf8').trim();
}
