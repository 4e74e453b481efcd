/** Copies of a term's data that no command reads: what a killed command left, and output that was moved aside. */
import { existsSync, lstatSync } from 'node:fs';
import { basename, join } from 'node:path';
import { MOVED_ASIDE } from '../../../files/outputs.ts';
import { isListable } from '../../../files/staging.ts';
import { isScratch } from '../../../files/write.ts';
import { childrenOf } from './archive.ts';

/** How deep in each folder we write. Below that are archives and students' files, which are deleted only as a whole. */
const DEPTHS = new Map(Object.entries({ uploads: 3, oral: 3, similarity: 2, archive: 1 }));

/** A private folder may still have a half-written or replaced copy of a folder such as `report`, in `report-XXXXXX`. */
const HALF_WRITTEN = /^(report|(similarity|uploads|archive)[\\/].+)-\w{6}$/;

/** Their paths in the private folder `folder`. */
export function strayCopies(folder: string): string[] {
  const find = (path: string, depth: number): string[] => {
    if (isStray(folder, path)) return [path];
    if (depth === 0 || !lstatSync(join(folder, path)).isDirectory() || !isListable(join(folder, path)))
      return [];
    return childrenOf(join(folder, path)).flatMap((name) => find(join(path, name), depth - 1));
  };
  return childrenOf(folder).flatMap((name) => find(name, DEPTHS.get(name) ?? 0));
}

function isStray(folder: string, path: string): boolean {
  const name = basename(path);
  const has = (inner: string): boolean => existsSync(join(folder, path, inner));
  if (isScratch(name) || (MOVED_ASIDE.test(name) && has('.gitignore'))) return true;
  return (
    HALF_WRITTEN.test(path) &&
    (has('new') || has('old')) &&
    childrenOf(join(folder, path)).every((one) => one === 'new' || one === 'old')
  );
}
