import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { rowsThatCount } from '../../src/term/gradebook/facts/book/pending.ts';
import { type FileContents, folderWith, ROSTER, resultFiles, writeInto } from './folders.ts';
import { course2020, daysAfter } from './records.ts';

/** A commit is one hexadecimal digit. Without `code`, it has its own. */
type Pushed = readonly [commit: string, day: number, points: number, code?: string];

/** Grades what `deadline` would, except the `skipped` commits. */
function afterDeadline(
  pushes: readonly Pushed[],
  { lab = 'lab3', files = {} as FileContents, skipped = '' } = {},
) {
  const owner = lab === 'lab3' ? 'north' : 'ada';
  const rows = pushes.map(
    ([commit, day, , code = commit], index) =>
      `${lab},${owner},r,${commit.repeat(40)},${daysAfter(lab, day)},push,${index},${code}`,
  );
  const folder = folderWith({
    'roster.csv': ROSTER,
    'groups.csv': 'lab,group,login\nlab3,north,ada\nlab3,north,bob\n',
    'submissions.csv': `lab,owner,repository,commit,submittedAt,timeSource,sequence,codeHash\n${rows.join('\n')}`,
    ...files,
  });
  const sources = rowsThatCount(folder, course2020);
  const graded = pushes.filter(
    ([commit], index) => sources.has(`submissions.csv, row ${index + 2}`) && !skipped.includes(commit),
  );
  for (const [commit, day, points] of graded)
    writeInto(
      folder,
      resultFiles({ lab, owner, commit: commit.repeat(40), at: daysAfter(lab, day), points }),
    );
  const [ada, bob] = termOf(readBook(folder, course2020)).students.map(({ labs }) => {
    const own = labs.find(({ assessment }) => assessment.lab === lab);
    return {
      commit: own?.graded?.key[0],
      days: own?.assessment.daysLate,
      isHeld: own?.blockers.length !== 0,
      warnings: own?.findings
        .filter(({ kind }) => ['worse-late-version', 'punctual-not-graded'].includes(kind))
        .map(({ text, remedies }) => `${text} ${JSON.stringify(remedies)}`),
    };
  });
  return { ...ada, bob, graded: graded.map(([commit]) => commit).join('') };
}

const push = (...pushed: Pushed) => pushed;
const good = push('a', -3, 100);
const WARNING = [expect.stringMatching(/a{12} .*"choose","commit":"a{40}"/)];

describe('the version that counts', () => {
  it.each([
    ['a punctual revert', [good, push('b', -2, 80), push('c', -1, 100, 'a')], 'c', 0],
    ['a late revert', [good, push('b', -2, 80), push('c', 9, 100, 'a')], 'c', 0],
    ['a late force push back', [good, push('b', -2, 80), push('a', 9, 100)], 'a', 0],
    ['a revert after the last day', [good, push('b', -2, 80), push('a', 300, 100)], 'b', 0],
    ['a late comment', [good, push('b', 20, 100, 'a')], 'b', 0],
    ['a comment on late code', [push('a', 1, 100), push('b', 20, 100, 'a')], 'b', 1],
  ])('follows %s', (_, pushes, commit, days) => {
    expect(afterDeadline(pushes)).toMatchObject({ commit, days, isHeld: false, warnings: [] });
  });

  it.each([
    [0, 2, false],
    [90, 9, true],
  ])('is late if a comment earns points, and held back if that loses: %i on time', (points, days, isHeld) => {
    expect(afterDeadline([push('a', 0, points), push('b', days, 100, 'a')])).toMatchObject({
      commit: 'b',
      days,
      isHeld,
    });
  });

  it('is the last push, at the first time of its code and points', () => {
    const history = fc.array(fc.tuple(fc.nat(5), fc.integer({ min: -2, max: 4 })), {
      minLength: 1,
      maxLength: 7,
    });
    fc.assert(
      fc.property(history, (drawn) => {
        const pushes = drawn
          .toSorted((a, b) => a[1] - b[1])
          .map(([n, day]) => push(`${n}`, day, n < 4 ? 70 : 90, `code${n % 2}`));
        const [commit, , points, code] = pushes.at(-1) ?? good;
        const [, day] = pushes.find((one) => one[2] === points && one[3] === code) ?? good;
        expect(afterDeadline(pushes)).toMatchObject({ commit, days: Math.max(0, day) });
      }),
      { seed: 1, numRuns: 40 },
    );
  });

  it('is held back until an earlier push of its late code is graded', () => {
    expect(afterDeadline([good, push('b', 2, 100, 'a')], { skipped: 'a' }).isHeld).toBe(true);
  });
});

describe('a late version', () => {
  const worse = [good, push('b', 1, 16)];

  it.each([
    ['has fewer points', 'lab3', worse],
    ['fails a pass/fail lab', 'lab1', worse],
    ['costs more than it earns, while the grade is still 0', 'lab1', [push('a', 0, 80), push('b', 20, 100)]],
    ['goes back to a worse punctual one', 'lab3', [push('b', -4, 16), ...worse]],
  ])('is held back if it %s', (_, lab, pushes) => {
    expect(afterDeadline(pushes, { lab })).toMatchObject({ commit: 'b', isHeld: true, warnings: WARNING });
  });

  it.each(['a', 'b'])('has no warning after staff choose %s', (commit) => {
    const files = { 'choices.csv': `lab,owner,commit,reason\nlab3,ada,${commit.repeat(12)},asked` };
    expect(afterDeadline(worse, { files })).toMatchObject({
      commit,
      warnings: [],
      bob: { warnings: WARNING },
    });
  });

  it('is compared with the last punctual version and each late day of each member', () => {
    const files = {
      'extensions.csv': `lab,login,until,reason\nlab3,bob,${daysAfter('lab3', 2).slice(0, 16)},ill`,
    };
    const pushes = [push('e', -5, 5), push('d', 0, 10), push('a', 1, 100), push('c', 3, 0), push('b', 4, 70)];
    expect(afterDeadline(pushes, { files })).toMatchObject({
      graded: 'dacb',
      warnings: WARNING,
      bob: { warnings: WARNING },
    });
  });

  it('has a warning if the punctual one is not graded', () => {
    expect(afterDeadline(worse, { skipped: 'a' }).warnings).toEqual([expect.stringContaining('row 2')]);
  });
});
