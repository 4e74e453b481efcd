import { basename, join } from 'node:path';
import { build } from 'esbuild';
import { type BuiltFile, DIST, ROOT } from './bundle.ts';
import { declarationsOf } from './declarations.ts';

const ENTRIES = ['harness/src/student.ts', 'harness/src/author.ts'];

/** dist/lib/: what students and lab authors import, as JavaScript with declarations, for projects that install the package. */
export async function buildLibrary(): Promise<BuiltFile[]> {
  const { outputFiles } = await build({
    entryPoints: ENTRIES,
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
    ...Object.entries(declarationsOf(...ENTRIES)).map(
      ([path, text]): BuiltFile => [path.replace('harness/src', 'lib/types'), text],
    ),
  ];
}
