/** Archives and folders, whose files are read only when they are needed. */
import { lstatSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { sep } from 'node:path';
import { gunzipSync } from 'node:zlib';
import {
  type Archive,
  ArchiveError,
  archiveOf,
  isSkipped,
  openZip,
  type PackedFile,
  requireAtMost,
} from '../../files/zip.ts';
import { UsageError } from '../../usage-error.ts';

/** Throws if the bytes are not an intact `.tar.gz` file. Skips the `._` files of macOS. */
export async function openTarball(bytes: Uint8Array, maxFiles: number, maxBytes: number): Promise<Archive> {
  const { Parser } = await import('tar/parse');
  const tar = gunzip(bytes, maxBytes);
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
        const isLink = type === 'SymbolicLink';
        const linked = type === 'Link' ? files.find((one) => one.path === linkpath) : undefined;
        if (linked !== undefined) files.push({ ...linked, path });
        else if (isLink || type.endsWith('File'))
          files.push({ path, size, isLink, unpack: () => Buffer.concat(chunks) });
      },
    });
    parser.on('error', reject).on('end', resolve).end(tar);
  });
  requireAtMost(maxFiles, files);
  return archiveOf(files);
}

function gunzip(bytes: Uint8Array, maxBytes: number): Buffer {
  try {
    return gunzipSync(bytes, { maxOutputLength: maxBytes });
  } catch (error) {
    throw error instanceof RangeError
      ? new ArchiveError(`it has more than ${maxBytes / 2 ** 20} MiB`)
      : error;
  }
}

/** Opens the zip file or folder in `--from`. Throws `UsageError`. */
export async function openDownload(from: string): Promise<Archive> {
  const stat = statSync(from, { throwIfNoEntry: false });
  if (stat === undefined) throw new UsageError(`--from: there is no file or folder ${from}.`);
  if (stat.isDirectory()) return openFolder(from);
  try {
    return await openZip(readFileSync(from));
  } catch (error) {
    throw new UsageError(
      `${from} can't be unpacked: ${error instanceof Error ? error.message : error}. Unpack it yourself, and name the folder.`,
    );
  }
}

/** Names stay bytes on their way to the disk, because they needn't be UTF-8. */
function openFolder(folder: string): Archive {
  const files: PackedFile[] = [];
  const walk = (place: Buffer, under: string): void => {
    for (const name of readdirSync(place, 'buffer')) {
      const source = Buffer.concat([place, Buffer.from(sep), name]);
      const path = `${under}${name}`.replaceAll('\\', '/');
      const stats = isSkipped(path) ? undefined : lstatSync(source, { throwIfNoEntry: false });
      if (stats?.isDirectory()) walk(source, `${path}/`);
      else if (stats?.isFile() || stats?.isSymbolicLink())
        files.push({
          path,
          size: stats.size,
          isLink: stats.isSymbolicLink(),
          unpack: () => readFileSync(source),
        });
    }
  };
  walk(Buffer.from(folder), '');
  return archiveOf(files.sort((a, b) => (a.path < b.path ? -1 : 1)));
}
