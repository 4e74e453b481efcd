/** With a pattern that takes quadratic time, each of these would run for many minutes. */
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { parseResit } from '../../src/course/policy/resits.ts';
import { escapeFormula } from '../../src/files/csv.ts';
import { parseNumber } from '../../src/platforms/canvas/numbers.ts';
import { splitNames } from '../../src/term/gradebook/decisions/remedies/reassign.ts';
import { idKey } from '../../src/term/gradebook/facts/people/identity.ts';
import { groupName } from '../../src/term/names.ts';
import { bookOf, errorsOf, ROSTER } from '../gradebook/folders.ts';

const LENGTH = 900_000;

it.each(['\t', '\n', ' \t', ' '])('escapes a formula only where it follows a long run of %j', (space) => {
  const text = `a;${space.repeat(LENGTH / space.length)}`;
  expect(escapeFormula(`${text}b`) === `${text}b`).toBe(true);
  expect(escapeFormula(`${text}=b`) === `${text}'=b`).toBe(true);
});

it('leaves no formula at the start of a cell or of a part of it', () => {
  const text = fc.string({ unit: fc.constantFrom(' ', '\t', '\n', ';', "'", '=', '@', 'a') });
  fc.assert(fc.property(text, (cell) => !/(^|[;\t\n])\s*[=@]/.test(escapeFormula(cell))));
});

it('drops the leading zeros only of a number', () => {
  const zeros = '0'.repeat(LENGTH);
  expect([idKey(`${zeros}7`), idKey(zeros), idKey(`${zeros}x`).length]).toEqual(['7', '0', LENGTH + 1]);
});

it("takes a long identifier of Classroom for a name, if it isn't an id", () => {
  const { students } = bookOf({ 'roster.csv': `identifier,github_username\n${'1'.repeat(LENGTH)}!,ann` });
  expect([students[0].studentId, students[0].name.length]).toEqual(['', LENGTH + 1]);
});

it('takes a very long run of digits for no number', () => {
  const number = `1.${7n ** 1000n}`;
  const errors = errorsOf({ 'roster.csv': ROSTER, 'marks.csv': `login,project,exam\nada,50,${number}` });
  expect(errors).toContain('marks.csv, row 2: exam must be a number');
  expect(parseNumber(number, false)).toBeUndefined();
});

it('drops a long run of accents from the name of a group', () => {
  expect(groupName(`a${'\u0301\u0316'.repeat(LENGTH / 2)}b`)).toMatch(/^ab/);
});

it('splits a list of names that has a long run of spaces', () => {
  expect(splitNames(`a${' '.repeat(LENGTH)}b , c`).map(({ length }) => length)).toEqual([LENGTH + 2, 1]);
});

it('splits a long value of a resit that has a line break', () => {
  expect(parseResit(`a${' from b'.repeat(LENGTH / 7)}\nc`).until).toBe('a');
});
