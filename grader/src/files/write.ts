import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  readdirSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { replaceFile } from 'harness/files';
import { UsageError } from '../usage-error.ts';
import { shareWithGroup } from './sharing.ts';

/** The temporary file of a process that is still writing, with its process id. */
const SCRATCH = /^(.+)\.(\d+)\.scratch$/;

/** Writes a file in place of `writeFile`, or returns false to leave that to it. */
type Redirect = (path: string, content: string | Uint8Array) => boolean;
let redirect: Redirect | undefined;

/** Lets the journal of the private folder make the writes that it must be able to undo. */
export function redirectWrites(to: Redirect): void {
  redirect = to;
}

/**
 * Writes a file atomically, and creates its folder. A new file is readable only by its owner, except as in `sharing.ts`; an existing
 * one keeps its permissions. Deletes temporary files of processes that were killed while writing.
 */
export function writeFile(path: string, content: string | Uint8Array): void {
  if (redirect?.(path, content)) return;
  makeFolder(dirname(path));
  removeAbandoned(path);
  const scratch = scratchPath(path);
  try {
    writeFileSync(scratch, content, { mode: 0o600, flush: true });
    const old = statSync(path, { throwIfNoEntry: false });
    if (old?.isFile()) keepAccess(scratch, old);
    else shareWithGroup(scratch);
    replaceFile(scratch, path);
  } catch (error) {
    rmSync(scratch, { force: true });
    if (isFolder(path)) throw new UsageError(`${path} is a folder. Choose a file name.`);
    // An error of `write` has no path, and the others have that of the temporary file.
    throw Object.assign(error as Error, { path });
  }
}

/** Where this process prepares the file or folder `path`. */
export function scratchPath(path: string): string {
  return `${path}.${process.pid}.scratch`;
}

export function isScratch(name: string): boolean {
  return SCRATCH.test(name);
}

/** Deletes what killed processes have prepared for `path`. In a container, such a process may have had our own id. */
export function removeAbandoned(path: string): void {
  const folder = dirname(path);
  for (const name of isFolder(folder) ? readdirSync(folder) : []) {
    const [, of, pid] = SCRATCH.exec(name) ?? [];
    if (of === basename(path) && (Number(pid) === process.pid || !isRunning(Number(pid))))
      rmSync(join(folder, name), { recursive: true, force: true });
  }
}

/** Gives a new file the permissions of the one that it replaces, and its group and owner as far as this user may. */
export function keepAccess(path: string, old: Stats): void {
  chmodSync(path, old.mode & 0o777);
  const { uid, gid } = statSync(path);
  try {
    if (gid !== old.gid) chownSync(path, uid, old.gid);
    if (uid !== old.uid) chownSync(path, old.uid, old.gid);
  } catch (error) {
    // In a container, an owner from outside is invalid.
    if (!['EPERM', 'EINVAL'].includes(Reflect.get(Object(error), 'code'))) throw error;
  }
}

/** Creates an empty file, unless it exists. For a file that is written in place. */
export function makeFile(path: string, mode = 0o600): void {
  if (existsSync(path)) return;
  writeFileSync(path, '', { flag: 'a', mode });
  shareWithGroup(path);
}

/** Writes files by their path in `folder`, which no one else may use yet: unlike `writeFile`, this is not atomic. */
export function writeTree(folder: string, files: Iterable<readonly [string, string | Uint8Array]>): void {
  const created = new Set<string>();
  for (const [name, content] of files) {
    const path = join(folder, name);
    if (!created.has(dirname(path))) makeFolder(dirname(path), 0o777);
    created.add(dirname(path));
    writeFileSync(path, content);
    shareWithGroup(path);
  }
}

/**
 * Creates a folder and its parents, by default readable only by their owner. Node's recursive `mkdir` never returns
 * where no folder can be created, such as in /proc.
 */
export function makeFolder(path: string, mode = 0o700): void {
  if (isFolder(path)) return;
  makeFolder(dirname(resolve(path)), mode);
  try {
    mkdirSync(path, { mode });
  } catch (error) {
    // Another process may have created it first.
    if (isFolder(path)) return;
    throw error;
  }
  shareWithGroup(path);
}

function isFolder(path: string): boolean {
  return existsSync(path) && statSync(path).isDirectory();
}

/** Whether a process exists, also one of another user. */
export function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return Reflect.get(Object(error), 'code') === 'EPERM';
  }
}
