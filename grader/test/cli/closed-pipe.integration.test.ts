import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { scratchFolder } from '../scratch-folder.ts';

it('finishes a command whose reader has gone', async () => {
  const program = join(import.meta.dirname, '..', '..', 'bin', 'run.mjs');
  const args = ['lab4', '--check', '--solution', '--only', 'ac-promise', '--json'];
  const child = spawn(process.execPath, [program, ...args], { cwd: scratchFolder() });
  child.stdout.destroy();
  const [stderr, [code]] = await Promise.all([text(child.stderr), once(child, 'exit')]);
  expect([code, stderr]).toEqual([0, '']);
});
