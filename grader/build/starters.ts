import type { BuiltFile } from './bundle.ts';

const START_JUDGE = `const { load, saveCodeCache } = require('./code-cache.cjs');
load(require.resolve('./judge-program.cjs')).run(saveCodeCache);
`;

const startInJail = (name: string): string => `import { createRequire } from 'node:module';
const require = createRequire(import.meta.url);
const { load } = require('./code-cache.cjs');
load(require.resolve('./${name}-program.cjs'));
`;

/** Small files that start a program with the code cache. */
export const STARTERS: readonly BuiltFile[] = [
  ['judge.cjs', START_JUDGE],
  ['judging.mjs', startInJail('judging')],
  ['reader.mjs', startInJail('reader')],
];
