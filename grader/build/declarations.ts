import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { listFiles } from '../src/files/list.ts';
import { withScratch } from '../src/files/scratch.ts';
import { ROOT } from './bundle.ts';
import { withFieldComments } from './field-comments.ts';

/** The `.d.ts` files for some source files and their imports, by their path in the repository. */
export function declarationsOf(...entries: readonly string[]): Record<string, string> {
  return withScratch('declarations', (scratch) => {
    const [config, outDir] = [join(scratch, 'tsconfig.json'), join(scratch, 'types')];
    const compilerOptions = {
      noEmit: false,
      noCheck: true,
      declaration: true,
      emitDeclarationOnly: true,
      newLine: 'lf',
      typeRoots: [join(ROOT, 'node_modules/@types')],
      rootDir: ROOT,
      outDir,
    };
    const files = entries.map((path) => join(ROOT, path));
    writeFileSync(
      config,
      JSON.stringify({ extends: join(ROOT, 'tsconfig.json'), compilerOptions, include: [], files }),
    );
    execFileSync(process.execPath, [join(ROOT, 'node_modules/typescript/bin/tsc'), '-p', config], {
      stdio: ['ignore', 2, 2],
    });
    return Object.fromEntries(
      listFiles(outDir).map((path) => [
        path,
        withFieldComments(
          readFileSync(join(outDir, path), 'utf8'),
          join(ROOT, path.replace(/\.d\.ts$/, '.ts')),
        ),
      ]),
    );
  });
}
