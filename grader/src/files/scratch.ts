import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Runs `work` with a new temporary folder, and deletes the folder when `work`, or the promise that it returns, has ended. */
export function withScratch<T>(name: string, work: (folder: string) => T): T {
  const folder = mkdtempSync(join(tmpdir(), `lab-${name}-`));
  const remove = (): void => rmSync(folder, { recursive: true, force: true });
  let result: T | undefined;
  try {
    result = work(folder);
    return result instanceof Promise ? (result.finally(remove) as T) : result;
  } finally {
    if (!(result instanceof Promise)) remove();
  }
}
