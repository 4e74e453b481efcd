/** The TypeScript compiler in a page. It is a download of its own, which only those wait for who need it. */
import type { ts } from 'ts-morph';
import type { Parser } from '../contract.ts';

let loaded: typeof ts | undefined;

export async function downloadParser(): Promise<void> {
  // The rest of ts-morph takes as long to load, and only hints need it.
  const compiler: { default: unknown } = await import('@ts-morph/common/dist/typescript.js' as string);
  loaded = compiler.default as typeof ts;
}

export const loadParser: Parser['loadParser'] = () => {
  if (loaded === undefined) throw new Error('Call setUpPageHost before the first check');
  return loaded;
};
