import { chmodSync, existsSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { withScratch } from '../../src/files/scratch.ts';
import { scratchFolder } from '../scratch-folder.ts';

it('deletes the folder after the work has returned or thrown', () => {
  const [returned, existed] = withScratch('test', (folder) => [folder, existsSync(folder)] as const);
  expect([existed, existsSync(returned)]).toEqual([true, false]);

  let thrown = '';
  const fail = (folder: string) => {
    thrown = folder;
    throw new Error('failed');
  };
  expect(() => withScratch('test', fail)).toThrow('failed');
  expect(existsSync(thrown)).toBe(false);
});

it('keeps the folder until a promise has settled', async () => {
  let path = '';
  const work = withScratch('test', async (folder) => {
    path = folder;
    await Promise.resolve();
    throw new Error(`exists: ${existsSync(folder)}`);
  });
  await expect(work).rejects.toThrow('exists: true');
  expect(existsSync(path)).toBe(false);
});

it('deletes the folders of killed commands, and no others', () => {
  const temporary = scratchFolder();
  const kept = [`lab-purge-pid${process.ppid}-abcdef`, 'lab-notes'];
  for (const name of [...kept, `lab-purge-pid${2 ** 30}-abcdef`])
    mkdirSync(join(temporary, name, 'ada'), { recursive: true });
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, temporary);
  onTestFinished(() => void vi.unstubAllEnvs());
  withScratch('test', () => {});
  expect(readdirSync(temporary).sort()).toEqual(kept.sort());
});

it.skipIf(process.getuid?.() === 0)("works in a temporary folder that can't be listed", () => {
  const temporary = scratchFolder();
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, temporary);
  onTestFinished(() => void vi.unstubAllEnvs());
  chmodSync(temporary, 0o300);
  try {
    expect(withScratch('test', existsSync)).toBe(true);
  } finally {
    chmodSync(temporary, 0o700);
  }
});
