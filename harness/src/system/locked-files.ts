/** Windows can't replace or delete a file that another program has open, and virus scanners briefly open each new file. */
import { renameSync, rmSync } from 'node:fs';

const LOCKED: ReadonlySet<unknown> = new Set(['EPERM', 'EACCES', 'EBUSY', 'ENOTEMPTY']);
/** The pauses double from 1 ms, and add up to 4 s. */
const MAX_RETRIES = 12;

/** Renames `from` to `to`, which may exist. */
export function replaceFile(from: string, to: string): void {
  retryWhileLocked(() => renameSync(from, to));
}

/** Deletes a folder and its contents, if it exists. */
export function deleteFolder(path: string): void {
  retryWhileLocked(() => rmSync(path, { recursive: true, force: true }));
}

function retryWhileLocked(operation: () => void): void {
  for (let retry = 0; ; retry++) {
    try {
      operation();
      return;
    } catch (error) {
      const isLocked = process.platform === 'win32' && LOCKED.has(Reflect.get(Object(error), 'code'));
      if (!isLocked || retry === MAX_RETRIES) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2 ** retry);
    }
  }
}
