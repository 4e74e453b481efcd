/** The folder of the code cache. V8 runs cached code unchecked, so it needs the same protection as the programs. */
import {
  accessSync,
  constants,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';

/** The folder is in `node_modules` of the project that installed the tool, or of the tool if that is a checkout. */
export function cacheFolder(tool: string): string {
  const [project] = tool.split(`${sep}node_modules${sep}`);
  return join(project || sep, 'node_modules', '.cache', 'ds-labs-code');
}

/** Creates the folder. Returns whether this user, and no other, can write it. */
export function prepareFolder(folder: string): boolean {
  try {
    mkdirSync(folder, { recursive: true, mode: 0o755 });
    accessSync(folder, constants.W_OK);
    return isProtected(folder, [process.getuid?.()]);
  } catch {
    return false;
  }
}

/** Reads a cache, unless someone other than this user or the owner of `program` could have written it. */
export function readCache(path: string, program: string): Buffer | undefined {
  try {
    const owners = [process.getuid?.(), statSync(program).uid];
    return isProtected(dirname(path), owners) && isProtected(path, owners) ? readFileSync(path) : undefined;
  } catch {
    return undefined;
  }
}

/** Writes a cache, and deletes those whose names differ only after the last dot. */
export function writeCache(path: string, data: Buffer): void {
  const folder = dirname(path);
  const scratch = `${path}.${process.pid}`;
  const prefix = basename(path).replace(/[^.]+$/, '');
  try {
    writeFileSync(scratch, data, { mode: 0o644 });
    renameSync(scratch, path);
    for (const name of readdirSync(folder))
      if (name.startsWith(prefix) && name !== basename(path)) rmSync(join(folder, name), { force: true });
  } catch {
    // The disk is full, or another process saved the same cache.
  }
}

function isProtected(path: string, owners: readonly (number | undefined)[]): boolean {
  const stat = lstatSync(path);
  if (stat.isSymbolicLink()) return false;
  // Windows has no modes. There, the folder inherits the permissions of the packages next to it.
  if (process.platform === 'win32') return true;
  // In a jail, all other users have the same id, so the owner doesn't show that a stranger replaced the folder.
  const isReplaceable = (statSync(dirname(path)).mode & 0o002) !== 0;
  return owners.includes(stat.uid) && (stat.mode & 0o022) === 0 && !isReplaceable;
}
