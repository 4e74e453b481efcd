/**
 * The record of what a course has received, which `init` and `update` write: the version, the commit, and a copy of the files.
 * The next update merges from that copy.
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { unzipSync, zipSync } from 'fflate';
import * as z from 'zod';
import { RECEIVED } from '../../course/starter-code.ts';
import { TOOL } from '../../course/tool.ts';
import { OLD_ORIGIN } from '../../files/formats/versions.ts';
import { sha256 } from '../../files/hash.ts';
import { formatJson } from '../../files/json.ts';
import { UsageError } from '../../usage-error.ts';
import { type CourseFiles, isPrivate, treeOf } from './course-files.ts';
import type { Tree } from './merge-trees.ts';

export const ORIGIN = 'vendor/origin.json';
const SCHEMA = 'lab-origin/12';
/** The copies of the public and the private files. */
export const COPIES: readonly string[] = [RECEIVED, 'solutions-private/received.zip'];

export const Origin = z.object({
  schema: z.enum([OLD_ORIGIN, SCHEMA]),
  version: z.string().regex(/^\d+\.\d+\.\d+$/),
  /** The commit that the files came from, if any. Version 5 also listed its ancestors. */
  commits: z.array(z.string().regex(/^[0-9a-f]{12,}$/)),
  /** The SHA-256 of each copy. If an update is undone with git, a copy that it added stays, and must not count. */
  copies: z.record(z.string(), z.string()).default({}),
});
export type Origin = z.infer<typeof Origin>;

/** The files that record that a course gets `files` now. */
export function recordOf(files: CourseFiles, commit: string | undefined): Map<string, Buffer | string> {
  const tree = [...treeOf([...files])].sort(([a], [b]) => (a < b ? -1 : 1));
  const zips = COPIES.flatMap((copy): [string, Buffer][] => {
    const part = tree.filter(([path]) => isPrivate(path) === isPrivate(copy));
    return part.length === 0 ? [] : [[copy, zipOf(part)]];
  });
  const origin: Origin = {
    schema: SCHEMA,
    version: TOOL.version,
    commits: commit === undefined ? [] : [commit],
    copies: Object.fromEntries(zips.map(([path, zip]) => [path, sha256(zip)])),
  };
  return new Map<string, Buffer | string>([...zips, [ORIGIN, formatJson(origin)]]);
}

/** The files in the copies that the course `root` has. */
export function readCopies(root: string): Tree {
  const files = COPIES.map((copy) => join(root, copy)).filter(existsSync);
  return new Map(files.flatMap((file) => [...readZip(file)]));
}

/** The same files give the same bytes. Nothing is compressed, so git stores only changes, and the scan for secrets can read the text. */
export function zipOf(files: Iterable<readonly [string, Uint8Array]>): Buffer {
  return Buffer.from(zipSync(Object.fromEntries(files), { level: 0, mtime: new Date(2020, 0) }));
}

/** Throws `UsageError` if the file is damaged. */
export function readZip(file: string): Tree {
  const bytes = readFileSync(file);
  try {
    return new Map(Object.entries(unzipSync(bytes)).map(([path, content]) => [path, Buffer.from(content)]));
  } catch {
    throw damaged(file);
  }
}

export function damaged(file: string): UsageError {
  return new UsageError(
    `Nothing was written, because ${file} is damaged. Restore it from git or a backup. If you have neither, delete it.`,
  );
}
