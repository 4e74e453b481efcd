/** Changes of the private folder with real processes: a kill, and readers beside a change. */
// @module-tag unix
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it, onTestFinished } from 'vitest';
import { serveReport } from '../../src/term/report/serve.ts';
import { folderWith } from '../gradebook/folders.ts';
import { ADJUST, PROGRAM, smallTerm } from '../gradebook/simultaneous.ts';
import { runCommand } from '../run-command.ts';

/** Adjusts in a process that runs `code` as soon as it has replaced `adjustments.csv`. */
function adjustWith(folder: string, code: string) {
  const preload = `const fs = require('node:fs'); const rename = fs.renameSync;
    fs.renameSync = (from, to) => { rename(from, to); if (to.endsWith('/adjustments.csv')) { ${code} } };
    require('node:module').syncBuiltinESMExports();`;
  const args = ['-r', join(folderWith({ 'fault.cjs': preload }), 'fault.cjs'), PROGRAM, ...ADJUST];
  return execa(process.execPath, [...args, '--by', 'ta', '--private', folder], { reject: false });
}

async function kill(folder: string) {
  const { signal } = await adjustWith(folder, "process.kill(process.pid, 'SIGKILL');");
  expect([signal, existsSync(join(folder, 'adjustments.csv'))]).toEqual(['SIGKILL', true]);
}

it('git ignores what a kill leaves, and a command that only reads undoes the change', async () => {
  const folder = smallTerm();
  await kill(folder);
  await execa('git', ['init'], { cwd: folder });
  const { stdout } = await execa('git', ['status', '--porcelain', '--ignored'], { cwd: folder });
  expect(stdout).toContain('!! .journal/');
  expect(await runCommand(folder, 'student', 'ada', '--private', folder)).toMatchObject({
    exitCode: 0,
    stderr: expect.stringContaining('was undone'),
  });
  expect(['adjustments.csv', '.journal'].filter((name) => existsSync(join(folder, name)))).toEqual([]);
});

it("the report's server undoes a change that was killed after it started", async () => {
  const folder = smallTerm();
  const { address, close } = await serveReport({ folder, by: 'ta' });
  onTestFinished(close);
  await kill(folder);
  const page = await fetch(`${address}report/students/ada.html`);
  expect(page.status).toBe(200);
  expect(await page.text()).not.toContain('80.25');
  expect(existsSync(join(folder, 'adjustments.csv'))).toBe(false);
});

it('a reader waits for a change that is still running', async () => {
  const folder = smallTerm();
  const writer = adjustWith(folder, "fs.writeSync(1, 'paused'); process.kill(process.pid, 'SIGSTOP');");
  onTestFinished(() => void writer.kill('SIGKILL'));
  await once(writer.stdout, 'data');
  const reader = execa(process.execPath, [PROGRAM, 'student', 'ada', '--private', folder]);
  expect(String(await once(reader.stderr, 'data'))).toContain('Waiting for another command');
  writer.kill('SIGCONT');
  expect((await writer).exitCode).toBe(0);
  expect((await reader).stdout).toContain('0.25');
  expect(readFileSync(join(folder, 'adjustments.csv'), 'utf8')).toContain('0.25');
});
