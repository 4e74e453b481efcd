import { expect, it } from 'vitest';
import { authorFlags, loginOf } from '../../../src/term/exam/authors.ts';
import { studentPage } from '../../../src/term/exam/print.tsx';
import { stageParts } from '../../../src/term/exam/room/stage.tsx';

const STUDENTS = [
  { login: 'ada', name: 'Ada Lovelace', email: 'ada@example.org' },
  { login: 'Bob-B', name: 'Bob Byzantine', email: '' },
];

it.each([
  ['email address before name', 'Bob Byzantine', 'ADA@example.org', 'ada'],
  ['GitHub email address', 'x', '77+bob-b@users.noreply.github.com', 'Bob-B'],
  ['login', 'bob-b', 'root@localhost', 'Bob-B'],
  ['full name', 'ada lovelace', 'x@y', 'ada'],
])('finds the author of a commit by %s', (_, name, email, login) => {
  expect(loginOf(name, email, STUDENTS)).toBe(login);
});

it('does not match similar or empty names', () => {
  expect(loginOf('Adah', 'x@y', STUDENTS)).toBeUndefined();
  expect(loginOf('', '', STUDENTS)).toBeUndefined();
});

it('names a student without commits only if all authors are known', () => {
  const ada = { author: 'Ada Lovelace', email: 'ada@example.org' };
  expect(authorFlags([ada], STUDENTS)).toEqual(['No commits by Bob Byzantine (Bob-B).']);
  expect(authorFlags([ada, { author: 'Bobby', email: 'b@home' }], STUDENTS)).toEqual([
    'Unknown commit authors: Bobby <b@home>',
  ]);
  expect(authorFlags([{ ...ada, author: 'Bob Byzantine' }], STUDENTS)).toEqual([
    expect.stringContaining('but the name of Bob Byzantine'),
  ]);
});

it('shows the examiner unknown authors as unknown', () => {
  const file = { path: 'a.ts', text: 'a\nb\nc\nd', authors: ['', '', 'ada', ''] };
  const { code } = stageParts({ asked: { question: 'Your code' }, files: [file] }, true);
  expect([...code.matchAll(/<b>(.*?)<\/b>/g)].map(([, name]) => name)).toEqual([
    'unknown',
    '',
    'ada',
    'unknown',
  ]);
});

it("doesn't tell a student that git has no lines by her", () => {
  const pageWith = (lines: number) =>
    studentPage({ student: STUDENTS[0], lab: { id: 'lab3' }, written: { lines } });
  expect(pageWith(12)).toContain('author of 12 lines');
  expect(pageWith(0)).not.toContain('0 lines');
});
