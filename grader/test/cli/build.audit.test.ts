import { cpSync, existsSync, statSync, symlinkSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { scratchFolder } from '../scratch-folder.ts';
import { replaceIn } from './submissions.ts';

const root = join(import.meta.dirname, '..', '..', '..');
const copy = scratchFolder();

async function describeLab3(): Promise<string> {
  const { stdout } = await execa(process.execPath, [join(copy, 'grader/bin/run.mjs'), 'lab3'], { cwd: copy });
  return stdout;
}

it('builds dist/ again only after a source has changed', async () => {
  for (const name of [
    'grader',
    'tsconfig.json',
    'LICENSE',
    '.npmrc',
    '.editorconfig',
    'harness',
    'labs',
    'dist',
    'package.json',
    'package-lock.json',
  ]) {
    cpSync(join(root, name), join(copy, name), { recursive: true });
  }
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'));
  const stamp = join(copy, 'dist', 'stamp.json');
  const setStampTime = (ms: number) => utimesSync(stamp, new Date(ms), new Date(ms));

  // Copies are as old as this test: the stamp has to be newer.
  const future = Date.now() + 3_600_000;
  setStampTime(future);
  const before = statSync(stamp).mtimeMs;
  await describeLab3();
  expect(statSync(stamp).mtimeMs).toBe(before);

  replaceIn(copy, 'labs/lab3-failure-detector/lab.ts', "title: 'Failure Detector", "title: 'New title");
  expect(await describeLab3()).toMatch(/^Lab 3: New title/);
  expect(statSync(stamp).mtimeMs).toBe(before);

  setStampTime(0);
  const leftover = join(copy, 'dist', 'leftover.bytecode');
  writeFileSync(leftover, '');
  replaceIn(copy, 'grader/src/cli/student/describe.ts', "'Parts'", "'New heading'");
  expect(await describeLab3()).toContain('New heading');
  expect(existsSync(leftover)).toBe(false);
});
