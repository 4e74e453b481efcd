import { createRequire } from 'node:module';
import { builtFile } from './installation.ts';

interface CodeCache {
  loadCompiler(): typeof import('ts-morph');
  prefill(id: string, nodeOptions: readonly string[], shouldRun: boolean): void;
}

/** `programs/code-cache.ts`. All bundles of a process share it, so the compiler is loaded once. */
export function codeCache(): CodeCache {
  return createRequire(import.meta.url)(builtFile('code-cache.cjs'));
}

/** Fills the code cache for a program that can't do so itself, because it runs in a jail with these options of Node. */
export function cacheCode(name: string, nodeOptions: readonly string[] = []): void {
  codeCache().prefill(builtFile(name), nodeOptions, false);
}

/** Like `cacheCode`, for the TypeScript compiler. */
export function cacheCompiler(nodeOptions: readonly string[]): void {
  codeCache().prefill('ts-morph', nodeOptions, true);
}
