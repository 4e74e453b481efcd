/**
 * The lists of the files that our commits gave a course. Only they say what is ours: a history or a tarball can be that of a fork.
 * Many commits have the same version, so its list is a series of snapshots, each stored as its changes to the one before.
 */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import * as z from 'zod';
import { readJson } from '../../files/json.ts';
import type { Tree } from './merge-trees.ts';

/** The ids of files, by path. */
export type Snapshot = ReadonlyMap<string, string>;
/** The names of private files are secret too, so they have a list of their own. */
export type Part = 'public' | 'private';

const Id = z.string().regex(/^[0-9a-f]{16}$/);
/** `null` deletes a file. */
const Changes = z.record(z.string(), Id.nullable());
/** A staff folder of version 6 or earlier has a single snapshot. */
const List = z.union([z.array(Changes), Changes]);

export function listPath(version: string, part: Part): string {
  return part === 'public'
    ? `grader/course-template/released/${version}.json`
    : `solutions-private/releases/files-${version}.json`;
}

/** The start of git's id, so that any repository that has this content can supply it. */
export function blobId(content: Buffer): string {
  return createHash('sha1').update(`blob ${content.length}\0`).update(content).digest('hex').slice(0, 16);
}

export function snapshotOf(files: Tree, part: Part): Snapshot {
  return new Map(
    [...files]
      .filter(([path]) => path.startsWith('solutions-private/') === (part === 'private'))
      .map(([path, content]) => [path, blobId(content)]),
  );
}

/** Oldest first. */
export function readSnapshots(file: string): Snapshot[] {
  const ids = new Map<string, string>();
  return [readJson(file, List)].flat().map((changes) => {
    for (const [path, id] of Object.entries(changes)) {
      if (id === null) ids.delete(path);
      else ids.set(path, id);
    }
    return new Map(ids);
  });
}

/**
 * Our files in the commit of `version` that a course came from. The files that it `received` identify the commit, or else its `own`.
 * Private files count only with `staff`, and an unknown version has none.
 */
export function releasedIds(version: string, staff: string | undefined, received: Tree, own: Tree): Snapshot {
  const parts: Part[] = staff === undefined ? ['public'] : ['public', 'private'];
  return new Map(
    parts.flatMap((part) => {
      const file = [staff ?? [], toolRoot()]
        .flat()
        .map((folder) => join(folder, listPath(version, part)))
        .find(existsSync);
      if (file === undefined) return [];
      const known = snapshotOf(received, part);
      return [...closest(readSnapshots(file), known.size > 0 ? known : snapshotOf(own, part))];
    }),
  );
}

/** In a tie the oldest wins: a base that is too old can cause a conflict, but one that is too new would hide a fix. */
function closest(snapshots: readonly Snapshot[], files: Snapshot): Snapshot {
  const [best] = snapshots
    .map((snapshot) => {
      const shared = [...snapshot.keys()].filter((path) => files.has(path));
      const equalCount = shared.filter((path) => files.get(path) === snapshot.get(path)).length;
      return { snapshot, equalCount, unsharedCount: snapshot.size + files.size - 2 * shared.length };
    })
    .sort((a, b) => b.equalCount - a.equalCount || a.unsharedCount - b.unsharedCount);
  return best?.snapshot ?? new Map();
}
