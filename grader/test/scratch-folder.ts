import { chmodSync, mkdirSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, sep } from 'node:path';

/** Vitest runs test files in child processes. `vitest.config.ts` deletes this folder at the end. */
const home = join(tmpdir(), `lab-tests-${process.ppid}`);
const created: string[] = [];

/** Creates an empty folder, which the jail can read. */
export function scratchFolder(): string {
  mkdirSync(home, { recursive: true });
  const folder = mkdtempSync(join(home, 'test-'));
  chmodSync(folder, 0o755);
  created.push(folder);
  return folder;
}

/** Whether the path is in a folder that this process created. Other test files run in other processes at the same time. */
export function isInScratchFolder(path: string): boolean {
  return created.some((folder) => path.startsWith(folder + sep));
}
