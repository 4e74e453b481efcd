/**
 * Locks that keep staff's commands from changing a folder at the same time. The kernel holds them, so a lock ends exactly when its process
 * does. The file that a killed process leaves behind locks nothing.
 */
import { chmodSync, closeSync, fchmodSync, fstatSync, openSync, rmSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { isInCourseContainer } from '../course-container.ts';
import { UsageError } from '../usage-error.ts';
import { sha256 } from './hash.ts';
import { realPath } from './real-path.ts';
import { makeFolder } from './write.ts';

const PAUSE_MS = 50;
const NOTICE_MS = 5000;
const MAX_WAIT_MS = 600_000;

/** Not in `$TMPDIR`, which can differ between processes. Not `/tmp` itself, where a user can't open or delete another's file. */
const CONTAINER_LOCKS = '/tmp/ds-labs-locks';

const IN_USE =
  'Another process is using this folder, and may be waiting for an answer in a terminal. Let it finish or stop it, and try again.';

/** Runs `work` while no other process does. Throws `UsageError` if one does. */
export async function withLock<T>(path: string, work: () => T | Promise<T>): Promise<T> {
  const file = lockFileFor(path);
  const descriptor = take(file);
  if (descriptor === undefined) throw new UsageError(IN_USE);
  try {
    return await work();
  } finally {
    release(file, descriptor);
  }
}

/** Like `withLock`, for short, synchronous work: waits for its turn. */
export function withLockSync<T>(path: string, work: () => T): T {
  const file = lockFileFor(path);
  let descriptor = take(file);
  for (let waitedMs = 0; descriptor === undefined; waitedMs += PAUSE_MS) {
    if (waitedMs === NOTICE_MS) console.error('Waiting for another command that is changing this folder.');
    if (waitedMs === MAX_WAIT_MS) throw new UsageError(IN_USE);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, PAUSE_MS);
    descriptor = take(file);
  }
  try {
    return work();
  } finally {
    release(file, descriptor);
  }
}

/** In the folders that Docker Desktop shares with its host, two processes can hold one lock. So the container uses its own disk. */
function lockFileFor(path: string): string {
  if (!isInCourseContainer()) return path;
  makeFolder(CONTAINER_LOCKS);
  if (statSync(CONTAINER_LOCKS).uid === process.getuid?.()) chmodSync(CONTAINER_LOCKS, 0o777);
  return join(CONTAINER_LOCKS, sha256(join(realPath(dirname(path)), basename(path))));
}

/** Returns the descriptor of the locked file, or undefined if another process has the lock. */
function take(path: string): number | undefined {
  const { tryLock } = loadLocking();
  for (;;) {
    // Windows can't lock a file that is open only for appending.
    const descriptor = openSync(path, 'a+');
    const { uid, ino } = fstatSync(descriptor);
    // If this process is killed, a colleague who shares the folder must be able to lock its file.
    if (uid === process.getuid?.()) fchmodSync(descriptor, 0o666);
    const isLocked = tryLock(descriptor);
    // The last holder may have deleted the file since we opened it.
    if (isLocked && statSync(path, { throwIfNoEntry: false })?.ino === ino) return descriptor;
    closeSync(descriptor);
    if (!isLocked) return undefined;
  }
}

/** The package has native code, which a command that locks nothing must not depend on. */
function loadLocking(): typeof import('fs-native-extensions') {
  try {
    return createRequire(import.meta.url)('fs-native-extensions');
  } catch (error) {
    throw new UsageError(
      [
        `Can't lock the private folder, because the package fs-native-extensions doesn't load: ${(error as Error).message.replace(/\n.*/s, '')}`,
        "It doesn't run on Alpine or another Linux with musl. There, use the course's container, or a system such as Debian.",
        "On other systems, install it again in the course's folder:  npm ci --include=optional",
      ].join('\n'),
    );
  }
}

function release(path: string, descriptor: number): void {
  try {
    rmSync(path, { force: true });
  } finally {
    closeSync(descriptor);
  }
}
