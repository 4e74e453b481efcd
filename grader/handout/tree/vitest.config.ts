import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { hasScenarios, listTests } from './grader/vitest/list-tests.ts';

const root = import.meta.dirname;
const { givenFiles } = createRequire(import.meta.url)(join(root, 'dist/for-vitest.cjs'));

/** In Windows PowerShell, `>` writes UTF-16, which Vite can't read. */
const utf16 = {
  name: 'utf-16',
  load(path: string) {
    if (!path.endsWith('.ts') || !existsSync(path)) return undefined;
    const bytes = readFileSync(path);
    if (bytes[0] !== 0xff && bytes[0] !== 0xfe) return undefined;
    return new TextDecoder(bytes[0] === 0xff ? 'utf-16le' : 'utf-16be').decode(bytes);
  },
};

/** Scenarios need the setup of the labs' checks. Other tests must not get it: it freezes the built-in objects. */
const scenarios = {
  name: 'scenarios',
  transform(code: string, path: string) {
    if (!hasScenarios(code, path)) return undefined;
    const setup = join(root, 'harness', 'vitest-setup.mjs');
    return { code: `import ${JSON.stringify(setup)}; ${code}`, map: null };
  },
};

/** For the editor: the labs' checks, and your own tests beside your code. Points come from `npm run labN -- --check` alone. */
export default defineConfig({
  test: {
    projects: [
      join(root, 'labs', 'vitest.config.ts'),
      {
        plugins: [givenFiles, utf16, scenarios, listTests],
        resolve: {
          alias: {
            'harness/student': join(root, 'harness', 'src', 'student.ts'),
            'harness/author': join(root, 'harness', 'author.mjs'),
          },
        },
        test: {
          name: 'own tests',
          root: join(root, 'skeletons'),
          include: ['**/*.test.ts'],
          testTimeout: 60_000,
        },
      },
    ],
  },
});
