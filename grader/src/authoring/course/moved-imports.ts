import { posix } from 'node:path';
import type { Merged, Tree } from './merge-trees.ts';

const RELATIVE_IMPORT = /(\b(?:from|import) *\(? *['"])(\.{1,2}\/[^'"\n]+)/g;

/** The merged files, with imports that follow the files that have moved. The course's own checks import ours. */
export function withMovedImports({ files, moves }: Pick<Merged, 'files' | 'moves'>): Tree {
  const origins = new Map([...moves].map(([from, to]) => [to, from]));
  const follow = (path: string, name: string): string => {
    const folder = posix.dirname(path);
    if (files.has(posix.join(folder, name))) return name;
    const before = posix.join(posix.dirname(origins.get(path) ?? path), name);
    const target = moves.get(before) ?? before;
    return files.has(target) ? posix.relative(folder, target).replace(/^(?!\.\.\/)/, './') : name;
  };
  return new Map(
    [...files].map(([path, content]) => {
      if (!path.endsWith('.ts')) return [path, content];
      // This keeps each byte, whatever the file's encoding is.
      const text = content.toString('latin1');
      const followed = text.replace(RELATIVE_IMPORT, (_, start, name) => start + follow(path, name));
      return [path, followed === text ? content : Buffer.from(followed, 'latin1')];
    }),
  );
}
