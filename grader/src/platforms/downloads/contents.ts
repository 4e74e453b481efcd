/** The files of one upload. Nothing in them may affect another student. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import type { SourceFile } from 'harness/runtime';
import { decodeSource } from '../../files/decode.ts';
import { sha256 } from '../../files/hash.ts';
import { listFiles } from '../../files/list.ts';
import { withScratch } from '../../files/scratch.ts';
import { type Archive, ArchiveError, type Entry, isSkipped, openZip } from '../../files/zip.ts';
import { shownPath } from '../../submissions/overlay.ts';
import { isStarterCode } from '../../submissions/starter-history.ts';
import { groupBy } from '../../term/lookup.ts';
import { openTarball } from './archive.ts';
import type { Upload } from './layout.ts';

export interface Contents {
  /** Of the files as they were uploaded, before any is unpacked. */
  readonly packedHashes: readonly string[];
  readonly files: ReadonlyMap<string, Uint8Array>;
  /** Why some files are missing. */
  readonly problem: string | undefined;
}

type Named = Entry & { readonly file: string };
type File = readonly [path: string, bytes: Uint8Array];

/** For all files of an upload together, after unpacking. */
const LIMITS = { bytes: 64 * 2 ** 20, files: 5000 };
/** Archives can be larger, because they often contain `node_modules`. */
const MAX_ARCHIVE_BYTES = 500 * 2 ** 20;
/** Even the list of an archive's files takes memory. */
const MAX_LISTED_FILES = 50_000;
const ARCHIVE_EXTENSION = /\.(zip|tar\.gz|tgz)$/i;
const OTHER_ARCHIVE_EXTENSION = /\.(7z|rar|zipx|tar|(?<!\.tar\.)gz|t?bz2?|t?xz|zst)$/i;
/** Archives within archives count too. */
const MAX_ARCHIVES = 100;
const MAX_DEPTH = 4;
/** Code, answers, an archive, or without an extension perhaps a folder. */
const MAY_BE_WORK = /\.([cm]?[jt]sx?|md|zip|t?gz)$|(^|\/)[^./]+$/i;
const IN_HIDDEN_FOLDER = /(^|\/)\.[^/.][^/]*\//;
const MAX_PROBLEMS = 5;
const MAX_PATH_BYTES = 600;
/** Canvas adds `-1` to `-7`, and then a UUID, before all extensions. */
const CANVAS_SUFFIX =
  /^([^/]+?)-(?:\d+|[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})((?:\.[a-z][a-z0-9]*)*)$/i;

export type ContentsOf = (upload: Upload) => Contents;

/** Unpacks all uploads for `work`, which can't wait while it holds a lock. Only one is in memory at a time. */
export function withContents<T>(
  download: Archive,
  uploads: readonly Upload[],
  work: (contentsOf: ContentsOf) => Promise<T>,
): Promise<T> {
  return withScratch('uploads', async (folder) => {
    const fileOf = (upload: Upload): string => join(folder, String(uploads.indexOf(upload)));
    for (const upload of uploads)
      writeFileSync(fileOf(upload), serialize(await readContents(download, upload)));
    return work((upload) => deserialize(readFileSync(fileOf(upload))));
  });
}

export async function readContents(
  download: Archive,
  upload: Pick<Upload, 'platform' | 'files'>,
  limits = LIMITS,
): Promise<Contents> {
  const problems = new Set<string>();
  const files: File[] = [];
  const packedHashes: string[] = [];
  const takeFiles = budget(limits, 'files', problems);
  const takeArchives = budget({ bytes: MAX_ARCHIVE_BYTES, files: MAX_ARCHIVES }, 'archives', problems);
  const unpack = async (path: string, bytes: Uint8Array, depth: number): Promise<void> => {
    if (depth === MAX_DEPTH) throw new ArchiveError(`it is inside ${MAX_DEPTH} other archives`);
    const open = /\.zip$/i.test(path) ? openZip : openTarball;
    const archive = await open(bytes, MAX_LISTED_FILES, MAX_ARCHIVE_BYTES);
    const folder = path.replace(ARCHIVE_EXTENSION, '').replace(/(^|\/)\.*$/, '$1archive');
    const inner = archive.entries.map((one) => ({
      ...one,
      file: `${folder}/${one.path.replace(/^(\.?\/)+/, '')}`,
    }));
    if (!isSkipped(folder)) await add(archive, inner, depth + 1);
  };
  const add = async (archive: Archive, all: readonly Named[], depth: number): Promise<void> => {
    const visible = all.filter(({ file }) => !IN_HIDDEN_FOLDER.test(file));
    for (const { file, isLink } of visible) {
      if (isLink && MAY_BE_WORK.test(file)) problems.add(`${file} is a link`);
      if (OTHER_ARCHIVE_EXTENSION.test(file))
        problems.add(`${file} can't be unpacked (only .zip and .tar.gz can)`);
    }
    const real = all.filter(({ isLink }) => !isLink);
    const packed = visible.filter(({ file, isLink }) => !isLink && ARCHIVE_EXTENSION.test(file));
    for (const entry of [
      ...takeFiles(real.filter((one) => !packed.includes(one))),
      ...takeArchives(packed),
    ]) {
      const isPacked = packed.includes(entry);
      try {
        const bytes = (await archive.read([entry]))[0]?.[1] ?? new Uint8Array();
        if (depth === 0) packedHashes.push(sha256(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)));
        if (isPacked) await unpack(entry.file, bytes, depth);
        else files.push([entry.file, bytes]);
      } catch (error) {
        const reason = error instanceof ArchiveError ? ` (${error.message})` : '';
        problems.add(`${entry.file} can't be ${isPacked || depth > 0 ? 'unpacked' : 'read'}${reason}`);
      }
    }
  };
  await add(download, upload.files, 0);
  const writable = writableFiles(files, problems);
  if (upload.platform === 'Canvas') restoreNames(writable);
  const named = [...problems].sort().slice(0, MAX_PROBLEMS);
  return { packedHashes, files: writable, problem: named.join('; ') || undefined };
}

/** Returns a function that takes as many entries as still fit. Source files are small, so they are the last to be left out. */
function budget(
  limits: typeof LIMITS,
  what: string,
  problems: Set<string>,
): (entries: readonly Named[]) => Named[] {
  const left = { ...limits };
  return (entries) =>
    entries
      .toSorted((a, b) => a.size - b.size || (a.path < b.path ? -1 : 1))
      .filter(({ size }) => {
        const fits = size <= left.bytes && left.files > 0;
        if (fits) Object.assign(left, { bytes: left.bytes - size, files: left.files - 1 });
        else
          problems.add(
            `it has more than ${left.files > 0 ? `${limits.bytes / 2 ** 20} MiB of` : limits.files} ${what}`,
          );
        return fits;
      });
}

/** The paths of the files that aren't starter code. Each of them may be work. */
export function ownPathsIn({ files }: Contents, starterCode: readonly SourceFile[]): string[] {
  return [...files].flatMap(([path, bytes]) =>
    isStarterCode({ path, text: decodeSource(bytes) }, starterCode) ? [] : path,
  );
}

export function hashOf({ files }: Pick<Contents, 'files'>): string {
  const hashes = [...files].map(([path, bytes]) => [path, sha256(Buffer.from(bytes).toString('latin1'))]);
  return sha256(JSON.stringify(hashes.sort()));
}

/** The hash that a folder's files would get today. A stored copy may have files that are skipped now, or names that are not restored. */
export function hashOfFolder(folder: string, { platform }: Upload): string {
  const all = listFiles(folder).map((path): File => [path, readFileSync(join(folder, path))]);
  const files = writableFiles(all, new Set());
  if (platform === 'Canvas') restoreNames(files);
  return hashOf({ files });
}

/** Without names that leave the folder, collide, or make it look like a git repository. */
function writableFiles(files: readonly File[], problems: Set<string>): Map<string, Uint8Array> {
  const safe = files.filter(([path]) => !isSkipped(path) && !/^HEAD(\/|$)/i.test(path));
  const valid = safe.filter(([path]) => isValid(path));
  const leaveOut = (path: string, why: string): void => {
    if (MAY_BE_WORK.test(path)) problems.add(`${shownPath(path)} ${why}`);
  };
  for (const [path] of safe) if (!isValid(path)) leaveOut(path, 'has an invalid name');
  const folders = new Set(
    valid.flatMap(([path]) =>
      [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index).toLowerCase()),
    ),
  );
  const kept = new Map<string, Uint8Array>();
  for (const [path, same] of groupBy(valid, ([name]) => name)) {
    const [[, bytes]] = same;
    if (folders.has(path.toLowerCase()) || same.some(([, other]) => Buffer.compare(bytes, other) !== 0))
      leaveOut(path, 'has the name of another file or folder');
    else kept.set(path, bytes);
  }
  return kept;
}

function isValid(path: string): boolean {
  const isName = (part: string): boolean =>
    !['', '.', '..'].includes(part) && !part.includes('\0') && Buffer.byteLength(part) < 256;
  return Buffer.byteLength(path) <= MAX_PATH_BYTES && path.split('/').every(isName);
}

/** Canvas renames a file if the student has uploaded it before. Two files that would get one name keep theirs. */
function restoreNames(files: Map<string, Uint8Array>): void {
  const code = [...files].flatMap(([path, bytes]) =>
    path.endsWith('.ts') ? Buffer.from(bytes).toString() : [],
  );
  const tops = new Set([...files.keys()].map((path) => path.split('/')[0]));
  const isImported = (path: string): boolean =>
    code.some((text) => text.includes(`/${posix.basename(path, '.ts')}`));
  const renamed = [...files].filter(([path]) => CANVAS_SUFFIX.test(path) && !isImported(path));
  for (const [original, [[path, bytes], other]] of groupBy(renamed, ([name]) =>
    name.replace(CANVAS_SUFFIX, '$1$2'),
  )) {
    if (other !== undefined || tops.has(original)) continue;
    files.delete(path);
    files.set(original, bytes);
  }
}
