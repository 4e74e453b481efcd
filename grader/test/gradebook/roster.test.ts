import { describe, expect, it } from 'vitest';
import { bookOf, errorsOf, ROSTER } from './folders.ts';

const studentsIn = (roster: string) =>
  bookOf({ 'roster.csv': roster }).students.map(({ login, name, studentId }) => ({ login, name, studentId }));

describe('the roster', () => {
  it.each([
    [
      'semicolons, a byte order mark, CRLF, quotes and reordered columns',
      '\uFEFFE-mail;Login;Student ID;NAME\r\na@x.org;ada;1001;"Lovelace; Ada"\r\n\r\n;bob;;Bob\r\n',
      [
        { login: 'ada', name: 'Lovelace; Ada', studentId: '1001' },
        { login: 'bob', name: 'Bob', studentId: '' },
      ],
    ],
    ['tabs', 'login\tname\nada\tAda', [{ login: 'ada', name: 'Ada', studentId: '' }]],
  ])('can have %s', (_, roster, students) => {
    expect(studentsIn(roster)).toEqual(students);
  });

  it('can start with the line "sep=;" that Excel writes', () => {
    const { students } = bookOf({
      'roster.csv': '\uFEFFsep=;\r\nlogin;name\r\nada;Lovelace, Ada\r\nbob;\r\n',
    });
    expect(students).toMatchObject([
      { login: 'ada', name: 'Lovelace, Ada', source: 'roster.csv, row 3' },
      { login: 'bob', name: 'bob', source: 'roster.csv, row 4' },
    ]);
  });

  it('can be the roster of GitHub Classroom, with names, email addresses or student ids as identifiers', () => {
    const { students, notes } = bookOf({
      'roster.csv':
        'identifier,github_username,github_id,name\n"Lovelace, Ada",ada,1,""\n245001,bob,2,Bob B\nc@x.org,cleo,3,\nnobody@x.org,,,\n',
    });
    expect(students).toMatchObject([
      { login: 'ada', name: 'Lovelace, Ada', studentId: '', email: '' },
      { login: 'bob', name: 'Bob B', studentId: '245001', email: '' },
      { login: 'cleo', name: 'cleo', studentId: '', email: 'c@x.org' },
    ]);
    expect(notes()[0]).toMatch(/^roster\.csv, row 5: .*no login/);
  });

  it('prefers columns that were added to the roster of GitHub Classroom', () => {
    const { students } = bookOf({
      'roster.csv': 'identifier,github_username,name,studentId,email,section\naa1,ada,,1001,a@x.org,B\n',
    });
    expect(students).toMatchObject([{ studentId: '1001', email: 'a@x.org', section: 'B' }]);
  });

  it('can be the grades file of GitHub Classroom', () => {
    const grades = `assignment_name,assignment_url,starter_code_url,github_username,roster_identifier,student_repository_name,student_repository_url,submission_timestamp,points_awarded,points_available
lab1,u,s,ada,Ada,r,r,2020-01-20T10:00:00Z,9,10
lab2,u,s,ada,Ada,r,r,,8,10
lab1,u,s,bob,Bob,r,r,,7,10
`;
    expect(studentsIn(grades)).toMatchObject([{ login: 'ada' }, { login: 'bob' }]);
  });

  it('can be the roster of Classroom 50, without its teachers and pending invitations', () => {
    const { students, notes } = bookOf({
      'roster.csv':
        'username,first_name,last_name,email,section,github_id,role\nada,Ada,Lovelace,a@x.org,A,1,student\nprof,P,X,p@x.org,,2,teacher\n,,,c@x.org,,,\n',
    });
    expect(students).toMatchObject([{ login: 'ada', name: 'Ada Lovelace' }]);
    expect(notes().filter((note) => note.startsWith('roster'))).toHaveLength(2);
  });

  it.each([
    ['repeated logins, ignoring case', `${ROSTER}Ada,1009,ADA,,\n`, /row 5: .*login ada.* row 2/],
    ['repeated student ids', `${ROSTER}Ada,1001,ada2,,\n`, /row 5: .*student id 1001.* row 2/],
    ['repeated Canvas ids', 'login,canvasId\nada,7\nbob,7\n', /row 3: .*Canvas id 7.* row 2/],
    ['invalid logins', 'login,name\n../etc,X\n', /row 2: "\.\.\/etc"/],
    ['a missing login column', 'name,email\nAda,a@x.org\n', /row 1: .*"login"/],
    ['an encoding other than UTF-8', new Uint8Array([0x6c, 0xf8, 0x67]), /not UTF-8/],
    ['an open quote', 'login,name\nada,"Ada\n', /roster\.csv can't be read/],
    ['more cells than columns', 'login,name\nada,Ada,more\n', /row 2: .*3 cells/],
    ['no content', '', /roster\.csv is empty/],
  ])('is rejected with %s', (_, roster, message) => {
    expect(errorsOf({ 'roster.csv': roster })).toMatch(message);
  });
});
