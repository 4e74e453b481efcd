import { expect, it } from 'vitest';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { folderWith } from './folders.ts';
import { course2020 } from './records.ts';

const notesOf = (files) =>
  readBook(folderWith({ 'roster.csv': 'login\nann\nbob\n', ...files }), course2020).ignored();

const GROUPS = { 'roster.csv': 'login,groups\nann,A\nbob,A\n' };
const STAFF = { 'roster.csv': 'login,role\nann,\nbob,TA\n' };
const LEFT = { 'left.csv': 'login\nbob\n' };
const EXEMPT = { 'exemptions.csv': 'lab,login,reason\nlab1,bob,ill\n' };
const groups = (name) => ({ ...GROUPS, 'groups.csv': `lab,group,login\n3,north,ann\n3,${name},bob\n` });
const account = (id) => ({
  'roster.csv': 'login,github_id\nbob,7\n',
  'collected.json': JSON.stringify({
    accounts: [{ login: 'bob', studentId: '', email: '', id }],
    searches: [],
  }),
});
const carried = (lab) => ({
  ...EXEMPT,
  'adjustments.csv': `id,login,lab,kind,value,reason,by,at\na1,bob,${lab},carried-over,80,old,ta,2020-02-01\n`,
});
const upload = (owner) => ({
  'submissions.csv': `lab,owner,repository,commit,submittedAt,timeSource,sequence
lab1,bob,repositories/lab1/bob.git,${'a'.repeat(40)},2020-01-20T10:00:00Z,push,1
lab1,${owner},uploads/lab1/${owner}/0123456789ab,,2020-01-21T10:00:00Z,staff,2\n`,
});

it.each([
  ['other partners for lab3', groups('south'), groups('north')],
  ['bob is also in left.csv', LEFT, { ...LEFT, 'roster.csv': 'login\nann\n' }],
  ['bob has a staff role', STAFF, { ...STAFF, ...LEFT }],
  ['7 in the roster, but 8 on GitHub', account(8), account(7)],
  ['is also exempt', carried('lab1'), carried('lab2')],
  ['both on GitHub and in a download', upload('bob'), upload('ann')],
])('says "%s" only while the sources disagree', (note, disagreeing, agreeing) => {
  expect([notesOf(disagreeing), notesOf(agreeing)]).toEqual([[expect.stringContaining(note)], []]);
});
