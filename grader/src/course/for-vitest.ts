/** `dist/for-vitest.cjs`: lets the editor's Vitest read labs as the commands do. */
import { dirname, isAbsolute, resolve } from 'node:path';
import type { Plugin } from 'vitest/config';
import { importedOriginal } from './builder/given-imports.ts';

export { displacedLabs } from './lab-folders.ts';

export const givenFiles: Plugin = {
  name: 'given-files',
  enforce: 'pre',
  resolveId(name, importer) {
    if (importer === undefined) return undefined;
    const isPath = name.startsWith('.') || isAbsolute(name);
    return isPath
      ? importedOriginal(resolve(dirname(importer), name))?.path.replaceAll('\\', '/')
      : undefined;
  },
  load: (path) => importedOriginal(path)?.text,
};
