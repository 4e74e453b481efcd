import { lstatSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isListable } from './staging.ts';
import { isRunning } from './write.ts';

const NAME = /^lab-[a-z]+-pid(\d+)-\w{6}$/;
/** The system's temporary folder can be large, so a process looks through it only once. */
const searched = new Set<string>();

/** Runs `work` with a new temporary folder, and deletes the folder when `work`, or the promise that it returns, has ended. */
export function withScratch<T>(name: string, work: (folder: string) => T): T {
  removeAbandonedScratch();
  const folder = mkdtempSync(join(tmpdir(), `lab-${name}-pid${process.pid}-`));
  const remove = (): void => rmSync(folder, { recursive: true, force: true });
  let result: T | undefined;
  try {
    result = work(folder);
    return result instanceof Promise ? (result.finally(remove) as T) : result;
  } finally {
    if (!(result instanceof Promise)) remove();
  }
}

/** Deletes the temporary folders of this user's commands that were killed. They can contain names, grades and students' code. */
export function removeAbandonedScratch(): void {
  if (searched.has(tmpdir())) return;
  searched.add(tmpdir());
  // Some shared machines let users write to the temporary folder, but not list it.
  for (const name of isListable(tmpdir()) ? readdirSync(tmpdir()) : []) {
    const [, pid] = NAME.exec(name) ?? [];
    if (pid === undefined || isRunning(Number(pid))) continue;
    const path = join(tmpdir(), name);
    // Windows has no user ids, and a temporary folder for each user.
    if (lstatSync(path, { throwIfNoEntry: false })?.uid === (process.getuid?.() ?? 0))
      rmSync(path, { recursive: true, force: true });
  }
}
