/** Writes many files so that none is ever cut off: they are written to a scratch folder first, and then renamed into place. */
import {
  chmodSync,
  existsSync,
  opendirSync,
  readdirSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { replaceFile } from 'harness/files';
import { UsageError } from '../usage-error.ts';
import { shareWithGroup } from './sharing.ts';
import { isScratch, keepAccess, makeFolder, removeAbandoned, scratchPath, writeTree } from './write.ts';

/**
 * Who can read new files: only their owner, those whom the umask allows, or all who can enter the folder, such as a web server.
 * A file that is replaced keeps its permissions. See also `sharing.ts`.
 */
export type Access = 'private' | 'ordinary' | 'public';

export type Files = Iterable<readonly [path: string, content: string | Uint8Array]>;

/** Writes a file to the scratch folder, and returns a function that moves it into place. Without `flush`, a power cut can leave it empty. */
type Stage = (path: string, content: string | Uint8Array, options?: { readonly flush: true }) => () => void;

const STAGING = '.ds-labs';
/** The scratch folder of `writeFolder`, once all is written. From then on, it is finished instead of deleted. */
const COMPLETE = '.ds-labs.complete.scratch';
const NEW = 'new';

/** Writes files by their path in `folder`. If the disk is full, none of them changes. */
export function replaceFiles(folder: string, files: Files, access: Access): void {
  withStaging(folder, access, (stage) => {
    for (const move of Array.from(files, ([path, content]) => stage(path, content, { flush: true }))) move();
  });
}

/** For files that are moved into place at different times. Creates nothing if no file is staged. */
export function withStaging(folder: string, access: Access, work: (stage: Stage) => void): void {
  const scratch = scratchPath(join(folder, STAGING));
  const [staged, created] = [new Set<string>(), new Set<string>()];
  const stage: Stage = (path, content, options) => {
    const [from, to] = [join(scratch, NEW, path), join(folder, path)];
    if (staged.size === 0) {
      makeFolder(folder, folderMode(access));
      makeIgnoredFolder(scratch);
    }
    if (!staged.has(dirname(from))) makeFolder(dirname(from), 0o777);
    staged.add(dirname(from));
    const old = requireNoFolder(to);
    try {
      writeFileSync(from, content, { ...options, mode: access === 'private' ? 0o600 : 0o666 });
    } catch (error) {
      throw Object.assign(error as Error, { path: to });
    }
    if (old !== undefined) keepAccess(from, old);
    else {
      if (access === 'public') chmodSync(from, 0o644);
      shareWithGroup(from);
    }
    return () => {
      if (!created.has(dirname(to))) makeSubfolder(dirname(to), access);
      created.add(dirname(to));
      replaceFile(from, to);
    };
  };
  removeAbandonedStaging(folder);
  try {
    work(stage);
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
}

/** Returns the file at `path`, if there is one. Throws `UsageError` for a folder. */
export function requireNoFolder(path: string): Stats | undefined {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats?.isDirectory()) throw new UsageError(`${path} is a folder. Move it, or write to another place.`);
  return stats;
}

/** Deletes the scratch folder of a command that was killed while it wrote to `folder`. */
export function removeAbandonedStaging(folder: string): void {
  removeAbandoned(join(folder, STAGING));
}

/**
 * Fills a missing or empty folder with all that `write` creates, or with nothing. A missing folder appears with one rename. An
 * empty one stays, with its owner and mode, so a kill can leave it partly filled: see `finishFolder`.
 */
export function writeFolder(path: string, write: (folder: string) => void, access: Access = 'private'): void {
  const folder = resolve(path);
  const missing = topMissing(folder);
  const base = missing ?? join(folder, STAGING);
  const scratch = scratchPath(base);
  removeAbandoned(base);
  try {
    if (missing === undefined) makeIgnoredFolder(scratch);
    const created = join(scratch, missing === undefined ? NEW : relative(missing, folder));
    makeFolder(created, folderMode(access));
    write(created);
    renameSync(scratch, missing ?? join(folder, COMPLETE));
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
  finishFolder(folder);
}

/** Finishes a `writeFolder` that was killed after it had written everything. Returns whether there was one. */
export function finishFolder(folder: string): boolean {
  const complete = join(folder, COMPLETE);
  if (!existsSync(complete)) return false;
  const names = existsSync(join(complete, NEW)) ? readdirSync(join(complete, NEW)) : [];
  const taken = names.find((name) => existsSync(join(folder, name)));
  if (taken !== undefined)
    throw new UsageError(`${join(folder, taken)} is in the way. Move it, and run the command again.`);
  for (const name of names) renameSync(join(complete, NEW, name), join(folder, name));
  rmSync(complete, { recursive: true });
  return true;
}

/** Whether a folder is missing, or has only scratch files. */
export function isEmptyFolder(path: string): boolean {
  return !existsSync(path) || readdirSync(path).every(isScratch);
}

/** Whether `path` is a folder that this user can read. */
export function isListable(path: string): boolean {
  try {
    opendirSync(path).closeSync();
    return true;
  } catch {
    return false;
  }
}

/** Creates a folder that only its owner can read, and that any repository around it ignores. */
export function makeIgnoredFolder(path: string): void {
  makeFolder(path);
  writeTree(path, [['.gitignore', '*\n']]);
}

/** The outermost folder of `path` that doesn't exist. */
function topMissing(path: string): string | undefined {
  return existsSync(path) || basename(path) === '' ? undefined : (topMissing(dirname(path)) ?? path);
}

function folderMode(access: Access): number {
  return access === 'private' ? 0o700 : 0o777;
}

function makeSubfolder(path: string, access: Access): void {
  if (existsSync(path)) return;
  makeSubfolder(dirname(path), access);
  makeFolder(path, folderMode(access));
  const { mode } = statSync(path);
  // Only if the umask requires it, since `chmod` can drop the bit by which files inherit the group.
  if (access === 'public' && (mode & 0o055) !== 0o055) chmodSync(path, mode | 0o055);
}
