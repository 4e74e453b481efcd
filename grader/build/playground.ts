/** Builds the scripts of the page for solving a lab. They contain a compiler and take seconds, so only a site and a package ask for them. */
import { readFile } from 'node:fs/promises';
import { basename } from 'node:path';
import { build, type Plugin, transform } from 'esbuild';
import { type BuiltPage, PAGE_FILE, type Script } from '../src/authoring/site/built-page.ts';
import { DIST, ROOT } from './bundle.ts';
import { inlineCss } from './css.ts';
import { typeFiles } from './editor-types.ts';
import { noticesOf } from './notices.ts';
import { writeLaterFile } from './write.ts';

const ENTRIES: Readonly<Record<Script, string>> = {
  page: 'grader/src/playground/page/main.tsx',
  checkWorker: 'grader/src/playground/checking/worker.ts',
  judgeWorker: 'harness/src/programs/judge-worker.ts',
  languageWorker: 'grader/src/playground/editor/worker.ts',
};

/** Shortens the local names in packages, which are most of the download. */
const shortenPackages: Plugin = {
  name: 'shorten-packages',
  setup: ({ onLoad }) =>
    onLoad({ filter: /[\\/]node_modules[\\/].*\.[cm]?js$/ }, async ({ path }) => {
      const options = { sourcefile: path, minifyIdentifiers: true };
      return { contents: (await transform(await readFile(path), options)).code };
    }),
};

export async function buildPlayground(): Promise<void> {
  const begun = new Date();
  // One build, so that the workers share the compiler, and a browser downloads it once.
  const { outputFiles, metafile } = await build({
    absWorkingDir: ROOT,
    entryPoints: Object.entries(ENTRIES).map(([name, path]) => ({ in: path, out: name })),
    outdir: DIST,
    entryNames: '[name]-[hash]',
    chunkNames: 'shared-[hash]',
    bundle: true,
    splitting: true,
    format: 'esm',
    platform: 'browser',
    target: 'es2022',
    // Our own names stay, because verdicts name classes and functions. `keepNames` would cost a call whenever a closure is made.
    minifyWhitespace: true,
    minifySyntax: true,
    plugins: [inlineCss, shortenPackages],
    // See notices.ts.
    legalComments: 'none',
    write: false,
    metafile: true,
    logLevel: 'error',
  });
  const outputs = Object.entries(metafile.outputs);
  const outputOf = (script: Script): string =>
    basename(outputs.find(([, { entryPoint }]) => entryPoint === ENTRIES[script])?.[0] ?? '');
  const page: BuiltPage = {
    scripts: {
      page: outputOf('page'),
      checkWorker: outputOf('checkWorker'),
      judgeWorker: outputOf('judgeWorker'),
      languageWorker: outputOf('languageWorker'),
    },
    files: Object.fromEntries(outputFiles.map(({ path, text }) => [basename(path), text])),
    types: JSON.stringify(typeFiles()),
    notices: noticesOf([[PAGE_FILE, '', [], Object.keys(metafile.inputs)]]),
  };
  writeLaterFile([PAGE_FILE, JSON.stringify(page)], begun);
}
