/** Tells an update which starter files of a learner have no work in them, and which ones her labs need. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Tree } from '../../course/assignment-manifest.ts';
import { handedOutBefore } from '../../course/handed-out.ts';
import { sha256 } from '../../files/hash.ts';
import { ifInGit } from '../../git.ts';
import { isFile } from '../handout/folder-files.ts';
import { importedFiles } from '../handout/imports.ts';

/** Whether `content` is the file with this hash. An editor or git may have changed its line endings. */
export function hasHash(content: Buffer, hash: string | undefined): boolean {
  const withLineFeeds = Buffer.from(content.toString('latin1').replaceAll('\r\n', '\n'), 'latin1');
  return sha256(content) === hash || sha256(withLineFeeds) === hash;
}

/** Returns a function that tells whether a version of a file is her work: neither `manifests` nor an earlier manifest lists it. */
export function workDetector(
  folder: string,
  manifests: readonly Readonly<Record<string, string>>[],
): (path: string, content: Buffer) => boolean {
  const handedOut = [...handedOutBefore(folder), ...manifests.flatMap((files) => Object.entries(files))];
  return (path, content) => !handedOut.some(([listed, hash]) => listed === path && hasHash(content, hash));
}

/** The staged version of a file and the committed one, as far as git has them. */
export function versionsInGit(folder: string, path: string): Buffer[] {
  return [`:${path}`, `HEAD:${path}`].flatMap((name) => ifInGit(folder, 'cat-file', 'blob', name) ?? []);
}

/** The files `entries`, and all that they import. Where she lacks a file, the one in `tree` counts. */
export function neededFiles(folder: string, tree: Tree, entries: readonly string[]): ReadonlySet<string> {
  const exists = (path: string): boolean => tree.has(path) || isFile(join(folder, path));
  const needed = new Set(entries);
  // The loop also visits the files that it adds.
  for (const path of needed) {
    const content = isFile(join(folder, path)) ? readFileSync(join(folder, path)) : tree.get(path);
    if (content !== undefined) for (const target of importedFiles(path, content, exists)) needed.add(target);
  }
  return needed;
}
