/** esbuild as WebAssembly, in the calling worker. */
import type { Bundler } from '../contract.ts';

export interface BundlerFiles {
  /** The address of `esbuild.wasm`. */
  readonly bundlerUrl: string;
  /** The text of `dist/student.js`. */
  readonly studentModule: string;
}

type Esbuild = typeof import('esbuild-wasm/esm/browser.js');

let files: BundlerFiles | undefined;
let started: Promise<Esbuild> | undefined;

/** Downloads and starts esbuild. */
export async function setUpBundler(given: BundlerFiles): Promise<void> {
  files = given;
  await running();
}

function givenFiles(): BundlerFiles {
  if (files === undefined) throw new Error('Call setUpPageHost before the first check');
  return files;
}

function running(): Promise<Esbuild> {
  started ??= start().catch((error: unknown) => {
    started = undefined;
    throw error;
  });
  return started;
}

async function start(): Promise<Esbuild> {
  const esbuild = await import('esbuild-wasm/esm/browser.js');
  await esbuild.initialize({ wasmURL: givenFiles().bundlerUrl, worker: false });
  return esbuild;
}

export const build: Bundler['build'] = async (options) => (await running()).build(options);

/** The next build starts esbuild again. */
export const stop: Bundler['stop'] = async () => {
  const stopped = started;
  started = undefined;
  await (await stopped)?.stop();
};

export const studentModule: Bundler['studentModule'] = () => givenFiles().studentModule;

export const sourceUrl: Bundler['sourceUrl'] = (folder, path) => `${folder}/${path}`;
