import { expect, it } from 'vitest';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { personJson } from '../../src/term/report/person.ts';
import { bookOf, type Given, ROSTER, resultFiles, resultOf } from './folders.ts';

/** A result whose normalized code has this hash. */
function withCode(code: string, given: Given): Given {
  const { grading } = resultOf(given);
  if (grading === undefined) throw new Error('The result is not official');
  return { ...given, more: { grading: { ...grading, hashes: { ...grading.hashes, code } } } };
}

it('identical submissions of different students need attention, in one line per group of students', () => {
  const at = '2020-02-20T10:00:00Z';
  const book = bookOf({
    'roster.csv': ROSTER,
    'groups.csv': 'lab,group,login\nlab4,north,bob\nlab4,north,Cleo\n',
    ...resultFiles(
      withCode('x', { owner: 'ada', at }),
      withCode('x', { owner: 'bob', at }),
      withCode('y', { owner: 'ada', at, commit: 'b'.repeat(40) }),
      withCode('y', { owner: 'bob', at, commit: 'b'.repeat(40) }),
      withCode('z', { owner: 'Cleo', at }),
      withCode('z', { lab: 'lab4', owner: 'north', at }),
      withCode('z', { lab: 'lab4', owner: 'north', at, commit: 'c'.repeat(40) }),
    ),
  });
  const found = termOf(book).students.flatMap(({ student, labs }) =>
    labs.flatMap(({ assessment, findings: own }) =>
      own
        .filter(({ category }) => category === 'identical')
        .map(({ text }) => [student.login, assessment.lab, text]),
    ),
  );
  const text = 'identical submissions: ada, bob';
  expect(found).toEqual([
    ['ada', 'lab3', text],
    ['bob', 'lab3', text],
  ]);
  expect(personJson(book, 'ada')).not.toContain('bob');
});
