import { toolRoot } from 'harness/runtime';
import { expect, it } from 'vitest';
import { extendLists, outdatedLists } from './release-lists.ts';

it('lists the files that this commit gives a course', () => {
  if (expect.getState().snapshotState.snapshotUpdateState === 'all') extendLists(toolRoot());
  const advice = 'Run `npx vitest run package/released -u`. In a fork, delete this test instead';
  expect(outdatedLists(toolRoot()), advice).toEqual([]);
});
