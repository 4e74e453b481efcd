import fc from 'fast-check';
import { expect, it } from 'vitest';
import { bookOf, errorsOf } from './folders.ts';

const HEADER = 'name,studentId,login,email';
const BOB = 'Bob Birch,1002,bob,bob@example.org';
const CLASS = { 'roster.csv': `${HEADER}\nAda Alder,S1001,ada,ada@example.org\n${BOB}` };
const REFUSED = 'row 1: is above the header in row 2';

it('never loses a student whose row is sorted above the header', () => {
  const student = fc.record({
    name: fc.constantFrom('', 'Ann', 'Ann Alder', 'Ann van Alder', 'Alder; Ann', 'ann alder', '李明'),
    studentId: fc.constantFrom('', '1001', 'S1001'),
    login: fc.constantFrom('ann', 'Ann', 'ANN', 'AnnAlder', 'Ann-Alder', 'ann.alder'),
    email: fc.constantFrom('', 'ann@example.org'),
  });
  const bob = { name: 'Bob Birch', studentId: '1002', login: 'bob', email: 'bob@example.org' };
  fc.assert(
    fc.property(student, fc.shuffledSubarray(Object.keys(bob), { minLength: 4 }), (ann, header) => {
      const line = (row) => header.map((column) => row[column]).join();
      expect(errorsOf({ 'roster.csv': `${line(ann)}\n${header}\n${line(bob)}` })).toContain(REFUSED);
    }),
  );
});

it.each(['Ann Alder,,,', '"Alder, Ann",,,', 'Ann van Alder', ',S1001,,', ',,,ann@example.org'])(
  'refuses %s, a student without a login',
  (row) => {
    expect(errorsOf({ 'roster.csv': `${row}\n${HEADER}\n${BOB}` })).toContain(REFUSED);
  },
);

it.each([
  `,,,ann@student.example.org\n${HEADER}\n${BOB}`,
  `Autumn Alder,,,\n${HEADER}\n${BOB}`,
  'Ann,,Student\nlogin,name,role\nbob,Bob Birch,Student',
])('refuses a student whose row has a word of a title: %j', (text) => {
  expect(errorsOf({ 'roster.csv': text })).toContain(REFUSED);
});

it.each([
  `Spring term,,,\n${HEADER}\n${BOB}`,
  `Distributed Systems,,,\n${HEADER}\n${BOB}`,
  `Reliable Computing 2027,,,\n${HEADER}\n${BOB}`,
  `Teilnehmer,,,\n${HEADER}\n${BOB}`,
  `Student details,,Account,\n${HEADER}\n${BOB}`,
  'Roster,\nlogin,name\nbob,Bob Birch',
  'login,Contact,\n,name,email\nbob,Bob Birch,bob@example.org',
])('reads the roster %j', (text) => {
  expect(bookOf({ 'roster.csv': text }).students).toMatchObject([{ login: 'bob' }]);
});

it.each([
  ['marks.csv', 'Ada,,Absent\nlogin,project,exam\nbob,70,80'],
  ['marks.csv', 'S1001,,\nstudentId,project,exam\n1002,70,80'],
  ['exemptions.csv', 'Lab 1,Ada,\nlab,login,reason\nlab1,bob,ill'],
  ['left.csv', 'Ada,\nlogin,reason\nbob,moved'],
  ['left.csv', 'ada@example.org,\nemail,reason\nbob@example.org,moved'],
  ['renames.csv', 'Adele,Ada,\nold,new,note\nrob,bob,married'],
])('refuses a student above the header of %s: %j', (file, text) => {
  expect(errorsOf({ ...CLASS, [file]: text })).toContain(`${file}, ${REFUSED}`);
});

it.each(['Marks,,', 'Details,,Values'])('reads marks below %s, which names no student', (title) => {
  expect(bookOf({ ...CLASS, 'marks.csv': `${title}\nlogin,project,exam\nbob,70,80` }).marks).toHaveLength(1);
});
