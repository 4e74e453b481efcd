import { existsSync } from 'node:fs';
import { expect, it } from 'vitest';
import { withScratch } from '../../src/files/scratch.ts';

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
