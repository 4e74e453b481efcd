/**
 * Locks that keep staff's commands from changing a folder at the same time. The kernel holds them, so a lock ends exactly when its process
 * does. The file that a killed process leaves behind locks nothing.
 */
import { closeSync, fchmodSync, fstatSync, openSync, rmSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { UsageError } from '../usage-error.ts';

const PAUSE_MS = 50;
const NOTICE_MS = 5000;
const MAX_WAIT_MS = 600_000;

const IN_USE =
  'Another process is using this folder, and may be waiting for an answer in a terminal. Let it finish or stop it, and try again.';

/** Runs `work` while no other process does. Throws `UsageError` if one does. */
export async function withLock<T>(path: string, work: () => T | Promise<T>): Promise<T> {
  const descriptor = take(path);
  if (descriptor === undefined) throw new UsageError(IN_USE);
  try {
    return await work();
  } finally {
    release(path, descriptor);
  }
}

/** Like `withLock`, for short, synchronous work: waits for its turn. */
export function withLockSync<T>(path: string, work: () => T): T {
  let descriptor = take(path);
  for (let waitedMs = 0; descriptor === undefined; waitedMs += PAUSE_MS) {
    if (waitedMs === NOTICE_MS) console.error('Waiting for another command that is changing this folder.');
    if (waitedMs === MAX_WAIT_MS) throw new UsageError(IN_USE);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, PAUSE_MS);
    descriptor = take(path);
  }
  try {
    return work();
  } finally {
    release(path, descriptor);
  }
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
