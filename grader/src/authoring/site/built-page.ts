/** The built parts of the page for solving a lab, which are the same for all sites. `grader/build/playground.ts` makes them. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { builtFile, toolRoot } from 'harness/runtime';
import { UsageError } from '../../usage-error.ts';

/** The name of `BuiltPage` in `dist/`. */
export const PAGE_FILE = 'playground.json';

export type Script = 'page' | 'checkWorker' | 'judgeWorker' | 'languageWorker';

export interface BuiltPage {
  /** The names of the entry points in `files`. */
  readonly scripts: Readonly<Record<Script, string>>;
  /** ES modules that import each other. Each name has a hash of the content. */
  readonly files: Readonly<Record<string, string>>;
  /** `TypeFiles` as JSON. */
  readonly types: string;
  /** The licenses of the packages in `files`. */
  readonly notices: string;
}

/** A checkout builds it first if a source has changed. A package comes with it. */
export function readBuiltPage(): BuiltPage {
  const builder = join(toolRoot(), 'grader', 'bin', 'build.mjs');
  if (existsSync(builder)) {
    const { status, stderr } = spawnSync(process.execPath, [builder, 'playground'], { encoding: 'utf8' });
    if (status !== 0) throw new UsageError(`The page could not be built from its sources.\n${stderr}`);
  }
  return JSON.parse(readFileSync(builtFile(PAGE_FILE), 'utf8'));
}

/** esbuild as WebAssembly. It is too large for our own package. */
export function readBundler(): Buffer {
  return readFileSync(createRequire(import.meta.url).resolve('esbuild-wasm/esbuild.wasm'));
}
