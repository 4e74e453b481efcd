import { createRequire } from 'node:module';
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { listTests } from '../grader/vitest/list-tests.ts';

const root = join(import.meta.dirname, '..');
const { givenFiles } = createRequire(import.meta.url)(join(root, 'dist/for-vitest.cjs'));

/**
 * The labs' checks as Vitest tests, for the editor: each check is a test of the same id, run against the skeleton
 * folder of its lab or the folder that LAB_IMPL names. Points come from `npm run labN -- --check` alone.
 */
export default defineConfig({
  plugins: [givenFiles, listTests],
  resolve: { alias: { 'harness/author': join(root, 'harness/author.mjs') } },
  test: {
    root,
    include: ['labs/*/checks/*.check.ts'],
    setupFiles: [join(root, 'harness/vitest-setup.mjs')],
    testTimeout: 60_000,
  },
});
