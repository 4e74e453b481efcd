import { build } from 'esbuild';
import { ROOT } from './bundle.ts';

/** Vite would compile the whole bundle if it was imported. */
const requireBundle = (folder: string): string => `import { createRequire } from 'node:module';
const harness = createRequire(import.meta.url)('${folder}/harness.cjs');
`;

/** Small files that lead into the bundle of harness/src/programs/for-students.ts, by their path in an assignment repository. */
export async function studentStarters(): Promise<Record<string, string>> {
  const names = await exportsOf('harness/src/author.ts');
  return {
    'dist/cluster.mjs': `${requireBundle('.')}await harness.cluster();\n`,
    'dist/stepper.mjs': `${requireBundle('.')}await harness.stepper();\n`,
    'dist/judge.cjs': "require('./harness.cjs').judge();\n",
    'dist/describe-checks.cjs': "module.exports = require('./harness.cjs');\n",
    // Not in dist/: if Vitest is installed outside the repository, it can take that folder for its own. Node then loads the file
    // instead of Vite, and can't import TypeScript.
    'harness/vitest-setup.mjs': `import * as vitest from 'vitest';
${requireBundle('../dist')}const { registerChecks } = await harness.editor();
await registerChecks(vitest, (url) => import(url));
`,
    'harness/author.mjs': `${requireBundle('../dist')}export const {\n  ${names.join(',\n  ')},\n} = harness.author;\n`,
  };
}

async function exportsOf(entry: string): Promise<string[]> {
  const { metafile } = await build({
    absWorkingDir: ROOT,
    entryPoints: [entry],
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    write: false,
    metafile: true,
  });
  return Object.values(metafile.outputs).flatMap((output) => output.exports);
}
