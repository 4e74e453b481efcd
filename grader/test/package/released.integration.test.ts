import { toolRoot } from 'harness/runtime';
import { expect, it } from 'vitest';
import { OUTDATED } from '../generate/advice.ts';
import { extendLists, outdatedLists } from './release-lists.ts';

it('lists the files that this commit gives a course', () => {
  if (expect.getState().snapshotState.snapshotUpdateState === 'all') extendLists(toolRoot());
  const advice = `${OUTDATED}. In a fork, delete this test instead`;
  expect(outdatedLists(toolRoot()), advice).toEqual([]);
});
