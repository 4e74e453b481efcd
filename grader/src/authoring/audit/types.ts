import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { courseRoot, packageFolder, toolRoot } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import { withScratch } from '../../files/scratch.ts';

/** The compiler's errors in a lab's checks, which are built without it. */
export function typeErrorsOf({ manifest: { folder } }: Lab): string[] {
  const [root, tool] = [courseRoot(), toolRoot()];
  const types = (name: string): string[] => [
    join(
      tool,
      existsSync(join(tool, 'grader/src/cli')) ? `harness/src/${name}.ts` : `dist/lib/types/${name}.d.ts`,
    ),
  ];
  const config = {
    extends: join(tool, 'tsconfig.json'),
    compilerOptions: {
      noEmit: true,
      typeRoots: [join(packageFolder('@types/node'), '..')],
      paths: {
        'harness/author': types('author'),
        'harness/student': types('student'),
        'fast-check': [join(packageFolder('fast-check'), 'lib/fast-check.d.ts')],
      },
    },
    include: [`labs/${folder}/lab.ts`, `labs/${folder}/checks`, `solutions-private/${folder}/hidden`].map(
      (path) => join(root, path),
    ),
    exclude: [],
  };
  return withScratch('types', (scratch) => {
    const file = join(scratch, 'tsconfig.json');
    writeFileSync(file, JSON.stringify(config));
    const compiler = join(packageFolder('typescript'), 'bin/tsc');
    const { failed, all } = execaSync(process.execPath, [compiler, '-p', file, '--pretty', 'false'], {
      cwd: root,
      reject: false,
      all: true,
    });
    return failed ? all.split('\n') : [];
  });
}
