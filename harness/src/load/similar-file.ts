import { posix } from 'node:path';

/** The file that differs from `wanted` only in case, separators, extension or folder. */
export function findSimilarFile(wanted: string, paths: Iterable<string>): string | undefined {
  const stem = (path: string): string =>
    posix
      .basename(path)
      .toLowerCase()
      .replace(/\..*|[-_ ]/g, '');
  return [...paths].find((path) => path !== wanted && stem(path) === stem(wanted));
}
