import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { perform } from '../../src/term/gradebook/decisions/remedies/actions.ts';
import { writeInto } from '../gradebook/folders.ts';
import { B, findingsIn, NOW, ON_TIME, result, rows, seen, termIn, termWith } from './cases.ts';

beforeEach(() => vi.setSystemTime(NOW));
afterEach(() => vi.useRealTimers());

it.each([
  [[100, 10], 100],
  [[10], 40],
])('a branch that staff entered is compared with the other work of its day (%j)', (points, best) => {
  const folder = termWith({
    ...rows(`3,ada,clones/ada,${B},${ON_TIME},push,1`),
    ...result({ commit: B, points: 40 }),
  });
  const clone = join(folder, 'clones/ada');
  const git = (...args: string[]): string =>
    execFileSync('git', ['-c', 'user.name=ada', '-c', 'user.email=ada@example.org', ...args], {
      encoding: 'utf8',
    }).trim();
  git('init', '-q', clone);
  for (const [index, own] of points.entries()) {
    git('-C', clone, 'commit', '-q', '--allow-empty', '-m', 'Work');
    const [commit, at] = [git('-C', clone, 'rev-parse', 'HEAD'), `2020-02-06T15:0${index}:00Z`];
    writeInto(folder, seen({ kind: 'other-branch', name: 'work', commit, clone: 'clones/ada' }));
    const values = { repository: 'clones/ada', commit, at };
    perform(
      folder,
      () => termIn(folder).book,
      { type: 'submission', lab: 'lab3', name: 'ada', values },
      { by: 'ta', at: NOW },
    );
    writeInto(folder, result({ commit, at, points: own, files: commit }));
  }
  expect(findingsIn(folder, 'worse-late-version')[0].text).toMatch(new RegExp(`, but .* ${best}\\b`));
});
