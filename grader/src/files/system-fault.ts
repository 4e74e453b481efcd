import { isInCourseContainer } from '../course-container.ts';
import { plainText } from '../plain-text.ts';

/** Verbs for error messages, by system call. */
const CALLS: Readonly<Record<string, string>> = {
  open: 'open',
  read: 'read',
  fsync: 'write',
  scandir: 'list',
  stat: 'find',
  lstat: 'find',
  mkdir: 'create the folder',
  mkdtemp: 'create the folder',
  rename: 'move',
  copyfile: 'copy',
  unlink: 'delete',
  rmdir: 'delete',
  rm: 'delete',
  spawn: 'start',
  spawnSync: 'start',
};

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'it does not exist',
  ENOTDIR: 'it or its parent is not a folder',
  EISDIR: 'it is a folder',
  EEXIST: 'there is already something with this name',
  EACCES: 'permission denied',
  EPERM: 'operation not permitted',
  EROFS: 'the file system is read-only',
  ENOSPC: 'the disk is full',
  EDQUOT: 'your disk quota is used up',
  EMFILE: 'this machine allows no more open files; raise the limit with `ulimit -n`',
  ENFILE: 'this machine has too many open files',
  EFBIG: 'the file is too large',
  EIO: 'the disk reported an error',
  ELOOP: 'the links form a loop',
  ENAMETOOLONG: 'the name is too long',
};

/**
 * Describes a system error about a path that the user named, such as a missing folder. The user can fix
 * these; they are not internal errors. Returns `undefined` for any other error.
 */
export function systemFault(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const [code, call, path] = ['code', 'syscall', 'path'].map((name) => Reflect.get(error, name) as unknown);
  if (typeof code !== 'string' || typeof call !== 'string') return undefined;
  if (typeof path !== 'string' && REASONS[code] === undefined) return undefined;
  // The call that starts a program is followed by its path.
  const what = CALLS[call.replace(/ .*/s, '')] ?? call;
  const isUnshared = isInCourseContainer() && /^(\/teaching|\.\.)\/[^/]+$/.test(String(path));
  const advice = isUnshared ? ' The container sees only the course, the private folder and ../exchange.' : '';
  return `Can't ${what} ${typeof path === 'string' ? plainText(path) : 'a file'}: ${REASONS[code] ?? 'unknown system error'} (${code}).${advice}`;
}

/** The cause of a system error in plain words, with its path. Returns `undefined` for any other error. */
export function systemReason(error: unknown): string | undefined {
  const { code, path } = Object(error);
  const reason = REASONS[code];
  return reason && typeof path === 'string' ? `${reason} (${plainText(path)})` : reason;
}

/** Without free file descriptors, esbuild and execa leave the error of a new process unhandled. */
export function exitIfOutOfDescriptors(error: NodeJS.ErrnoException): void {
  if (error?.code !== 'EMFILE' && error?.code !== 'ENFILE') return;
  console.error(systemFault(error));
  process.exit(2);
}
