import { expect, it } from 'vitest';
import { findMerges } from '../../src/platforms/github/merges.ts';
import { bookOf, ROSTER } from '../gradebook/folders.ts';
import { daysAfter } from '../gradebook/records.ts';

const day = (days: number | string) => daysAfter('lab1', Number(days));

/** Each push is `branch commit day`. A commit's letter is its code, and `0` is the starter code. */
function outcome(pushes: string, files = {}) {
  const events = pushes.split(', ').map((push) => {
    const [branch, commit, days] = push.split(' ');
    return { commit, at: day(days), isForced: false, otherBranch: branch === 'main' ? undefined : branch };
  });
  const owner = { lab: 'lab1', owner: 'ada', members: ['ada'] };
  const lines = events
    .filter(({ otherBranch }) => !otherBranch)
    .map(({ commit, at }, sequence) => ({
      ...owner,
      repository: 'r',
      commit,
      submittedAt: at,
      timeSource: 'push' as const,
      sequence,
    }));
  const workAt = ([code]: string) => (code === '0' ? undefined : code);
  const { punctual, observed } = findMerges(bookOf({ 'roster.csv': ROSTER, ...files }), owner, {
    events,
    lines,
    workAt,
  });
  return [
    ...punctual.map(({ commit }) => `keeps ${commit}`),
    ...observed.map(({ name }) => `notes ${name}`),
  ].join();
}

it.each([
  ['the same commit', 'x a 0, main a 7', 'keeps a'],
  ['a squash', 'x a1 0, main a2 7', 'keeps a1'],
  ['a late rebase', 'x a1 0, x a2 3, main a2 7', 'keeps a1'],
  ['a branch that went back', 'x a1 -2, x b -1, x a2 0, main a2 7', 'keeps a2'],
  ['work before pushes of old code', 'main b -3, x a -2, main b2 -1, y b 0, z 0 0, main a 7', 'keeps a'],
  ['other files', 'x a 0, main b 7', ''],
  ['a branch, on time', 'x a -1, main a 0, main b 1, main a2 2', ''],
  ['a late branch', 'x a 1, main a 7', 'notes x'],
  ['an earlier version', 'x a -1, x b 0, main a 7', 'notes x'],
  ['a branch that is older than the submission', 'x a -1, main b 0, main a 7', 'notes x'],
  ['two branches of the same second', 'x a 0, y b 0, main b 6, main a 7', 'keeps b,notes x'],
  ['a branch after the course', 'x a 0, main a 200', 'notes x'],
])('judges a merge of %s', (_, pushes, expected) => {
  expect(outcome(pushes)).toBe(expected);
});

it('uses the deadline of an extension', () => {
  const files = { 'extensions.csv': 'lab,login,until,reason\n1,ada,2020-01-26T23:59,ill\n' };
  expect(outcome('x b 0, y a 2, main b 6, main a 7', files)).toBe('keeps a,notes x');
});

it('changes no time that is already stored', () => {
  const rows = `lab,owner,repository,commit,submittedAt,timeSource,sequence\n1,ada,r,a2,${day(7)},push,1\n`;
  expect(outcome('x a1 0, main a2 7', { 'submissions.csv': rows })).toBe('notes x');
});
