import { readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import picomatch from 'picomatch';
import { listFiles } from '../../src/files/list.ts';

/** The contents of the files in the checkout `root` that match `globs`, by path. */
export function readFiles(root: string, globs: readonly string[]): Map<string, Buffer> {
  const isMatch = picomatch([...globs], { dot: true });
  const paths = globs.flatMap((glob) => {
    const { base, isGlob } = picomatch.scan(glob);
    const folder = isGlob ? base : posix.dirname(glob);
    return listFiles(join(root, folder)).map((path) => posix.join(folder, path));
  });
  return new Map(
    paths
      .filter((path) => isMatch(path))
      .sort()
      .map((path) => [path, readFileSync(join(root, path))]),
  );
}
