/** Archives and folders, whose files are read only when they are needed. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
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

export interface OpenDownload extends Archive {
  /** The symbolic links in a folder. They are not followed, because a student's link can point to anyone's files. */
  readonly links: readonly string[];
}

/** Opens the zip file or folder in `--from`. Throws `UsageError`. */
export async function openDownload(from: string): Promise<OpenDownload> {
  const stat = statSync(from, { throwIfNoEntry: false });
  if (stat === undefined) throw new UsageError(`--from: there is no file or folder ${from}.`);
  if (stat.isDirectory()) return openFolder(from);
  try {
    return { ...(await openZip(readFileSync(from))), links: [] };
  } catch (error) {
    throw new UsageError(
      `${from} can't be unpacked: ${error instanceof Error ? error.message : error}. Unpack it yourself, and name the folder.`,
    );
  }
}

function openFolder(folder: string): OpenDownload {
  const files: PackedFile[] = [];
  const links: string[] = [];
  const walk = (under: string): void => {
    for (const entry of readdirSync(join(folder, under), { withFileTypes: true })) {
      const name = `${under}${entry.name}`;
      const path = name.replaceAll('\\', '/');
      if (isSkipped(path)) continue;
      if (entry.isDirectory()) walk(`${name}/`);
      else if (entry.isSymbolicLink()) links.push(path);
      else if (entry.isFile()) {
        const size = statSync(join(folder, name), { throwIfNoEntry: false })?.size ?? 0;
        files.push({ path, size, unpack: () => readFileSync(join(folder, name)) });
      }
    }
  };
  walk('');
  return { ...archiveOf(files.sort((a, b) => (a.path < b.path ? -1 : 1))), links: links.sort() };
}
