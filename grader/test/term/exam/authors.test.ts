import { expect, it } from 'vitest';
import { loginOf } from '../../../src/term/exam/authors.ts';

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
