/** Zip files that people made. Their entries are unpacked only when they are needed. */
import type { FileEntry } from '@zip.js/zip.js';

export interface Entry {
  /** With forward slashes. */
  readonly path: string;
  /** When unpacked. */
  readonly size: number;
  /** Its position in the archive, which can have the same path twice. */
  readonly index: number;
  /** A symbolic link is never followed, because a student's link can point to anyone's files. */
  readonly isLink?: boolean | undefined;
}

export interface Archive {
  readonly entries: readonly Entry[];
  /** Throws if one of the files is damaged. */
  readonly read: (entries: readonly Entry[]) => Promise<(readonly [Entry, Uint8Array])[]>;
}

/** Its message is a reason, which follows "can't be unpacked". */
export class ArchiveError extends Error {}

export interface PackedFile {
  readonly path: string;
  readonly size: number;
  readonly isLink?: boolean;
  readonly unpack: () => Uint8Array | Promise<Uint8Array>;
}

const SKIPPED = /(^|\/)(node_modules|\.git|\.lab|__MACOSX|\.DS_Store)(\/|$)|\/$/i;

export function isSkipped(path: string): boolean {
  return SKIPPED.test(path);
}

/** Throws if the bytes are not a zip file. Unlike fflate, this library verifies checksums, but it has no synchronous reader for tables. */
export async function openZip(bytes: Uint8Array | Blob, maxFiles = Infinity): Promise<Archive> {
  const { BlobReader, Uint8ArrayReader, ZipReader } = await import('@zip.js/zip.js');
  const source = bytes instanceof Blob ? new BlobReader(bytes) : new Uint8ArrayReader(bytes);
  const reader = new ZipReader(source, { useWebWorkers: false, checkCrc32: true });
  const files: PackedFile[] = [];
  // Names are checked for each upload, so that one of them can't spoil the whole download.
  for await (const entry of reader.getEntriesGenerator({ filenameValidation: 'tolerant' })) {
    const path = entry.filename.replaceAll('\\', '/');
    if (entry.directory || isSkipped(path)) continue;
    files.push({
      path,
      size: Math.max(entry.compressedSize, entry.uncompressedSize),
      isLink: entry.symlink,
      unpack: () => unzip(entry),
    });
    requireAtMost(maxFiles, files);
  }
  return archiveOf(files);
}

/** The reader verifies the checksum, and stops at the size that the archive states. */
async function unzip(entry: FileEntry): Promise<Uint8Array> {
  if (entry.encrypted) throw new ArchiveError('it has a password');
  return new Uint8Array(await entry.arrayBuffer());
}

export function requireAtMost(maxFiles: number, files: readonly PackedFile[]): void {
  if (files.length > maxFiles) throw new ArchiveError(`it has more than ${maxFiles} files`);
}

export function archiveOf(files: readonly PackedFile[]): Archive {
  return {
    entries: files.map(({ path, size, isLink }, index) => ({ path, size, isLink, index })),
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
