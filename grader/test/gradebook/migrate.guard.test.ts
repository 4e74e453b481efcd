import { expect, it, onTestFinished, vi } from 'vitest';
import { changeFolder } from '../../src/term/gradebook/facts/store/change.ts';
import { sweep } from '../kill-sweep/sweep.ts';
import { readResults } from '../read-results.ts';
import { folderWith, ROSTER, resultFiles } from './folders.ts';
import { course2020 } from './records.ts';

const TERM = {
  'roster.csv': ROSTER,
  'course.json': JSON.stringify(course2020),
  ...resultFiles({ points: 70 }, { commit: 'b'.repeat(40) }, { owner: 'bob', points: 10 }),
};

function resultsOf(folder: string) {
  const errors = [];
  return [readResults(folder, ['lab3'], errors).map(({ digest, load }) => [digest, load()]), errors];
}

it('a migration that is killed at any moment loses and doubles nothing', async () => {
  const notices = vi.spyOn(console, 'error').mockImplementation(() => {});
  onTestFinished(() => notices.mockRestore());
  const root = folderWith(TERM);
  const before = resultsOf(root);
  const expectSameResults = (moment?: string) => expect(resultsOf(root), moment).toEqual(before);
  const killCount = await sweep({
    root,
    run: () => changeFolder(root, () => {}),
    afterKill: expectSameResults,
  });
  expect(killCount).toBeGreaterThanOrEqual(20);
  expectSameResults();
});
