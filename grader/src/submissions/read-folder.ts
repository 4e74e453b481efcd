import {
  closeSync,
  constants,
  type Dirent,
  existsSync,
  fstatSync,
  lstatSync,
  openSync,
  readdirSync,
  readSync,
} from 'node:fs';
import { join, posix } from 'node:path';
import type { Lab } from '../course/catalogue.ts';
import { compareFiles, isSmallFile, listedEntries, manifestEntry } from './assignment-files.ts';
import { MAX_BYTES, MAX_ENTRIES } from './file-rules.ts';
import { blobIds, type Overlay, overlay, wantedOf } from './overlay.ts';
import { attempt, type ReadSubmission } from './read-repository.ts';
import {
  type Entry,
  isOfOtherLab,
  MAX_LISTING_LENGTH,
  UnavailableSubmission,
  UnreadableSubmission,
} from './selection.ts';

/** A folder that exceeds these limits is not a submission. */
const LIMITS = {
  /** The number of files and folders. */
  entries: MAX_ENTRIES,
  /** The levels of nested folders. */
  depth: 50,
  /** The total size of the files that have at most 1 MiB each. */
  mib: 64,
};
const SKIPPED_FOLDERS = new Set(['node_modules', '.git', '.lab']);

/**
 * Reads the student's files of `labs` from a plain folder: the folder of one lab, or one that contains such folders. Doesn't follow links.
 * Throws `UnreadableSubmission` for a folder that is too large.
 */
export function readFolder(folder: string, labs: readonly Lab[], limits = LIMITS): ReadSubmission {
  if (lstatSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true) {
    throw new UnavailableSubmission(`No such folder: ${folder}`);
  }
  const entries = listFolder(folder, limits).map((entry) =>
    isSmallFile(entry) ? { ...entry, id: blobIds(readSmall(join(folder, entry.path)))[0] } : entry,
  );
  const pathOf = new Map(entries.map(({ id, path }) => [id, path]));
  const read = ({ id }: Entry) => readSmall(join(folder, pathOf.get(id) ?? ''));
  const manifest = manifestEntry(entries);
  const listed = manifest && listedEntries(entries, read(manifest));
  const assignment = listed && compareFiles(listed, read);
  return {
    labs: new Map(
      labs.map((lab) => [
        lab.manifest.id,
        attempt(() => overlay(entries, lab, read, { whole: labs.length === 1, assignment })),
      ]),
    ),
  };
}

/** Lists files without reading them, so their ids are not git's. Throws `UnreadableSubmission` for a folder that is too large. */
export function listFolder(folder: string, limits: typeof LIMITS = LIMITS): Entry[] {
  const entries: Entry[] = [];
  let count = 0;
  let bytes = 0;
  let length = 0;
  const countPath = (path: string): void => {
    length += path.length;
    if (++count > limits.entries || length > MAX_LISTING_LENGTH)
      throw new UnreadableSubmission(
        `${folder} has more than ${limits.entries} files and folders, or very long names.`,
      );
  };
  const addFile = (path: string, entry: Dirent): void => {
    const mode = entry.isFile() ? '100644' : entry.isSymbolicLink() ? '120000' : '000000';
    // An editor's temporary file may be gone by now.
    const size = lstatSync(join(folder, path), { throwIfNoEntry: false })?.size;
    if (size === undefined) return;
    if (mode === '100644' && size <= MAX_BYTES) bytes += size;
    if (bytes > limits.mib * 1024 * 1024)
      throw new UnreadableSubmission(
        `${folder} has more than ${limits.mib} MiB. Grade the folder of the lab alone.`,
      );
    entries.push({ path, mode, id: `not read: ${path}`, size });
  };
  const walk = (under: string, depth: number): void => {
    if (depth > limits.depth)
      throw new UnreadableSubmission(`${folder} has more than ${limits.depth} levels of folders.`);
    const here: Dirent[] = readdirSync(join(folder, under), { withFileTypes: true });
    for (const entry of here.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const path = under === '' ? entry.name : `${under}/${entry.name}`;
      countPath(path);
      if (!entry.isDirectory()) addFile(path, entry);
      // A name that isn't UTF-8 can't be opened as text.
      else if (!isSkipped(entry, here) && existsSync(join(folder, path))) walk(path, depth + 1);
    }
  };
  walk('', 0);
  return entries;
}

/** The `dist` beside `skeletons` is the built tool. Inside a lab's folder, `dist` is the student's, as it is in a commit. */
function isSkipped({ name }: Dirent, siblings: readonly Dirent[]): boolean {
  return SKIPPED_FOLDERS.has(name) || (name === 'dist' && siblings.some((one) => one.name === 'skeletons'));
}

/** Reads a regular file. Doesn't follow a link or wait for a pipe that replaced it since. */
function readSmall(path: string): Buffer {
  const file = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  try {
    const { size } = fstatSync(file);
    const content = Buffer.alloc(Math.min(size, MAX_BYTES + 1));
    let length = 0;
    for (let got = -1; got !== 0 && length < content.length; length += got) {
      got = readSync(file, content, length, content.length - length, length);
    }
    return content.subarray(0, length);
  } finally {
    closeSync(file);
  }
}

/** Reads one lab from an upload: loose files, a folder with any name, or a repository, at any depth. Throws `UnreadableSubmission`. */
export function readUpload(folder: string, lab: Lab): Overlay {
  const { required = [] } = wantedOf(lab);
  const names = listFolder(folder)
    .filter(({ path }) => !isOfOtherLab(path, lab.manifest))
    .map(({ path }) => posix.basename(path));
  const read = readFolder(folder, [lab]).labs.get(lab.manifest.id);
  if (read === undefined || !required.some((file) => names.includes(posix.basename(file))))
    throw new UnreadableSubmission(
      `The upload has no files of this lab. Upload ${required.join(', ')} with the files that they import, the folder ${lab.manifest.folder}, or your repository.`,
    );
  if (read instanceof UnreadableSubmission) throw read;
  return read;
}
