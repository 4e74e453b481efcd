/** The files of one upload. Nothing in them may affect another student. */

import { readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import type { SourceFile } from 'harness/runtime';
import { sha256 } from '../../files/hash.ts';
import { listFiles } from '../../files/list.ts';
import { withScratch } from '../../files/scratch.ts';
import { type Archive, ArchiveError, type Entry, isSkipped, openZip } from '../../files/zip.ts';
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

type File = readonly [path: string, bytes: Uint8Array];

/** For all files of an upload together, after unpacking. */
const LIMITS = { bytes: 64 * 2 ** 20, files: 5000 };
/** Archives can be larger, because they often contain `node_modules`. */
const MAX_ARCHIVE_BYTES = 500 * 2 ** 20;
/** Even the list of an archive's files takes memory. */
const MAX_LISTED_FILES = 50_000;
const ARCHIVE_EXTENSION = /\.(zip|tar\.gz|tgz)$/i;
const MAX_PATH_BYTES = 600;
/** Canvas adds `-1` to `-7`, and then a UUID, before all extensions. */
const CANVAS_SUFFIX =
  /^([^/]+?)-(?:\d+|[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})((?:\.[a-z][a-z0-9]*)*)$/i;

export type ContentsOf = (upload: Upload) => Contents;

/** Unpacks all uploads for `work`, which can't wait while it holds a lock. Only one is in memory at a time. */
export function withContents<T>(
  download: Archive,
  uploads: readonly Upload[],
  work: (contentsOf: ContentsOf) => T,
): Promise<T> {
  return withScratch('uploads', async (folder) => {
    const fileOf = (upload: Upload): string => join(folder, String(uploads.indexOf(upload)));
    for (const upload of uploads)
      writeFileSync(fileOf(upload), serialize(await readContents(download, upload)));
    return work((upload) => deserialize(readFileSync(fileOf(upload))));
  });
}

export async function readContents(download: Archive, upload: Upload, limits = LIMITS): Promise<Contents> {
  const problems = new Set<string>();
  const fitting = <T extends Entry>(entries: readonly T[], left: { bytes: number; files: number }): T[] =>
    // Source files are small, so they are the last to be left out.
    entries
      .toSorted((a, b) => a.size - b.size || (a.path < b.path ? -1 : 1))
      .filter(({ size }) => {
        const fits = size <= left.bytes && left.files > 0;
        if (fits) Object.assign(left, { bytes: left.bytes - size, files: left.files - 1 });
        else problems.add(`it has more than ${limits.bytes / 2 ** 20} MiB or ${limits.files} files`);
        return fits;
      });
  const orNothing = async (problem: string, read: () => Promise<File[]>): Promise<File[]> => {
    try {
      return await read();
    } catch (error) {
      problems.add(error instanceof ArchiveError ? `${problem} (${error.message})` : problem);
      return [];
    }
  };
  const left = { ...limits };
  const isArchive = ({ file }: Upload['files'][number]): boolean => ARCHIVE_EXTENSION.test(file);
  const loose = fitting(
    upload.files.filter((one) => !isArchive(one)),
    left,
  );
  const files = await orNothing('its files are damaged in the download', async () =>
    (await download.read(loose)).map(([, bytes], index) => [loose[index]?.file ?? '', bytes]),
  );
  const packedHashes = files.map(([, bytes]) => sha256(Buffer.from(bytes)));
  for (const packed of fitting(upload.files.filter(isArchive), { bytes: MAX_ARCHIVE_BYTES, files: 100 })) {
    const unpacked = await orNothing(`${packed.file} can't be unpacked`, async () => {
      const open = /\.zip$/i.test(packed.file) ? openZip : openTarball;
      const [read] = await download.read([packed]);
      const content = read?.[1] ?? new Uint8Array();
      packedHashes.push(sha256(Buffer.from(content.buffer, content.byteOffset, content.length)));
      const archive = await open(content, MAX_LISTED_FILES, MAX_ARCHIVE_BYTES);
      const folder = packed.file.replace(ARCHIVE_EXTENSION, '').replace(/(^|\/)\.*$/, '$1archive');
      if (isSkipped(folder)) return [];
      const inner = await archive.read(fitting(archive.entries, left));
      return inner.map(([{ path }, bytes]) => [`${folder}/${path.replace(/^(\.?\/)+/, '')}`, bytes]);
    });
    files.push(...unpacked);
  }
  const writable = writableFiles(files, problems);
  if (upload.platform === 'Canvas') restoreNames(writable);
  return { packedHashes, files: writable, problem: [...problems].sort().join('; ') || undefined };
}

/** The paths of the files that aren't among `versions` of the starter code. Each of them may be work. */
export function ownPathsIn({ files }: Contents, versions: readonly SourceFile[]): string[] {
  const plain = (text: string): string => text.replaceAll('\r\n', '\n');
  const isOurs = ([name, bytes]: File): boolean =>
    versions.some(
      ({ path, text }) =>
        posix.basename(path) === posix.basename(name) && plain(text) === plain(Buffer.from(bytes).toString()),
    );
  return [...files].filter((file) => !isOurs(file)).map(([path]) => path);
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
  if (valid.length < safe.length) problems.add('some files have invalid names');
  const folders = new Set(
    valid.flatMap(([path]) =>
      [...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index).toLowerCase()),
    ),
  );
  const kept = new Map<string, Uint8Array>();
  for (const [path, same] of groupBy(valid, ([name]) => name)) {
    const [[, bytes]] = same;
    if (folders.has(path.toLowerCase()) || same.some(([, other]) => Buffer.compare(bytes, other) !== 0))
      problems.add('several files have the same name');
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
