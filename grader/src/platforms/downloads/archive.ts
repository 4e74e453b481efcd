/** Archives and folders, whose files are read only when they are needed. */
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { FileEntry } from '@zip.js/zip.js';
import { listFiles } from '../../files/list.ts';
import { UsageError } from '../../usage-error.ts';

export interface Entry {
  /** With forward slashes. */
  readonly path: string;
  /** When unpacked. */
  readonly size: number;
  /** Its position in the archive, which can have the same path twice. */
  readonly index: number;
}

export interface Archive {
  readonly entries: readonly Entry[];
  /** Throws if one of the files is damaged. */
  readonly read: (entries: readonly Entry[]) => Promise<(readonly [Entry, Uint8Array])[]>;
}

/** Its message is a reason for staff, which follows "can't be unpacked". */
export class ArchiveError extends Error {}

interface PackedFile {
  readonly path: string;
  readonly size: number;
  readonly unpack: () => Uint8Array | Promise<Uint8Array>;
}

const SKIPPED = /(^|\/)(node_modules|\.git|\.lab|__MACOSX|\.DS_Store)(\/|$)|\/$/i;

export function isSkipped(path: string): boolean {
  return SKIPPED.test(path);
}

/** Throws if the bytes are not a zip file. Unlike fflate, this library verifies checksums, but it has no synchronous reader for tables. */
export async function openZip(bytes: Uint8Array, maxFiles = Infinity): Promise<Archive> {
  const { Uint8ArrayReader, ZipReader } = await import('@zip.js/zip.js');
  const reader = new ZipReader(new Uint8ArrayReader(bytes), { useWebWorkers: false, checkCrc32: true });
  const files: PackedFile[] = [];
  // Names are checked for each upload, so that one of them can't spoil the whole download.
  for await (const entry of reader.getEntriesGenerator({ filenameValidation: 'tolerant' })) {
    const path = entry.filename.replaceAll('\\', '/');
    if (entry.directory || isSkipped(path)) continue;
    files.push({
      path,
      size: Math.max(entry.compressedSize, entry.uncompressedSize),
      unpack: () => unzip(entry),
    });
    requireAtMost(maxFiles, files);
  }
  return archiveOf(files);
}

/** The reader verifies the checksum, and stops at the size that the archive states. */
async function unzip(entry: FileEntry): Promise<Uint8Array> {
  if (entry.encrypted) throw new ArchiveError('it has a password');
  const chunks: Uint8Array[] = [];
  await entry.getData(new WritableStream<Uint8Array>({ write: (chunk) => void chunks.push(chunk) }));
  return Buffer.concat(chunks);
}

/** Throws if the bytes are not an intact `.tar.gz` file. Skips symbolic links and the `._` files of macOS. */
export async function openTarball(bytes: Uint8Array, maxFiles: number, maxBytes: number): Promise<Archive> {
  const { Parser } = await import('tar/parse');
  const tar = gunzipSync(bytes, { maxOutputLength: maxBytes });
  // The parser would unpack another layer, without our limit.
  if (tar[0] === 0x1f && tar[1] === 0x8b) throw new ArchiveError('it is compressed twice');
  const files: PackedFile[] = [];
  await new Promise((resolve, reject) => {
    const parser = new Parser({
      strict: true,
      brotli: false,
      zstd: false,
      filter: (path) => files.length <= maxFiles && !isSkipped(path) && !/(^|\/)\._/.test(path),
      onReadEntry: (entry) => {
        const { path, size, type, linkpath } = entry;
        const chunks: Buffer[] = [];
        entry.on('data', (chunk) => chunks.push(chunk));
        const linked = type === 'Link' ? files.find((one) => one.path === linkpath) : undefined;
        if (linked !== undefined) files.push({ ...linked, path });
        else if (type.endsWith('File')) files.push({ path, size, unpack: () => Buffer.concat(chunks) });
      },
    });
    parser.on('error', reject).on('end', resolve).end(tar);
  });
  requireAtMost(maxFiles, files);
  return archiveOf(files);
}

function requireAtMost(maxFiles: number, files: readonly PackedFile[]): void {
  if (files.length > maxFiles) throw new ArchiveError(`it has more than ${maxFiles} files`);
}

function archiveOf(files: readonly PackedFile[]): Archive {
  return {
    entries: files.map(({ path, size }, index) => ({ path, size, index })),
    read: async (wanted) => {
      const read: [Entry, Uint8Array][] = [];
      for (const entry of wanted) {
        const file = files[entry.index];
        if (file === undefined) throw new Error(`${entry.path} is not in the archive`);
        read.push([entry, await file.unpack()]);
      }
      return read;
    },
  };
}

/** Opens the zip file or folder in `--from`. Throws `UsageError`. */
export async function openDownload(from: string): Promise<Archive> {
  const stat = statSync(from, { throwIfNoEntry: false });
  if (stat === undefined) throw new UsageError(`--from: there is no file or folder ${from}.`);
  if (stat.isDirectory()) {
    const files = listFiles(from).map((name) => ({ name, path: name.replaceAll('\\', '/') }));
    const kept = files.filter(({ path }) => !isSkipped(path));
    const sizeOf = (name: string): number => statSync(join(from, name), { throwIfNoEntry: false })?.size ?? 0;
    return archiveOf(
      kept.map(({ name, path }) => ({
        path,
        size: sizeOf(name),
        unpack: () => readFileSync(join(from, name)),
      })),
    );
  }
  try {
    return await openZip(readFileSync(from));
  } catch (error) {
    throw new UsageError(
      `${from} can't be unpacked: ${error instanceof Error ? error.message : error}. Unpack it yourself, and name the folder.`,
    );
  }
}
