/** A case says whom it is about and why, and its buttons say what they change. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { outcomeOf } from '../../../src/term/gradebook/cases/term/outcome.ts';
import { withEffects } from '../../../src/term/gradebook/decisions/effects/effects.ts';
import { perform } from '../../../src/term/gradebook/decisions/remedies/actions.ts';
import { siteOf } from '../../../src/term/pages/site.ts';
import { type FileContents, resultOf } from '../../gradebook/folders.ts';
import {
  A,
  adjustments,
  B,
  CASES,
  course,
  groups,
  KINDS_WITH_REMEDIES,
  LATE,
  NOW,
  ON_TIME,
  result,
  roster,
  rows,
  termIn,
  termWith,
} from '../../remedies/cases.ts';

beforeEach(() => vi.setSystemTime(NOW));
afterEach(() => vi.useRealTimers());

const TWO = roster('Ada Alder,1,ada,,', 'Bob Birch,2,bob,,');
const pageOf = (files: FileContents, path = 'index.html'): string =>
  siteOf(termIn(termWith(files)), '', { isServed: true }).get(path)();
const textOf = (html: string): string => html.replace(/<.*?>/g, '');

describe('a button', () => {
  it.each(KINDS_WITH_REMEDIES)('of %s names the student and the lab that its form has', (kind) => {
    const forms = pageOf(CASES[kind]).match(/<form class="remedy".*?<\/form>/gs);
    for (const form of forms) {
      const button = textOf(/<button.*<\/button>/s.exec(form)[0]);
      const field = (name: string) => new RegExp(`name="${name}" value="@?(.*?)"`).exec(form)?.[1] ?? '';
      expect(button).toContain(field('owner'));
      expect(button).toContain(field('lab').replace('lab', 'Lab '));
    }
  });

  it('names the members of a group, or the one member whom it changes', () => {
    const files = {
      ...TWO,
      ...groups('3,north,ada', '3,north,bob'),
      ...result({ owner: 'north' }),
      ...adjustments('1,misconduct,'),
    };
    const text = textOf(pageOf(files, 'submissions/lab3-north.html'));
    expect(text).toContain('northonly ada');
    expect(text).toContain('ada, Lab 3: Close the case');
    expect(text).toContain('north (ada, bob), Lab 3: Record the points');
    const own = textOf(pageOf(files, 'students/bob.html'));
    expect(own).toContain('bob, Lab 3: Grant an extension');
    expect(own).toContain('north (ada, bob), Lab 3: Add the submission');
  });
});

describe('a case shows', () => {
  it('the decision that it is about', () => {
    expect(textOf(pageOf(adjustments('1,misconduct,')))).toContain(
      'ta0 recorded a misconduct case for ada, 2020-03-01: “why”',
    );
  });

  it('the commit of another branch', () => {
    expect(textOf(pageOf(CASES['other-branch']))).toMatch(
      /default branchcommit [ab]{12}, time: \w+ \d+ February/,
    );
  });

  it("the commits and dates of identical code, and both sides, also if one doesn't count", () => {
    const code = (text: string) => ({
      hashes: { ...resultOf({}).grading.hashes, code: A },
      code: [{ path: 'a.ts', text }],
    });
    const files = {
      ...TWO,
      ...result({ grading: code('<left>'), at: LATE }),
      ...result({ grading: code('<right>'), owner: 'bob', commit: B }),
      ...result({ owner: 'bob', commit: 'c'.repeat(40), at: LATE, points: 100 }),
    };
    const overview = pageOf(files);
    expect(textOf(overview)).toContain(
      'bob: commit bbbbbbbbbbbb, Thu 6 February 2020 12:00ada: commit aaaaaaaaaaaa, Fri 7 February 2020 12:00',
    );
    const [, path, anchor] = /href="([^"]*)#([^"]*)">Compare the code/.exec(overview);
    const comparison = textOf(pageOf(files, path).split(`id="${anchor}"`)[1]);
    expect(comparison).toMatch(/b{12}noada.*a{12}yes.*bob&lt;right.*ada&lt;left/);
  });
});

it.each([
  [
    'a fixed score',
    { ...result(), ...adjustments('a1-0123abcd,carried-over,70') },
    '(70 points from an earlier term) fixes',
  ],
  ['the safety limit', CASES['ignored-points'], 'use the button'],
])('explains %s on a page without an id or a command', (_, files, cause) => {
  const folder = termWith(files);
  const read = () => termIn(folder).book;
  const step = { type: 'points', name: 'ada', lab: 'lab3', values: { points: '2', reason: 'fair' } } as const;
  const { lines } = withEffects(folder, read, step, () => perform(folder, read, step, { by: 'ta', at: NOW }));
  expect(lines[0]).toBe('Recorded for ada in Lab 3: +2 points');
  expect(lines.join()).toContain(cause);
  expect(lines.join()).not.toMatch(/a\d+-|npm|lab3/);
});

it("gives the true reason for a failure in a lab that isn't final", () => {
  const { book, students } = termIn(
    termWith({
      ...course({ approval: { attempts: 1 } }),
      ...rows(`3,ada,clone,${A},${ON_TIME},push,0`),
      ...result(),
      ...adjustments('1,not-approved,'),
      'seen.jsonl': '',
    }),
  );
  const entry = { ...students[0], labs: students[0].labs.map((one) => ({ ...one, isFinal: false })) };
  const open = { ...entry, isFinal: false, grades: { ...entry.grades, final: undefined, letter: undefined } };
  expect(outcomeOf(book, open).failure).toContain('Lab 3 was not approved');
});
