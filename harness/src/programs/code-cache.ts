/**
 * Loads programs with V8's code cache. Compiling them would take longer than most checks. The build turns this file into
 * `dist/code-cache.cjs`.
 */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { basename, dirname, join } from 'node:path';
import vm from 'node:vm';
import { cacheFolder, prepareFolder, readCache, writeCache } from './cache-folder.ts';

const FOLDER = cacheFolder(dirname(import.meta.dirname));
/** The only package that is large enough to need the cache. */
const COMPILER = 'ts-morph';
/** Node loads the smaller files of the compiler. */
const MIN_CACHED_BYTES = 500_000;
/** The use of a file that was only loaded. Its cache serves until there is a better one. */
const PREFILLED = 'prefilled';
const PREFILL_GUARD_MS = 60_000;

const modules = new Map<string, { exports: unknown }>();
const unsaved = new Map<string, vm.Script>();
const ownRequire = createRequire(import.meta.url);
process.once('exit', saveCodeCache);

/**
 * Loads a CommonJS file of `dist/` and returns its exports. The cache has only the functions that its first user called, so uses that
 * differ much have different names.
 */
export function load(file: string, use = 'all'): unknown {
  return evaluate(file, use, (id, require) => (id === COMPILER ? loadCompiler() : require(id)));
}

/** Returns the exports of ts-morph, in a third of the time that `require` takes. */
export function loadCompiler(use = 'all'): unknown {
  const loadImport: LoadImport = (id, require) => {
    const file = require.resolve(id);
    return isBuiltin(id) || statSync(file).size < MIN_CACHED_BYTES
      ? require(id)
      : evaluate(file, use, loadImport);
  };
  return loadImport(COMPILER, ownRequire);
}

type LoadImport = (id: string, require: NodeJS.Require) => unknown;

function evaluate(file: string, use: string, loadImport: LoadImport): unknown {
  const known = modules.get(file);
  if (known !== undefined) return known.exports;
  const nodeRequire = createRequire(file);
  const script = compile(file, use);
  if (script === undefined) return nodeRequire(file);
  const require = Object.assign((id: string) => loadImport(id, nodeRequire), nodeRequire);
  const module = { exports: {} };
  modules.set(file, module);
  script.runInThisContext().call(module.exports, module.exports, require, module, file, dirname(file));
  return module.exports;
}

/** Returns `undefined` if the file is no script. Node can then load it as an ES module, or report the error. */
function compile(file: string, use: string): vm.Script | undefined {
  const bytes = readFileSync(file);
  const pathFor = cachePaths(file, bytes, process.execArgv);
  const own = readCache(pathFor(use), file);
  const cachedData = own ?? readCache(pathFor(PREFILLED), file);
  try {
    const script = new vm.Script(
      `(function (exports, require, module, __filename, __dirname) {${bytes}\n})`,
      {
        filename: file,
        ...(cachedData === undefined ? {} : { cachedData }),
      },
    );
    if (own === undefined || script.cachedDataRejected === true) unsaved.set(pathFor(use), script);
    return script;
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}

/**
 * Caches `ts-morph` or a file of `dist/` for a process that can't write, such as one in a jail. V8 accepts only code that was cached with
 * the same options, so another process does this. It runs the top level of the file only if `shouldRun`.
 */
export function prefill(id: string, nodeOptions: readonly string[], shouldRun: boolean): void {
  const file = ownRequire.resolve(id);
  if (existsSync(cachePaths(file, readFileSync(file), nodeOptions)(PREFILLED)) || !prepareFolder(FOLDER))
    return;
  const args = [import.meta.filename, id, shouldRun ? 'run' : 'compile'];
  spawnSync(process.execPath, [...nodeOptions, ...args], {
    stdio: 'ignore',
    env: { SystemRoot: process.env.SystemRoot },
    timeout: PREFILL_GUARD_MS,
  });
}

/** Saves the code that was compiled so far, for the next start. Where that isn't possible, programs only start later. */
export function saveCodeCache(): void {
  if (unsaved.size > 0 && prepareFolder(FOLDER))
    for (const [path, script] of unsaved) writeCache(path, script.createCachedData());
  unsaved.clear();
}

/** The name ends with a hash of the text, because V8 itself only compares its length. */
function cachePaths(file: string, bytes: Buffer, nodeOptions: readonly string[]): (use: string) => string {
  const hash = (data: string | Buffer): string => createHash('sha1').update(data).digest('hex');
  const options = nodeOptions.filter((option) => /^--(?!inspect)/.test(option));
  const suffix = `${hash([process.version, process.arch, ...options].join(' ')).slice(0, 8)}.${hash(bytes)}`;
  return (use) => join(FOLDER, `${basename(file)}.${use}.${suffix}`);
}

// The process that `prefill` starts.
if (process.argv[1] === import.meta.filename) {
  const [id = '', action] = process.argv.slice(2);
  if (id === COMPILER) loadCompiler(PREFILLED);
  else (action === 'run' ? load : compile)(id, PREFILLED);
}
