/** The lists of the files that each version gave a course. Only they say what is ours: a history or a tarball can be that of a fork. */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';
import * as z from 'zod';
import { formatJson, readJson } from '../../files/json.ts';
import { courseFiles, treeOf } from './course-files.ts';

const List = z.record(z.string(), z.string().regex(/^[0-9a-f]{16}$/));
const publicList = (version: string): string => `grader/course-template/released/${version}.json`;
/** The names of private files are secret too. */
const privateList = (version: string): string => `solutions-private/releases/files-${version}.json`;

/** The start of git's id, so that any repository that has this content can supply it. */
export function blobId(content: Buffer): string {
  return createHash('sha1').update(`blob ${content.length}\0`).update(content).digest('hex').slice(0, 16);
}

/** The lists that release the files of `checkout` as `version`, by their paths. */
export function releaseLists(checkout: string, version: string): Record<string, string> {
  const ids = [...treeOf([...courseFiles(checkout, undefined, checkout)])]
    .map(([path, content]) => [path, blobId(content)] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1));
  const list = (isPrivate: boolean): string =>
    formatJson(
      Object.fromEntries(ids.filter(([path]) => path.startsWith('solutions-private/') === isPrivate)),
    );
  return { [publicList(version)]: list(false), [privateList(version)]: list(true) };
}

/** The ids of the files of `version`, by path. Private files count only with `staff`, and an unknown version has none. */
export function releasedIds(version: string, staff: string | undefined): ReadonlyMap<string, string> {
  const lists = staff === undefined ? [publicList(version)] : [publicList(version), privateList(version)];
  return new Map(
    lists.flatMap((list) => {
      const file = [staff ?? [], toolRoot()]
        .flat()
        .map((folder) => join(folder, list))
        .find(existsSync);
      return file === undefined ? [] : Object.entries(readJson(file, List));
    }),
  );
}
