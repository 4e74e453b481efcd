import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { privateFolder, readLab } from '../../src/course/catalogue.ts';
import { readCourseHere } from '../../src/course/course-here.ts';
import { checkSubmission } from '../../src/judging/check-submission.ts';
import { scratchFolder } from '../scratch-folder.ts';

const remember = vi.hoisted(() => vi.fn());
vi.mock('../../src/judging/remember/memory.ts', () => ({
  recall: () => ({ saved: [], notes: [] }),
  remember,
}));
vi.mock('../../src/judging/explain/with-hints.ts', () => ({
  searchHints: async () => ({ errors: [], hints: [] }),
  withHints: () => Promise.reject(new Error('interrupted')),
}));

it('saves the failure of a check that is stopped while it looks for hints', async () => {
  const lab = readLab(3);
  const folder = scratchFolder();
  cpSync(join(privateFolder(lab), 'solution'), folder, { recursive: true });
  const path = join(folder, 'mon-leader-detector.ts');
  writeFileSync(path, readFileSync(path, 'utf8').replace('return this.trusted;', 'return 0;'));
  const checking = checkSubmission(lab, readCourseHere(), folder, { type: 'check', only: 'highest-leads' });
  await expect(checking).rejects.toThrow('interrupted');
  const [[, result]] = remember.mock.calls;
  expect(result.checks.find(({ id }) => id === 'highest-leads').verdict).toBe('fail');
});
