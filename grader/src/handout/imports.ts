import { isBuiltin } from 'node:module';
import { posix } from 'node:path';
import { ts } from 'ts-morph';
import type { Tree } from '../course/assignment-manifest.ts';

/**
 * Finds the packages that the TypeScript files `entries` import, directly or through other files, including
 * types. `entryPoints`: the files behind `harness/…`.
 */
export function importedPackages(
  tree: Tree,
  entries: Iterable<string>,
  entryPoints: ReadonlyMap<string, string>,
): Set<string> {
  const packages = new Set<string>();
  const seen = new Set<string>();
  const visit = (path: string): void => {
    if (seen.has(path)) return;
    seen.add(path);
    const text = tree.get(path)?.toString('utf8');
    if (text === undefined) return;
    for (const { fileName } of ts.preProcessFile(text).importedFiles) {
      const entryPoint = entryPoints.get(fileName);
      if (entryPoint !== undefined) visit(entryPoint);
      else if (fileName.startsWith('.')) visit(posix.join(posix.dirname(path), fileName));
      else if (!isBuiltin(fileName)) packages.add(/^(?:@[^/]+\/)?[^/]+/.exec(fileName)?.[0] ?? fileName);
    }
  };
  for (const path of entries) visit(path);
  return packages;
}
