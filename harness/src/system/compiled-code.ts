import { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { createRequire, wrap } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { cachedDataVersionTag } from 'node:v8';
import { Script } from 'node:vm';
import { crc32 } from 'node:zlib';

/** An entry has only the functions that had run when it was saved. Saving it again now and then adds those of other commands. */
const REFRESH_MS = 10 * 60_000;
const CHECKSUM_BYTES = 4;

/**
 * `module.enableCompileCache` for Node 20: `require` keeps V8's bytecode in `folder`. The chosen files must be CommonJS without
 * `import()`. A cache that can't be read or written only costs time.
 */
export function cacheCompiledCode(folder: string, isChosen: (file: string) => boolean): void {
  requireWith((file) => (isChosen(file) ? compile(file, folder) : undefined));
}

/** Saves the bytecode of the chosen files in `folder` when this process exits, for `usePrecompiled`. */
export function precompile(folder: string, isChosen: (file: string) => boolean): void {
  requireWith((file) => {
    if (!isChosen(file)) return undefined;
    const { source, filename, path, sourceSum } = precompiledFor(file, folder);
    const script = new Script(wrap(source.toString()), { filename });
    process.once('exit', () => writeEntry(path, sourceSum, script, 0o644));
    return script;
  });
}

/** Makes `require` use the bytecode that `precompile` saved for the same source, Node and options. It never writes. */
export function usePrecompiled(folder: string): void {
  requireWith((file) => {
    if (!existsSync(precompiledPath(file, folder))) return undefined;
    const { source, filename, path, sourceSum } = precompiledFor(file, folder);
    const entry = readEntry(path, sourceSum);
    return entry && new Script(wrap(source.toString()), { filename, cachedData: entry.code });
  });
}

function precompiledPath(file: string, folder: string): string {
  return join(folder, `${basename(file)}.bytecode`);
}

/** Bytecode contains the name of its script. That name has no folder, because a jail has the file in another one. */
function precompiledFor(
  file: string,
  folder: string,
): { source: Buffer; filename: string; path: string; sourceSum: number } {
  const source = readFileSync(file);
  const sourceSum = crc32(source, crc32(JSON.stringify([process.versions, cachedDataVersionTag()])));
  return { source, filename: basename(file), path: precompiledPath(file, folder), sourceSum };
}

/** Node loads a file as usual if `scriptOf` has no script for it. */
function requireWith(scriptOf: (file: string) => Script | undefined): void {
  const { extensions } = createRequire(import.meta.url);
  const loadUncached = extensions['.js'];
  extensions['.js'] = (module, file) => {
    const script = scriptOf(file);
    if (script === undefined) return loadUncached(module, file);
    const run = script.runInThisContext();
    run.call(module.exports, module.exports, createRequire(file), module, file, dirname(file));
  };
}

function compile(file: string, folder: string): Script {
  const source = readFileSync(file);
  // It stands for V8's version and flags.
  const tag = cachedDataVersionTag();
  const path = join(folder, `${basename(file)}.${tag}`);
  // V8 compares only the length of the source, and crashes on damaged bytecode.
  const sourceSum = crc32(source, crc32(file));
  const entry = readEntry(path, sourceSum);
  const script = new Script(wrap(source.toString()), { filename: file, cachedData: entry?.code });
  if (entry === undefined || entry.isOld || script.cachedDataRejected === true) {
    process.once('exit', () => {
      if (cachedDataVersionTag() === tag) writeEntry(path, sourceSum, script, 0o600);
    });
  }
  return script;
}

function readEntry(path: string, sourceSum: number): { code: Buffer; isOld: boolean } | undefined {
  try {
    const bytes = readFileSync(path);
    const code = bytes.subarray(0, -CHECKSUM_BYTES);
    if (bytes.readUInt32LE(code.length) !== crc32(code, sourceSum)) return undefined;
    return { code, isOld: Date.now() - statSync(path).mtimeMs > REFRESH_MS };
  } catch {
    return undefined;
  }
}

function writeEntry(path: string, sourceSum: number, script: Script, mode: number): void {
  try {
    mkdirSync(dirname(path), { recursive: true });
    const code = script.createCachedData();
    const checksum = Buffer.alloc(CHECKSUM_BYTES);
    checksum.writeUInt32LE(crc32(code, sourceSum));
    const scratch = `${path}.${process.pid}`;
    writeFileSync(scratch, Buffer.concat([code, checksum]), { mode });
    renameSync(scratch, path);
  } catch {
    // The installation may be read-only.
  }
}
