import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { constants, gunzipSync, gzipSync } from 'node:zlib';
import { sha256 } from '../../../../files/hash.ts';
import { MAX_BYTES, readInput } from '../../../../files/limits.ts';
import { writeFile } from '../../../../files/write.ts';
import { UsageError } from '../../../../usage-error.ts';

/** The name of the result file, the start of the digest, and a checksum of the compressed bytes. */
const ORIGINAL = /^(.+\.json)\.([0-9a-f]{16})-[0-9a-f]{8}\.gz$/;
/** The header of gzip names the operating system. */
const SYSTEM = { offset: 9, unknown: 255 };

/** Keeps a complete result next to its result file `path`, compressed. It is never changed again. */
export function keepOriginal(path: string, bytes: Buffer): void {
  const digest = sha256(bytes);
  if (findOriginal(path, digest) !== undefined) return;
  const packed = gzipSync(bytes);
  packed[SYSTEM.offset] = SYSTEM.unknown;
  // Versions of zlib compress differently. With the checksum, git never has to merge two contents of one name.
  writeFile(`${path}.${digest.slice(0, 16)}-${sha256(packed).slice(0, 8)}.gz`, packed);
}

/** The complete result with this digest that is or was at `path`. Throws `UsageError` if it is missing or damaged. */
export function readOriginal(path: string, digest: string): Buffer {
  const kept = findOriginal(path, digest);
  if (kept !== undefined) return kept;
  const current = existsSync(path) ? readInput(path, 'result') : undefined;
  if (current !== undefined && sha256(current) === digest) return current;
  throw new UsageError(
    `${path}.${digest.slice(0, 16)}-*.gz is missing or damaged. It has the traces of this result. Restore it from a backup, or grade the lab again.`,
  );
}

/** Undefined if there is no intact compressed file with this digest. */
export function findOriginal(path: string, digest: string): Buffer | undefined {
  return originalsOf(path, digest)
    .map(unpack)
    .find((bytes) => bytes !== undefined && sha256(bytes) === digest);
}

/** The paths of the originals of a result file: all of them, or those with a digest. */
export function originalsOf(path: string, digest?: string): string[] {
  const folder = dirname(path);
  return (existsSync(folder) ? readdirSync(folder).sort() : []).flatMap((name) => {
    const [, of, start = ''] = ORIGINAL.exec(name) ?? [];
    return of === basename(path) && (digest?.startsWith(start) ?? true) ? [join(folder, name)] : [];
  });
}

/** The result file that an original belongs to. Undefined for other files. */
export function resultFileOf(original: string): string | undefined {
  return ORIGINAL.exec(original)?.[1];
}

/** Undefined if the file is damaged. */
export function unpack(original: string): Buffer | undefined {
  const packed = readInput(original, 'result');
  try {
    // A gzip file ends with the size of its content. With a chunk that is larger, zlib needn't join many small ones.
    const size = Math.min(packed.readUInt32LE(packed.length - 4), MAX_BYTES.result);
    return gunzipSync(packed, {
      chunkSize: size + constants.Z_DEFAULT_CHUNK,
      maxOutputLength: MAX_BYTES.result,
    });
  } catch {
    return undefined;
  }
}
