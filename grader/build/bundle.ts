import { isBuiltin } from 'node:module';
import { join, relative } from 'node:path';
import { type BuildOptions, build } from 'esbuild';
import { inlineCss } from './css.ts';

export const ROOT: string = join(import.meta.dirname, '..', '..');
export const DIST: string = join(ROOT, 'dist');

/** A file of dist/. `packages`: those that it imports at run time. `sources`: the files that it contains. */
export type BuiltFile = readonly [
  name: string,
  contents: string,
  packages?: readonly string[],
  sources?: readonly string[],
];

const FOR_NODE: BuildOptions = {
  platform: 'node',
  target: 'node20.19',
  sourcemap: 'linked',
  sourcesContent: false,
  // Optional packages of ws.
  define: { 'process.env.WS_NO_BUFFER_UTIL': '"1"', 'process.env.WS_NO_UTF_8_VALIDATE': '"1"' },
  external: ['esbuild', 'ts-morph', 'typescript', 'vitest', 'vitest/*', 'playwright-core', 'fsevents'],
};

export const ES_MODULE: BuildOptions = {
  ...FOR_NODE,
  format: 'esm',
  banner: {
    js: "import { createRequire as __createRequire } from 'node:module'; const require = __createRequire(import.meta.url);",
  },
};

/** For programs that are loaded with `require`, or that must start quickly. */
export const COMMON_JS: BuildOptions = {
  ...FOR_NODE,
  format: 'cjs',
  supported: { 'dynamic-import': false },
  define: {
    ...FOR_NODE.define,
    'import.meta.url': '__fileUrl',
    'import.meta.dirname': '__dirname',
    'import.meta.filename': '__filename',
  },
  banner: { js: `'use strict'; const __fileUrl = require('node:url').pathToFileURL(__filename).href;` },
};

/** Bundles the source file `entry` into dist/`name`, in memory. Returns that file, and its source map if it has one. */
export async function bundle(name: string, entry: string, options: BuildOptions): Promise<BuiltFile[]> {
  const { outputFiles, metafile } = await build({
    ...options,
    absWorkingDir: ROOT,
    entryPoints: [entry],
    outfile: join(DIST, name),
    bundle: true,
    write: false,
    metafile: true,
    plugins: [inlineCss, ...(options.plugins ?? [])],
    // See notices.ts.
    legalComments: 'none',
    logLevel: 'error',
  });
  const packages = Object.values(metafile.outputs)
    .flatMap(({ imports }) => imports)
    .filter(({ external, path }) => external && !isBuiltin(path))
    .map(({ path }) => path.split('/', path.startsWith('@') ? 2 : 1).join('/'));
  const sources = Object.keys(metafile.inputs);
  return outputFiles.map(({ path, text }) => [relative(DIST, path), text, packages, sources]);
}

export function contentsOf(files: readonly BuiltFile[], name: string): string {
  const file = files.find(([one]) => one === name);
  if (file === undefined) throw new Error(`The build has no file ${name}`);
  return file[1];
}
