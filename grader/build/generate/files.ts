/** Finds and hashes the files of a step. Paths are relative to the checkout `root`. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import type { DescribeChecks } from 'harness/runtime';
import picomatch from 'picomatch';
import { sha256 } from '../../src/files/hash.ts';

const HANDOUT = /^labs\/lab[^/]+\/README\.md$/;

/** The files that match `globs` but not `ignore`, committed or not, unless git ignores them. */
export function findFiles(root: string, globs: readonly string[], ignore: readonly string[] = []): string[] {
  const args = ['ls-files', '-z', '--cached', '--others', '--exclude-standard'];
  const isMatch = picomatch([...globs], { dot: true, ignore: [...ignore] });
  return execFileSync('git', args, { cwd: root, encoding: 'utf8' })
    .split('\0')
    .filter((path) => isMatch(path) && existsSync(join(root, path)));
}

/** These modules and all that they import, except packages. */
export function withImports(root: string, modules: readonly string[]): string[] {
  const { metafile } = buildSync({
    absWorkingDir: root,
    entryPoints: [...modules],
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    metafile: true,
    write: false,
    outdir: 'unused',
    logLevel: 'silent',
  });
  return Object.keys(metafile.inputs);
}

/** Hashes by path, sorted. Of a handout, only the requirements count: a built lab has no other part of it. */
export function hashFiles(root: string, paths: readonly string[]): Map<string, string> {
  const contentOf = (path: string): Buffer | string => {
    const content = readFileSync(join(root, path));
    if (!HANDOUT.test(path)) return content;
    const harness: DescribeChecks = createRequire(import.meta.url)(join(root, 'dist/describe-checks.cjs'));
    return JSON.stringify(harness.requirementsIn(content.toString('utf8')));
  };
  return new Map(paths.toSorted().map((path) => [path, sha256(contentOf(path))]));
}
