// Starts the build of dist/, which is described in grader/build/dist.ts. `npm ci` runs it, and so does each command if a source is newer.
import './node-version.mjs';
import { readdirSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { compileFunction } from 'node:vm';

export const root = join(import.meta.dirname, '..', '..');
export const dist = join(root, 'dist');

const SOURCES = [
  '.editorconfig',
  '.npmrc',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'harness/package.json',
  'harness/src',
  'grader/bench',
  'grader/bin',
  'grader/build',
  'grader/demo-term',
  'grader/handout/tree/.gitignore',
  'grader/package.json',
  'grader/src',
];

/** Whether a source is newer than dist/, or than a file there. Deleting a file makes its folder newer. */
export function isStale(name = 'stamp.json') {
  const built = statSync(join(dist, name), { throwIfNoEntry: false })?.mtimeMs;
  const isNewer = (path) => {
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats === undefined) return false;
    if (stats.mtimeMs > built) return true;
    return stats.isDirectory() && readdirSync(path).some((name) => isNewer(join(path, name)));
  };
  return built === undefined || SOURCES.some((path) => isNewer(join(root, path)));
}

export async function buildAll() {
  await loadBuildFile('dist.ts').buildDist();
}

/** The scripts of a site's pages are not part of `buildAll`. */
export async function renewPlayground() {
  if (isStale('playground.json')) await loadBuildFile('playground.ts').buildPlayground();
}

/** The exports of a file in grader/build/. Node 20 can't import TypeScript. */
export function loadBuildFile(name) {
  const folder = join(root, 'grader', 'build');
  const require = createRequire(import.meta.url);
  const { outputFiles } = require('esbuild').buildSync({
    entryPoints: [join(folder, name)],
    bundle: true,
    write: false,
    format: 'cjs',
    platform: 'node',
    packages: 'external',
    alias: { harness: join(root, 'harness', 'src') },
    define: {
      'import.meta.dirname': JSON.stringify(folder),
      'import.meta.url': JSON.stringify(import.meta.url),
    },
  });
  const module = { exports: {} };
  compileFunction(outputFiles[0].text, ['require', 'module'], { filename: name })(require, module);
  return module.exports;
}

// Not awaited, because `require` can't load modules that wait.
if (process.argv[1] === import.meta.filename)
  void (process.argv[2] === 'playground' ? renewPlayground() : buildAll());
