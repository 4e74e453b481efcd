import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { scratchFolder } from '../scratch-folder.ts';

const PROGRAM = join(import.meta.dirname, '..', '..', 'bin', 'run.mjs');

it('--check names the shortage of file descriptors', { tags: ['prlimit'] }, async () => {
  const command = [process.execPath, PROGRAM, 'lab3', '--check', '--solution', '--only', 'fd-timer'];
  const cwd = scratchFolder();
  // The first run builds the lab, so that the second one gets as far as the bundler.
  await execa(command[0], command.slice(1), { cwd });
  const { exitCode, stderr } = await execa('prlimit', ['--nofile=24', ...command], { cwd, reject: false });
  expect({ exitCode, stderr }).toEqual({
    exitCode: 2,
    stderr: expect.stringMatching(/^[^\n]*allows no more open files[^\n]*$/),
  });
});
