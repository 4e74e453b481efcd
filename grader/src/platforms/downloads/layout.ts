/** The file names in the download of all submissions of an assignment. */
import { posix } from 'node:path';
import { unzipSync } from 'fflate';
import { UsageError } from '../../usage-error.ts';

export type Files = ReadonlyMap<string, Uint8Array>;

/** What one student or group handed in. */
export interface Upload {
  readonly platform: 'Canvas' | 'Moodle';
  /** As in the file names. Canvas has the family name first, without spaces. */
  readonly name: string;
  /** The user's id in Canvas, or the participant's in this Moodle assignment. */
  readonly id: string;
  /** Only Canvas says so. */
  readonly isLate: boolean;
  readonly files: Map<string, Uint8Array>;
}

/** `alderann_LATE_1234_98765_replica.ts`, with the ids of the user and of the file. */
const CANVAS = /^(?<name>.*?)_(?<late>LATE_)?(?<id>\d+)_(?:\d+_(?<file>.+)|(?:text|link)\.html)$/i;
/** `Ann Alder_1234_assignsubmission_file/replica.ts`. Older versions have `_/`, and without folders there is `_`. */
const MOODLE = /^(?<name>.*?)_(?<id>\d+)_assignsubmission_[a-z]+(?:_?\/|_)(?<file>.+)$/;
const MAX_UNPACKED_BYTES = 500_000_000;
const SKIPPED = /(^|\/)(node_modules|\.git|\.lab|__MACOSX)\/|(^|\/)\.DS_Store$|\/$/;

/** The files of a zip archive. Throws `UsageError`. */
export function unpack(bytes: Uint8Array, name: string): Files {
  let total = 0;
  try {
    const files = unzipSync(bytes, {
      filter: ({ name: path, originalSize }) => {
        if (SKIPPED.test(path)) return false;
        total += originalSize;
        if (total > MAX_UNPACKED_BYTES) throw new Error('it is larger than 500 MB when unpacked');
        return true;
      },
    });
    return new Map(Object.entries(files).map(([path, content]) => [path.replaceAll('\\', '/'), content]));
  } catch (error) {
    throw new UsageError(
      `${name} can't be unpacked: ${error instanceof Error ? error.message : error}. Unpack it yourself, and name the folder.`,
    );
  }
}

/** Sorts the files of a download by their authors. `others` are those whose names fit neither platform. */
export function uploadsIn(files: Files): {
  readonly uploads: readonly Upload[];
  readonly others: readonly string[];
} {
  const uploads = new Map<string, Upload>();
  const others: string[] = [];
  for (const [path, content] of files) {
    if (SKIPPED.test(path)) continue;
    // The download may be inside a folder.
    const parts = path.split('/');
    const start = parts.findIndex((part) => part.includes('_assignsubmission_'));
    const platform = start < 0 ? 'Canvas' : 'Moodle';
    const {
      name,
      id,
      late,
      file = 'text.html',
    } = (start < 0 ? CANVAS.exec(parts.at(-1) ?? '') : MOODLE.exec(parts.slice(start).join('/')))?.groups ??
    {};
    if (name === undefined || id === undefined) {
      others.push(path);
      continue;
    }
    const upload = uploads.get(id) ?? { platform, name, id, isLate: late !== undefined, files: new Map() };
    uploads.set(id, upload);
    for (const [inner, bytes] of contentsOf(file, content)) if (isSafe(inner)) upload.files.set(inner, bytes);
  }
  for (const upload of uploads.values()) if (upload.platform === 'Canvas') restoreNames(upload.files);
  return { uploads: [...uploads.values()], others };
}

/** An archive that can't be unpacked stays as it is, so that the student needs attention. */
function contentsOf(file: string, content: Uint8Array): Files {
  try {
    if (/\.zip$/i.test(file))
      return new Map(
        [...unpack(content, file)].map(([path, bytes]) => [
          `${file.slice(0, -'.zip'.length)}/${path}`,
          bytes,
        ]),
      );
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
  }
  return new Map([[file, content]]);
}

function isSafe(path: string): boolean {
  return path
    .split('/')
    .every(
      (part) =>
        part !== '' && part !== '.' && part !== '..' && !part.includes('\0') && Buffer.byteLength(part) < 256,
    );
}

/** Canvas calls a file `replica-1.ts` if the student has uploaded `replica.ts` before. */
function restoreNames(files: Map<string, Uint8Array>): void {
  const code = [...files].flatMap(([path, bytes]) =>
    path.endsWith('.ts') ? Buffer.from(bytes).toString() : [],
  );
  for (const [path, bytes] of [...files]) {
    const original = path.replace(/^([^/]+)-\d+\.ts$/, '$1.ts');
    if (files.has(original) || code.some((text) => text.includes(`/${posix.basename(path, '.ts')}`)))
      continue;
    files.delete(path);
    files.set(original, bytes);
  }
}
