/** Whether git still has what a purge has deleted from the private folder. */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { dateOf } from '../../../course/policy/dates.ts';
import { realPath } from '../../../files/real-path.ts';
import { GitError, git, line } from '../../../git.ts';
import type { IsOld } from './purge-dates.ts';

export interface History {
  /** The folder in which git keeps it. */
  readonly gitFolder: string;
  /** Whether the repository also has files outside the private folder. */
  readonly isShared: boolean;
  /** The addresses of remote copies, without credentials. */
  readonly remotes: readonly string[];
}

const DATED_FILES = ['submissions.csv', 'extensions.csv', 'adjustments.csv', 'releases.jsonl'];

/** The repository may belong to another user. */
const TRUST = ['-c', 'safe.directory=*'];

/** A student's clone must not make git fetch a missing object. */
const OFFLINE = { GIT_ALLOW_PROTOCOL: 'none' };

const lines = (folder: string, ...args: string[]): string[] =>
  line(git(folder, [...TRUST, ...args], { env: OFFLINE }))
    .split(args.includes('-z') ? '\0' : '\n')
    .filter(Boolean);

/**
 * The history that has deleted or changed files of `folder`. With `isOld`, it counts only if one of its rows is that old.
 * A history that git can't read may have anything.
 */
export function findHistory(folder: string, isOld?: IsOld): History | undefined {
  const top = repositoryAround(realPath(folder));
  if (top === undefined) return undefined;
  const isShared = top !== realPath(folder);
  try {
    const current = currentBlobs(folder);
    if (storedBlobs(folder, isShared).every((id) => current.has(id))) return undefined;
    if (isOld && !datesInHistory(folder).some((date) => isOld(dateOf(date)))) return undefined;
    const [gitFolder = ''] = lines(top, 'rev-parse', '--git-common-dir');
    const addresses = lines(top, 'remote', '-v').map((one) => /\t(.*) \(\w+\)/.exec(one)?.[1] ?? one);
    const remotes = [...new Set(addresses.map((one) => one.replace(/\/\/[^/]*@/, '//')))];
    return { gitFolder: resolve(top, gitFolder), isShared, remotes };
  } catch (error) {
    if (!(error instanceof GitError)) throw error;
    return { gitFolder: join(top, '.git'), isShared, remotes: [] };
  }
}

/** Whether a student's clone has work from before the date `before`. Its first commit is the starter code. */
export function hasOldCommits(clone: string, before: string): boolean {
  const gitFolder = [join(clone, '.git'), clone].find((path) => existsSync(join(path, 'objects')));
  if (gitFolder === undefined) return false;
  const oldest = ['rev-list', '--all', '--min-parents=1', '-1', `--before=${before}T00:00:00Z`];
  try {
    return lines(clone, `--git-dir=${gitFolder}`, ...oldest).length > 0;
  } catch (error) {
    if (!(error instanceof GitError)) throw error;
    return true;
  }
}

function repositoryAround(folder: string): string | undefined {
  const parent = resolve(folder, '..');
  if (existsSync(join(folder, '.git'))) return folder;
  return parent === folder ? undefined : repositoryAround(parent);
}

/** The ids of the files that are still in the folder as git has them. */
function currentBlobs(folder: string): Set<string> {
  const changed = new Set(lines(folder, 'ls-files', '--modified', '-z'));
  const unchanged = lines(folder, 'ls-files', '--stage', '-z').filter(
    (entry) => !changed.has(entry.replace(/^.*?\t/, '')),
  );
  return new Set(unchanged.map((entry) => entry.split(' ')[1] ?? ''));
}

/** The folder's own repository also keeps files that no commit names, such as those that were only staged. */
function storedBlobs(folder: string, isShared: boolean): string[] {
  if (!isShared)
    return lines(folder, 'cat-file', '--batch-all-objects', '--batch-check')
      .map((entry) => entry.split(' '))
      .flatMap(([id = '', type]) => (type === 'blob' ? id : []));
  const changes = [
    'log',
    '--all',
    '--reflog',
    '--full-history',
    '-m',
    '--raw',
    '--no-abbrev',
    '--format=',
    '--',
    '.',
  ];
  return [
    ...lines(folder, ...changes).map((entry) => entry.split(' ')[3] ?? ''),
    ...lines(folder, 'ls-files', '--stage', '-z').map((entry) => entry.split(' ')[1] ?? ''),
  ].filter((id) => !/^0*$/.test(id));
}

function datesInHistory(folder: string): string[] {
  const patches = [
    'log',
    '--all',
    '--reflog',
    '--full-history',
    '-p',
    '--no-textconv',
    '--format=',
    '--',
    ...DATED_FILES,
  ];
  return [...new Set(lines(folder, ...patches).flatMap((text) => text.match(/\d{4}-\d\d-\d\d/g) ?? []))];
}
