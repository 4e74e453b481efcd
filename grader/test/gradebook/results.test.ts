import { relative } from 'node:path';
import { assert, describe, expect, it } from 'vitest';
import { gradesOf } from '../../src/course/policy/grades/grades.ts';
import { type Book, findStudent } from '../../src/term/gradebook/facts/book/book.ts';
import { sourceOf } from '../../src/term/gradebook/facts/book/source.ts';
import { bookOf, errorsOf, type Given, ROSTER, resultFiles, resultOf } from './folders.ts';
import { course2020 } from './records.ts';

const SUBMISSIONS = 'lab,owner,repository,commit,submittedAt,timeSource,sequence\n';
const [A, B] = ['a'.repeat(40), 'b'.repeat(40)];

/** What `owner` submitted for lab 3. */
function workIn({ work }: Book, owner: string) {
  const found = work.find((one) => one.lab === 'lab3' && one.owner === owner);
  if (found === undefined) throw new Error(`${owner} has no work for lab 3`);
  return found;
}

describe('results', () => {
  it('count for each member of a group', () => {
    const book = bookOf({
      'roster.csv': ROSTER,
      'groups.csv': 'lab,group,login\nlab3,g1,ada\nlab3,g1,bob\nlab4,g2,ada\n',
      'submissions.csv': `${SUBMISSIONS}lab3,g1,r,${A},2020-02-21T10:00:00Z,push,1\nlab3,g1,r,${B},2020-02-21T11:00:00Z,push,2\n`,
      ...resultFiles({ owner: 'g1', points: 75, at: '2020-02-20T10:00:00Z' }),
    });
    const lab3Of = (login: string) =>
      gradesOf(course2020, book.recordOf(findStudent(book, login).login)).labs[2];
    // The time in submissions.csv replaces the one in the result.
    for (const login of ['ada', 'BOB'])
      expect(lab3Of(login)).toMatchObject({ daysLate: 1, line: { work: { kind: 'handed-in', days: 1 } } });
    expect(lab3Of('Cleo')).toMatchObject({ line: { work: { kind: 'nothing' } } });
    expect(workIn(book, 'g1')).toMatchObject({ members: ['ada', 'bob'], ungraded: [{ sequence: 2 }] });
    expect(book.work.filter(({ lab }) => lab === 'lab4').map(({ owner }) => owner)).toEqual([
      'bob',
      'Cleo',
      'g2',
    ]);
    expect(book.notes()).toContainEqual(expect.stringMatching(/^Cleo .*lab3/));
  });

  it.each([
    ['for another lab', { 'results/lab4/ada/x.json': JSON.stringify(resultOf({})) }, /x\.json: .*lab3/],
    ['in invalid JSON', { 'results/lab3/ada/x.json': '{"half":' }, /x\.json, line 1: .*JSON/],
    ['with missing fields', { 'results/lab3/ada/x.json': '{}' }, /x\.json, line 1: .*schema/],
    ["in place of a student's folder", { 'results/lab3/ada': 'x' }, /results\/lab3\/ada: .*folder/],
  ])('%s are rejected', (_, files, message) => {
    expect(errorsOf({ 'roster.csv': ROSTER, ...files })).toMatch(message);
  });

  it.each([
    [
      'a later push rather than the commit date',
      'push',
      '2020-02-21T10:00:00Z',
      [`${A},2020-02-18T10:00:00Z,commit-unverified`, `${A},2020-02-21T10:00:00Z,push`],
    ],
    [
      'a time set by staff rather than a push',
      'staff',
      '2020-02-21T12:00:00Z',
      [`${A},2020-02-21T10:00:00Z,push`, `${A},2020-02-21T12:00:00Z,staff`],
    ],
    [
      'the earlier of two times with different UTC offsets',
      'workflow',
      '2020-02-21T09:30:00Z',
      [`${A},2020-02-21T10:30:00+01:00,workflow`, `${A},2020-02-21T10:00:00Z,push`],
    ],
    [
      'the time of an abbreviated commit id',
      'push',
      '2020-02-21T10:00:00Z',
      [`${A.slice(0, 20)},2020-02-21T10:00:00Z,push`],
    ],
    ['no time if none is known', 'none', undefined, [`${A},,none`]],
  ])('have %s', (_, timeSource, at, rows) => {
    const submissions = rows.map((row) => `lab3,ada,r,${row},0\n`).join('');
    const book = bookOf({
      'roster.csv': ROSTER,
      'submissions.csv': SUBMISSIONS + submissions,
      ...resultFiles({}),
    });
    const { submissions: submitted, ungraded } = workIn(book, 'ada');
    expect(submitted).toMatchObject([{ first: { at, timeSource } }]);
    expect(ungraded).toEqual([]);
  });

  it('keep their own push time if submissions.csv has only a commit date', () => {
    const at = '2020-02-20T10:00:00Z';
    const book = bookOf({
      'roster.csv': ROSTER,
      'submissions.csv': `${SUBMISSIONS}lab3,ada,r,${A},2020-02-18T10:00:00Z,commit-unverified,0\n`,
      ...resultFiles({ at }),
    });
    expect(workIn(book, 'ada').submissions).toMatchObject([{ first: { at, timeSource: 'push' } }]);
  });

  it('of former groups and unknown students are skipped', () => {
    const book = bookOf({
      'roster.csv': ROSTER,
      'groups.csv': 'lab,group,login\nlab3,new,bob\nlab4,ada,ada\nlab4,ada,bob\n',
      'submissions.csv': `${SUBMISSIONS}lab1,dan,r,${B},2020-01-20T10:00:00Z,push,0\nlab3,old,r,${'c'.repeat(40)},2020-02-20T10:00:00Z,push,0\n`,
      ...resultFiles(
        { owner: 'old', at: '2020-02-20T10:00:00Z' },
        { owner: 'new', at: '2020-02-20T10:00:00Z', commit: 'd'.repeat(40) },
      ),
    });
    expect(book.notes().filter((note) => note.includes('ignored'))).toEqual([
      expect.stringMatching(/^results\/lab3\/old\/aaaaaaaaaaaa\.json.*: "old"/),
      expect.stringMatching(/^submissions\.csv, row 2: .*"dan"/),
    ]);
    expect(book.work.filter(({ graded }) => graded.length > 0).map(({ owner }) => owner)).toEqual(['new']);
    // A group can have the login of one of its members as its name.
    expect(book.work.find(({ lab, owner }) => lab === 'lab4' && owner === 'ada')?.members).toEqual([
      'ada',
      'bob',
    ]);
  });
});

describe('results of submission folders', () => {
  const V1 = { folder: 'handed/ada-v1', at: '2020-02-18T10:00:00Z', points: 80, files: 'f1' };
  const V2 = { folder: 'handed/ada-v2', at: '2020-02-20T10:00:00Z', points: 90, files: 'f2' };
  const row = ({ folder, at }: typeof V1) => `lab3,ada,${folder},,${at},push,0\n`;

  function read(rows: string, ...results: Given[]) {
    const book = bookOf({
      'roster.csv': ROSTER,
      'submissions.csv': SUBMISSIONS + rows,
      ...resultFiles(...results),
    });
    const work = workIn(book, 'ada');
    return {
      book,
      work,
      graded: work.submissions.map(({ points, first }) => ({ points, at: first.at })),
      ungraded: work.ungraded.map(({ source }) => source),
      skipped: book.notes().filter((note) => note.includes('ignored')),
    };
  }

  it.each(['handed/ada-v1', './handed//x/../ada-v1/'])('have the time of the row for %s', (folder) => {
    expect(read(row(V2) + row({ ...V1, folder }), V1, V2)).toMatchObject({
      graded: [
        { points: 80, at: V1.at },
        { points: 90, at: V2.at },
      ],
      ungraded: [],
      skipped: [],
    });
  });

  it('are skipped if the row has another time, since the folder may have changed', () => {
    expect(read(row({ ...V1, at: '2020-02-19T10:00:00Z' }), V1)).toMatchObject({
      graded: [],
      ungraded: ['submissions.csv, row 2'],
      skipped: [expect.stringMatching(/^results\/lab3\/ada\/\w{12}\.json/)],
    });
  });

  it('are skipped without a row in submissions.csv', () => {
    const removed = { ...V2, at: V1.at };
    const result = resultOf(removed);
    assert(result.grading !== undefined);
    const { folder: _, ...grading } = result.grading;
    const { graded, skipped } = read(row(V1), V1, removed, { more: { ...result, grading } });
    expect(graded).toEqual([{ points: 80, at: V1.at }]);
    expect(skipped).toHaveLength(2);
    expect(read(`lab3,ada,r,${A},${V1.at},push,0\n`, V1, { at: V1.at }).graded).toEqual([
      { points: 80, at: V1.at },
    ]);
  });

  it('can be traced to the submission folder', () => {
    const { book, work } = read(row(V1).replace('lab3', 'Lab 3') + row(V2), V1, V2);
    const sources = work.graded.map(({ key }) => relative(book.folder, sourceOf(book, work, key) ?? ''));
    expect(sources.sort()).toEqual([V1.folder, V2.folder]);
    expect(sourceOf(book, work, A)).toBeUndefined();
  });
});

it('a choice of an unknown commit is rejected', () => {
  const choices = `lab,owner,commit,reason\nlab1,ada,${A},r\nlab3,ada,bbbbbbb,r\n`;
  const results = resultFiles({ lab: 'lab1', at: '2020-01-20T10:00:00Z' }, { at: '2020-02-20T10:00:00Z' });
  const errors = errorsOf({ 'roster.csv': ROSTER, 'choices.csv': choices, ...results })
    .split('\n')
    .slice(1);
  expect(errors).toEqual([expect.stringMatching(/choices\.csv, row 3: .*bbbbbbb/)]);
});
