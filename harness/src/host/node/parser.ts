/** Loads the TypeScript compiler in Node, at the first call. */
import { createRequire } from 'node:module';
import type { ts } from 'ts-morph';
import type { Parser } from '../contract.ts';

let loaded: typeof ts | undefined;

export const loadParser: Parser['loadParser'] = () => {
  if (loaded !== undefined) return loaded;
  // The rest of ts-morph takes as long to load, and only hints need it.
  const require = createRequire(createRequire(import.meta.url).resolve('ts-morph'));
  loaded = require('@ts-morph/common/dist/typescript.js') as typeof ts;
  return loaded;
};
