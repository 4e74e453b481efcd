/**
 * Runs in a jail: reads a submitted repository or bundle with git. It fetches the objects into a new bare repository, checks them, and reads
 * blobs by id. So the submission's configuration, hooks, links, attributes, replace refs and grafts have no effect.
 */
import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readRequest, writeRecord } from '../jail/records.ts';
import { compareFiles, isSmallFile, listedEntries, manifestEntry } from './assignment-files.ts';
import { readHistory } from './history.ts';
import { ReadingRequest } from './reading-records.ts';
import { type Entry, MAX_LISTING_LENGTH, parseEntry, prefixesOf, select } from './selection.ts';

/** A commit with more files is read in the labs' folders only. */
const MAX_LISTED = 20_000;
const MAX_LISTED_IN_LABS = 5_000;
/** In characters. */
const MAX_OUTPUT = 16 * 1024 * 1024;

const source = process.argv[2] ?? '';
const scratch = mkdtempSync(join(tmpdir(), 'lab-reading-'));
let repository = join(scratch, 'copy');

const ENV = {
  PATH: process.env.PATH,
  HOME: scratch,
  LC_ALL: 'C',
  GIT_CONFIG_NOSYSTEM: '1',
  GIT_CONFIG_GLOBAL: join(import.meta.dirname, '..', 'etc', 'gitconfig'),
  GIT_NO_REPLACE_OBJECTS: '1',
  GIT_GRAFT_FILE: '/dev/null',
  GIT_NO_LAZY_FETCH: '1',
  GIT_ALLOW_PROTOCOL: 'file',
  GIT_TERMINAL_PROMPT: '0',
  GIT_OPTIONAL_LOCKS: '0',
};
const SETTINGS = [
  'core.hooksPath=/dev/null',
  'core.fsmonitor=false',
  'transfer.fsckObjects=true',
  'fetch.unpackLimit=1',
  'gc.auto=0',
];

/** Thrown if git can't read the submission. */
class GitError extends Error {}
/** Thrown if the cause is the content of the submission, not a missing or damaged part of our copy. */
class InvalidContent extends GitError {}

/** An object and the id of the rule that it breaks, such as `hasDotdot`. See `fsck.<msg-id>` in git-config(1). */
const FSCK_ERROR = /^error: object [0-9a-f]+: [a-z]+[A-Z]\w+:/m;

readRequest()
  .then((request) => read(ReadingRequest.parse(request)))
  .then(finish, finish);

function finish(error: unknown): void {
  if (error instanceof Error)
    writeRecord({ type: 'refused', why: error.message, isInvalid: error instanceof InvalidContent });
  rmSync(scratch, { recursive: true, force: true });
  process.exit(0);
}

async function read({ revision, labs, withHistory }: ReadingRequest): Promise<void> {
  createRepository('sha1');
  const commit = fetchCommit(revision);
  writeRecord({ type: 'commit', commit });
  let entries = await list(commit, [], MAX_LISTED);
  const truncated = entries === undefined;
  entries ??= await list(
    commit,
    labs.flatMap((lab) => [...prefixesOf(lab)]),
    MAX_LISTED_IN_LABS,
  );
  if (entries === undefined)
    throw new InvalidContent(
      `the labs' folders have more than ${MAX_LISTED_IN_LABS} files, or very long names`,
    );
  writeRecord({ type: 'listing', entries, truncated });
  const ids = new Set<string>();
  const copyIds = new Set<string>();
  const paths: string[] = [];
  for (const lab of labs) {
    try {
      const { taken, copies, prefix } = select(entries, lab);
      // A crafted tree can list a path many times.
      for (const { id } of copies.slice(0, lab.given.length).filter(isSmallFile)) copyIds.add(id);
      for (const { id, path } of taken) {
        ids.add(id);
        paths.push(prefix + path);
      }
    } catch {
      // The process outside the jail selects the same files, and reports the error.
    }
  }
  await sendBlobs(ids);
  if (withHistory) {
    const inRepository = (...args: readonly string[]) => {
      const { ok, text } = tryGit('--git-dir', repository, ...args);
      return ok ? text : undefined;
    };
    const history = readHistory(inRepository, commit, paths);
    if (history === undefined) throw new GitError("git can't read its history");
    writeRecord({ type: 'history', history });
  }
  // Only students' files have to be there.
  await sendBlobs(copyIds).catch(ignoreGitError);
  await compareWithAssignment(entries).catch(ignoreGitError);
  writeRecord({ type: 'done' });
}

async function sendBlobs(ids: ReadonlySet<string>): Promise<void> {
  for (const [id, content] of await readBlobs([...ids]))
    writeRecord({ type: 'blob', id, base64: content.toString('base64') });
}

function ignoreGitError(error: unknown): void {
  if (!(error instanceof GitError)) throw error;
}

/** Compares the submission with the manifest that came with its assignment repository, if there is one. */
async function compareWithAssignment(entries: readonly Entry[]): Promise<void> {
  const manifest = manifestEntry(entries);
  if (manifest === undefined) return;
  const [content = Buffer.alloc(0)] = (await readBlobs([manifest.id])).values();
  const listed = listedEntries(entries, content);
  if (listed === undefined) return;
  const ids = [...listed.keys()].filter(isSmallFile).map(({ id }) => id);
  const blobs = await readBlobs([...new Set(ids)]);
  writeRecord({ type: 'assignment', ...compareFiles(listed, ({ id }) => blobs.get(id)) });
}

/** Creates an empty repository with the submission's hash algorithm. */
function createRepository(hash: 'sha1' | 'sha256'): void {
  repository = join(scratch, hash);
  git('init', '-q', '--bare', '--template=', `--object-format=${hash}`, repository);
}

/** Fetches a revision and returns its commit id. */
function fetchCommit(revision: string): string {
  const errors: string[] = [];
  for (const refs of ['+HEAD:refs/graded/HEAD', '+refs/heads/*:refs/graded/heads/*']) {
    let fetched = fetchRefs(refs);
    if (/mismatched algorithms|hash algorithm|object format/i.test(fetched.stderr)) {
      createRepository('sha256');
      fetched = fetchRefs(refs);
    }
    if (!fetched.ok) errors.push(fetched.stderr);
    const names = [`refs/graded/${revision}`, `refs/graded/heads/${revision}`];
    if (/^[0-9a-f]{7,64}([~^][0-9~^]*)?$/.test(revision)) names.unshift(revision);
    for (const name of names) {
      const found = tryGit(
        ...['--git-dir', repository, 'rev-parse', '--verify', '-q', '--end-of-options', `${name}^{commit}`],
      );
      if (found.ok) return found.text.trim();
    }
  }
  const why = summarize(errors.join('\n'));
  if (errors.some((text) => FSCK_ERROR.test(text)) || isInvalidBundle())
    throw new InvalidContent(`git reports: ${why}`);
  throw new GitError(why === '' ? `it has no commit ${revision}` : `git reports: ${why}`);
}

/** Whether the submission is a file that doesn't even begin like a bundle. An empty file is a failed copy. */
function isInvalidBundle(): boolean {
  const stat = statSync(source);
  return (
    stat.isFile() &&
    stat.size > 0 &&
    tryGit('--git-dir', repository, 'bundle', 'list-heads', source).text === ''
  );
}

function fetchRefs(refs: string): ReturnType<typeof tryGit> {
  return tryGit(
    ...[
      '--git-dir',
      repository,
      ...SETTINGS.flatMap((setting) => ['-c', setting]),
      'fetch',
      '-q',
      '--no-tags',
    ],
    ...['--no-recurse-submodules', '--no-write-fetch-head', '--update-shallow', source, refs],
  );
}

/** The first distinct lines of an error of git. */
function summarize(stderr: string): string {
  const lines = stderr.split('\n').map((line) => line.replace(/^(remote: |error: |fatal: )+/, '').trim());
  const all = [...new Set(lines.filter((line) => line !== ''))];
  return all.slice(0, 3).join('; ');
}

/** Lists the files of a commit. Nothing if there are more than `max`, or if their names are too long in total. */
function list(commit: string, paths: readonly string[], max: number): Promise<Entry[] | undefined> {
  return new Promise((resolve, reject) => {
    const child = spawn(
      'git',
      ['--git-dir', repository, 'ls-tree', '-r', '-z', '-l', '--full-tree', commit, '--', ...paths],
      {
        env: ENV,
        stdio: ['ignore', 'pipe', 'pipe'],
      },
    );
    const entries: Entry[] = [];
    let length = 0;
    let rest = Buffer.alloc(0);
    let stderr = '';
    let isTooMany = false;
    child.stderr.on('data', (text: Buffer) => {
      if (stderr.length < 2000) stderr += text;
    });
    child.stdout.on('data', (chunk: Buffer) => {
      if (isTooMany) return;
      length += chunk.length;
      rest = Buffer.concat([rest, chunk]);
      for (let end = rest.indexOf(0); end !== -1; end = rest.indexOf(0)) {
        const entry = parseEntry(rest.toString('utf8', 0, end));
        rest = rest.subarray(end + 1);
        if (entry !== undefined) entries.push(entry);
      }
      if (entries.length > max || length > MAX_LISTING_LENGTH) {
        isTooMany = true;
        child.kill('SIGKILL');
      }
    });
    child.once('error', reject);
    child.once('close', (code) => {
      if (isTooMany) resolve(undefined);
      else if (code === 0) resolve(entries);
      else reject(new GitError(`git can't list its files: ${stderr.trim()}`));
    });
  });
}

/** Reads blobs by id, never by path: attributes and filters don't apply. The caller limits their size. */
function readBlobs(ids: readonly string[]): Promise<ReadonlyMap<string, Buffer>> {
  return new Promise((resolve, reject) => {
    const child = spawn('git', ['--git-dir', repository, 'cat-file', '--batch'], {
      env: ENV,
      stdio: ['pipe', 'pipe', 'ignore'],
    });
    const chunks: Buffer[] = [];
    child.stdout.on('data', (chunk: Buffer) => chunks.push(chunk));
    child.stdin.on('error', () => {});
    child.stdin.end(ids.map((id) => `${id}\n`).join(''));
    child.once('error', reject);
    child.once('close', () => {
      let all = Buffer.concat(chunks);
      const blobs = new Map<string, Buffer>();
      for (const wanted of ids) {
        const end = all.indexOf(10);
        const [id, type, size] = all.subarray(0, end).toString('latin1').split(' ');
        if (id !== wanted || type !== 'blob')
          return reject(new GitError(`the object ${wanted} is missing or not a file`));
        const start = end + 1;
        const length = Number(size);
        blobs.set(id, all.subarray(start, start + length));
        all = all.subarray(start + length + 1);
      }
      resolve(blobs);
    });
  });
}

function tryGit(...args: string[]): {
  readonly ok: boolean;
  readonly text: string;
  readonly stderr: string;
} {
  const { status, signal, stdout, stderr, error } = spawnSync('git', args, {
    env: ENV,
    encoding: 'utf8',
    maxBuffer: MAX_OUTPUT,
  });
  if (error !== undefined && Reflect.get(error, 'code') === 'ENOBUFS') {
    return { ok: false, text: '', stderr: 'the output of git is too long' };
  }
  if (error !== undefined) throw new Error(`git can't be started: ${error.message}`);
  const by = signal === null ? '' : `\nstopped by ${signal}: the repository is too large`;
  // Git's hints are advice for working in the repository.
  const message = stderr.replace(/^hint:.*\n?/gm, '').trim();
  return { ok: status === 0, text: stdout, stderr: `${message}${by}` };
}

function git(...args: string[]): string {
  const { ok, text, stderr } = tryGit(...args);
  if (!ok) throw new Error(`git ${args[0]}: ${stderr}`);
  return text;
}
