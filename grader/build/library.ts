import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { build } from 'esbuild';
import { type BuiltFile, DIST, ROOT } from './bundle.ts';
import { declarationsOf } from './declarations.ts';

/** dist/lib/: the entry points of the harness as JavaScript with declarations, for projects that install the package. */
export async function buildLibrary(): Promise<BuiltFile[]> {
  const { exports } = JSON.parse(readFileSync(join(ROOT, 'harness', 'package.json'), 'utf8'));
  const entries = Object.values<string>(exports).map((path) => join('harness', path));
  const { outputFiles } = await build({
    entryPoints: entries.map((path) => {
      const out = basename(path, '.ts');
      // Labs of earlier releases import it too.
      return { in: join(ROOT, out === 'author' ? 'harness/src/programs/author.ts' : path), out };
    }),
    outdir: join(DIST, 'lib'),
    absWorkingDir: ROOT,
    write: false,
    bundle: true,
    // The entry points share classes and state.
    splitting: true,
    packages: 'external',
    format: 'esm',
    platform: 'node',
    target: 'node20.19',
    logLevel: 'error',
  });
  return [
    ...outputFiles.map(({ path, text }): BuiltFile => [`lib/${basename(path)}`, text]),
    ...Object.entries(declarationsOf(...entries)).map(
      ([path, text]): BuiltFile => [path.replace('harness/src', 'lib/types'), text],
    ),
  ];
}
