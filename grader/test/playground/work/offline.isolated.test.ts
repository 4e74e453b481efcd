import { expect, it, vi } from 'vitest';
import { openFiles } from '../../../src/playground/work/open-files.ts';

vi.mock('@zip.js/zip.js', () => Promise.reject(new TypeError('Failed to fetch')));

it("doesn't blame a zip file if the code that unpacks it can't be downloaded", async () => {
  const lab = { id: 'lab4', folder: 'lab4-paxos', starter: [], given: [], patterns: ['**/*.ts'] };
  await expect(openFiles([new File([], 'work.zip')], lab, [])).rejects.toThrow(/^The site didn't send/);
});
