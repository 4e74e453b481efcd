import { accessSync, constants, existsSync, lstatSync, readdirSync, realpathSync, type Stats } from 'node:fs';
import { dirname, join } from 'node:path';
import { UsageError } from '../usage-error.ts';
import { kindOf } from './kind.ts';
import { NOBODY } from './recipe.ts';
import { isRoot } from './run.ts';

/** The parts of a repository that git reads when it copies commits. */
const PARTS = ['HEAD', 'config', 'packed-refs', 'refs', 'objects'];
/** Permissions usually differ between folders, not within one, so a part of a large folder is enough. */
const MAX_ENTRIES = 2000;
/** In `node_modules`. Only its owner can read Node's code cache, and the jail doesn't need it. */
const CACHE = '.cache';

/** The first part of a repository or bundle that the jail can't read. */
export function unreadablePartOf(repository: string): string | undefined {
  const top = realpathSync(repository);
  const folder = existsSync(join(top, '.git')) ? join(top, '.git') : top;
  if (!isReadable(top)) return top;
  if (!isReadable(folder)) return folder;
  return PARTS.map((name) => join(folder, name))
    .filter((path) => existsSync(path))
    .flatMap((path) => findUnreadable(path) ?? [])[0];
}

/** The first file or folder in `path` that the jail can't read. Folders above don't matter, because the jail mounts `path`. */
export function findUnreadable(path: string): string | undefined {
  const found = [path];
  // The list grows while it is searched.
  for (const one of found) {
    const stat = lstatSync(one, { throwIfNoEntry: false });
    // Another command may have just renamed a temporary file.
    if (stat === undefined) continue;
    if (!isReadable(one, stat)) return one;
    if (found.length < MAX_ENTRIES && stat.isDirectory())
      for (const name of readdirSync(one)) if (name !== CACHE) found.push(join(one, name));
  }
  return undefined;
}

function isReadable(path: string, stat = lstatSync(path)): boolean {
  if (stat.isSymbolicLink()) return true;
  if (isRoot()) return isReadableForNobody(stat);
  try {
    accessSync(path, stat.isDirectory() ? constants.R_OK | constants.X_OK : constants.R_OK);
    return true;
  } catch (error) {
    return Reflect.get(Object(error), 'code') !== 'EACCES';
  }
}

/** If root starts a jail, its programs run as `NOBODY`, without the right to read all files. */
function isReadableForNobody(stat: Stats): boolean {
  const needed = stat.isDirectory() ? 0o5 : 0o4;
  const shift = stat.uid === NOBODY ? 6 : stat.gid === NOBODY ? 3 : 0;
  return ((stat.mode >> shift) & needed) === needed;
}

/** How to give the jail access to a file or folder. */
export function permissionAdvice(path: string): string {
  const user = isRoot() ? 'Programs in the jail run as the user "nobody", not as root. ' : '';
  return `${user}Make it readable:  chmod -R a+rX ${path}`;
}

/**
 * Throws `UsageError` if the jail can't read most of these submissions, because that is no problem of a single one. A single
 * submission is reported when it is read.
 */
export function checkPermissions(submissions: readonly string[]): void {
  const repositories = [...new Set(submissions)].filter((path) => existsSync(path) && kindOf(path) === 'git');
  const unreadable = repositories.flatMap((path) => {
    const part = unreadablePartOf(path);
    return part === undefined ? [] : [{ path, part }];
  });
  const [first] = unreadable;
  if (first === undefined || 2 * unreadable.length <= repositories.length) return;
  const folder = unreadable.map(({ path }) => path).reduce(commonFolder);
  throw new UsageError(
    `Nothing was graded: the jail can't read ${unreadable.length} of ${repositories.length} repositories, such as ${first.part}.\n${permissionAdvice(folder)}`,
  );
}

function commonFolder(a: string, b: string): string {
  return `${b}/`.startsWith(`${a}/`) ? a : commonFolder(dirname(a), b);
}
