// Builds dist/lib/: the entry points of the harness as JavaScript with declarations, for projects that install the package.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';

export async function buildLibrary(root: string): Promise<void> {
  const [lib, harness] = [join(root, 'dist', 'lib'), join(root, 'harness')];
  const { exports } = JSON.parse(readFileSync(join(harness, 'package.json'), 'utf8'));
  const entryPoints = Object.values<string>(exports).map((path) => join(harness, path));
  rmSync(lib, { recursive: true, force: true });
  mkdirSync(lib);
  await build({
    entryPoints,
    outdir: lib,
    absWorkingDir: root,
    bundle: true,
    // The entry points share classes and state.
    splitting: true,
    packages: 'external',
    format: 'esm',
    platform: 'node',
    target: 'node20.19',
    logLevel: 'error',
  });
  const config = join(lib, 'tsconfig.json');
  const compilerOptions = {
    noEmit: false,
    noCheck: true,
    declaration: true,
    emitDeclarationOnly: true,
    rootDir: join(harness, 'src'),
    outDir: 'types',
  };
  writeFileSync(
    config,
    JSON.stringify({ extends: '../../tsconfig.json', compilerOptions, include: [], files: entryPoints }),
  );
  execFileSync(process.execPath, [join(root, 'node_modules/typescript/bin/tsc'), '-p', config], {
    stdio: 'inherit',
  });
  rmSync(config);
}
