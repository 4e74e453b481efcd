import { isBuiltin } from 'node:module';
import { posix } from 'node:path';
import { ts } from 'ts-morph';
import type { Tree } from '../../course/assignment-manifest.ts';

function importsOf(path: string, content: Buffer): readonly string[] {
  if (!/\.[cm]?[jt]sx?$/.test(path)) return [];
  return ts
    .preProcessFile(content.toString('utf8'), true, true)
    .importedFiles.map(({ fileName }) => fileName);
}

/** The existing files that the file `path` imports, including types. */
export function importedFiles(path: string, content: Buffer, exists: (path: string) => boolean): string[] {
  return importsOf(path, content)
    .filter((name) => name.startsWith('.'))
    .flatMap((name) => {
      const target = posix.join(posix.dirname(path), name);
      const stem = target.replace(/\.[jt]s$/, '');
      const others = ['.ts', '.tsx', '.d.ts', '.js', '.json', '/index.ts', '/index.js'];
      return [target, ...others.map((ending) => stem + ending)].find(exists) ?? [];
    });
}

/** The packages that some files import, including types. */
export function importedPackages(tree: Tree): string[] {
  return [...tree]
    .flatMap(([path, content]) => importsOf(path, content))
    .filter((name) => !name.startsWith('.') && !isBuiltin(name))
    .map((name) => /^(?:@[^/]+\/)?[^/]+/.exec(name)?.[0] ?? name)
    .filter((name) => name !== 'harness');
}
