import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { toolRoot } from 'harness/runtime';

/** `ds-labs setup`. It is a script of its own, because the tests run it before anything is built. */
export function setupCommand(): number {
  const script = join(toolRoot(), 'grader', 'bin', 'setup.mjs');
  return spawnSync(process.execPath, [script], { stdio: 'inherit' }).status ?? 2;
}
