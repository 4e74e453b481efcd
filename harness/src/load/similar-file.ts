import { basenameOf } from './source/paths.ts';

/** The file that differs from `wanted` only in case, separators, extension or folder. */
export function findSimilarFile(wanted: string, paths: Iterable<string>): string | undefined {
  const stem = (path: string): string =>
    basenameOf(path)
      .toLowerCase()
      .replace(/\..*|[-_ ]/g, '');
  return [...paths].find((path) => path !== wanted && stem(path) === stem(wanted));
}
