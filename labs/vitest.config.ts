import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { defineConfig } from 'vitest/config';

const root = join(import.meta.dirname, '..');
const tool = existsSync(join(root, 'harness/src'))
  ? root
  : dirname(createRequire(import.meta.url).resolve('distributed-systems-labs/package.json'));
const harness = join(tool, 'harness/src');
const { displacedLabs, givenFiles } = createRequire(import.meta.url)(join(tool, 'dist/for-vitest.cjs'));

/**
 * The labs' checks as Vitest tests, for the editor: each check is a test of the same id, run against the skeleton
 * folder of its lab or the folder that LAB_IMPL names. Points come from `npm run labN -- --check` alone.
 */
export default defineConfig({
  plugins: [givenFiles],
  resolve: {
    alias: {
      'harness/author': join(harness, 'author.ts'),
      'harness/student': join(harness, 'student.ts'),
    },
  },
  test: {
    root,
    include: ['labs/*/checks/*.check.ts'],
    exclude: displacedLabs(root).map((folder: string) => `labs/${folder}/**`),
    setupFiles: [join(harness, 'programs/vitest-setup.ts')],
    env: { DS_LABS_COURSE: root },
    testTimeout: 60_000,
  },
});
