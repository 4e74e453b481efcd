/** Runs a student's tests that don't use the simulator. */

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { toolRoot } from 'harness/runtime';
import { canRedraw } from '../../terminal-text.ts';
import { UsageError } from '../../usage-error.ts';

/** Returns whether all tests in `folder` passed, apart from the files in `except`. */
export async function runVitest(folder: string, except: readonly string[]): Promise<boolean> {
  const root = toolRoot();
  const vitest = dirname(createRequire(join(root, 'package.json')).resolve('vitest/package.json'));
  requireVite(vitest);
  const config = join(root, 'grader', 'vitest', 'own-tests.config.mjs');
  const args = vitestArguments(join(vitest, 'vitest.mjs'), config, resolve(folder), except);
  // Vitest redraws on any terminal, so one that can't gets its output through a pipe.
  const output = process.stdout.isTTY && !canRedraw(process.stdout) ? 'pipe' : 'inherit';
  const child = spawn(process.execPath, args, { stdio: ['inherit', output, 'inherit'] });
  child.stdout?.pipe(process.stdout);
  const [code] = await once(child, 'close');
  return code === 0;
}

export function vitestArguments(
  program: string,
  config: string,
  folder: string,
  except: readonly string[],
): string[] {
  const excluded = except.map((path) => `--exclude=${path.replace(/[()[\]{}*?!]/g, '\\$&')}`);
  return [program, 'run', '--config', config, '--configLoader=native', '--root', folder, ...excluded].map(
    withCapitalDrive,
  );
}

/** cmd keeps the `c:` of `cd c:\labs`, but Vite writes `C:`. With two spellings, Node would load Vitest twice, and every test would fail. */
function withCapitalDrive(path: string): string {
  return path.replace(/^[a-z]:/, (drive) => drive.toUpperCase());
}

/** npm installs Vite's native code only for the Node and the system of that moment. Vite's own error advises deleting the lock file. */
function requireVite(vitest: string): void {
  const { status } = spawnSync(process.execPath, ['--input-type=module', '--eval', "import 'vite'"], {
    cwd: vitest,
    stdio: 'ignore',
  });
  if (status !== 0)
    throw new UsageError(
      "Vitest can't start. Its packages may have been installed with an older Node.js, or on another system.\nTo install them again, run:  npm ci",
    );
}
