import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { replaceFile } from 'harness/files';
import { UsageError } from '../usage-error.ts';

/** The temporary file of a process that is still writing, with its process id. */
const SCRATCH = /^(.+)\.(\d+)\.scratch$/;

/**
 * Writes a file atomically, and creates its folder. A new file is readable only by its owner; an existing one keeps its
 * permissions. Deletes temporary files of processes that were killed while writing.
 */
export function writeFile(path: string, content: string | Uint8Array): void {
  const folder = dirname(path);
  makeFolder(folder);
  for (const name of readdirSync(folder)) {
    const [, of, pid] = SCRATCH.exec(name) ?? [];
    if (of === basename(path) && !isRunning(Number(pid))) rmSync(join(folder, name), { force: true });
  }
  const scratch = `${path}.${process.pid}.scratch`;
  try {
    writeFileSync(scratch, content, { mode: 0o600, flush: true });
    const old = statSync(path, { throwIfNoEntry: false });
    if (old?.isFile()) chmodSync(scratch, old.mode & 0o777);
    replaceFile(scratch, path);
  } catch (error) {
    rmSync(scratch, { force: true });
    if (isFolder(path)) throw new UsageError(`${path} is a folder. Choose a file name.`);
    // An error of `write` has no path, and the others have that of the temporary file.
    throw Object.assign(error as Error, { path });
  }
}

/**
 * Writes a folder atomically: `write` fills a new folder, which then replaces `path`. If that fails, `path` stays as it was.
 */
export function writeFolder(path: string, write: (folder: string) => void, mode = 0o700): void {
  makeFolder(dirname(path));
  const scratch = mkdtempSync(`${path}-`);
  const [created, old] = [join(scratch, 'new'), join(scratch, 'old')];
  try {
    mkdirSync(created, { mode });
    write(created);
    const isReplaced = existsSync(path);
    if (isReplaced) renameSync(path, old);
    try {
      renameSync(created, path);
    } catch (error) {
      if (isReplaced) renameSync(old, path);
      throw error;
    }
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** Writes files by their path in `folder`, which no one else may use yet: unlike `writeFile`, this is not atomic. */
export function writeTree(folder: string, files: Iterable<readonly [string, string | Uint8Array]>): void {
  const created = new Set<string>();
  for (const [name, content] of files) {
    const path = join(folder, name);
    if (!created.has(dirname(path))) mkdirSync(dirname(path), { recursive: true });
    created.add(dirname(path));
    writeFileSync(path, content);
  }
}

/**
 * Creates a folder and its parents, readable only by their owner. Node's recursive `mkdir` never returns
 * where no folder can be created, such as in /proc.
 */
export function makeFolder(path: string): void {
  if (isFolder(path)) return;
  makeFolder(dirname(resolve(path)));
  try {
    mkdirSync(path, { mode: 0o700 });
  } catch (error) {
    // Another process may have created it first.
    if (!isFolder(path)) throw error;
  }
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
