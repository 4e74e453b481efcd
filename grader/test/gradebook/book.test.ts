import { mkdirSync, rmSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { gradesOf } from '../../src/course/policy/grades/grades.ts';
import { PrivateFolderError, readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { bookOf, errorsOf, folderWith, ROSTER, resultFiles, writeInto } from './folders.ts';
import { course2020 } from './records.ts';

const HEADERS = {
  'groups.csv': 'lab,group,login',
  'extensions.csv': 'lab,login,until,reason',
  'exemptions.csv': 'lab,login,reason',
  'adjustments.csv': 'id,login,lab,kind,value,reason,by,at',
  'choices.csv': 'lab,owner,commit,reason',
  'submissions.csv': 'lab,owner,repository,commit,submittedAt,timeSource,sequence',
} as const;

describe('the private folder', () => {
  it.each([
    ['groups.csv', 'an unknown student', 'lab3,g1,dan', /row 2: "dan"/],
    ['groups.csv', 'a student in two groups', 'lab3,g1,ada\nlab3,g2,ADA', /row 3: ada.* row 2/],
    ['groups.csv', 'a group for an individual lab', 'lab1,g1,ada', /row 2: lab1/],
    ['groups.csv', 'an invalid group name', 'lab3,../g,ada', /row 2: "\.\.\/g"/],
    ['groups.csv', "another student's login as a group name", 'lab3,BOB,ada\nlab3,BOB,Cleo', /row 2: "BOB"/],
    ['extensions.csv', 'a date that does not exist', 'lab3,ada,2020-02-30T12:00,ill', /row 2: .*2020-02-30/],
    ['exemptions.csv', 'an unknown lab', 'lab9,ada,did it last year', /row 2: "lab9"/],
    ['adjustments.csv', 'invalid points', '1,ada,lab3,points,many,r,ta,2020-05-01', /row 2: points.*many/],
    ['adjustments.csv', 'huge points', `1,ada,lab3,points,${'9'.repeat(400)},r,ta,2020-05-01`, /"9{40}…"/],
    ['adjustments.csv', 'points without a lab', '1,ada,,points,5,r,ta,2020-05-01', /row 2: .*lab/],
    ['adjustments.csv', 'no author', '1,ada,lab3,points,5,r,,2020-05-01', /row 2: .*"by"/],
    [
      'adjustments.csv',
      'an ambiguous date',
      '1,ada,lab3,points,5,r,ta,1/5/2020',
      /row 2: .*2020-05-01 or 2020-01-05/,
    ],
    ['adjustments.csv', 'a row that revokes itself', '1,ada,,revoke,1,r,ta,2020-05-01', /row 2: revokes 1/],
    [
      'adjustments.csv',
      'a repeated id',
      '1,ada,,oral-not-passed,,r,ta,2020-05-01\n1,bob,,oral-not-passed,,r,ta,2020-05-01',
      /row 3: .*id 1/,
    ],
    ['choices.csv', 'an invalid commit id', 'lab3,ada,zzz,r', /row 2: "zzz"/],
    ['submissions.csv', 'an invalid time', 'lab3,ada,r,abc,yesterday,push,0', /row 2: .*"yesterday"/],
    [
      'submissions.csv',
      'a repeated push',
      'lab3,ada,r,ABCDEF1,2020-02-01T00:00:00Z,push,0\n3,Ada,r,abcdef1,2020-02-01T01:00:00+01:00,push,0',
      /row 3: .*commit.* row 2/,
    ],
    [
      'submissions.csv',
      'a repeated folder',
      'lab3,ada,handed/ada,,2020-02-01T00:00:00Z,push,0\n3,Ada,./handed/ada/,,2020-02-02T00:00:00Z,staff,1',
      /row 3: .*folder.* row 2/,
    ],
  ] as const)('is rejected if %s contains %s', (file, _, rows, message) => {
    const errors = errorsOf({ 'roster.csv': ROSTER, [file]: `${HEADERS[file]}\n${rows}\n` });
    expect(errors).toContain(file);
    expect(errors).toMatch(message);
  });

  it('is rejected if a column is missing', () => {
    const files = { 'roster.csv': ROSTER, 'extensions.csv': 'lab,login,until\nlab3,ada,2020-02-20\n' };
    expect(errorsOf(files)).toMatch(/extensions\.csv, row 1: .*reason/);
  });

  it.each([
    [{ 'marks.csv': 'login,project,exam\nada,101,50\nbob,1,2\n' }, /marks\.csv, row 2: .*"101"/],
    [{ 'marks.csv': 'login,project,exam\ndan,1,2\n' }, /"dan" is not in the roster/],
    [{ 'marks.csv': 'login,project\nada,80\n' }, /missing columns: exam/],
    [{ 'marks.csv/x': '' }, /marks\.csv can't be read: .*folder/],
  ])('has a warning instead of any marks with %j', (files, message) => {
    const book = bookOf({ 'roster.csv': ROSTER, ...files });
    expect(book.marks).toEqual([]);
    expect(book.warnings()).toEqual([{ subject: 'marks.csv', text: expect.stringMatching(message) }]);
  });

  it('is rejected if a release is invalid', () => {
    const files = { 'roster.csv': ROSTER, 'releases.jsonl': '{"lab":"lab3"}\n' };
    expect(errorsOf(files)).toMatch(/releases\.jsonl, row 1/);
  });

  it('is rejected if a CSV file is a folder', () => {
    expect(errorsOf({ 'roster.csv': ROSTER, 'exemptions.csv/x': '' })).toMatch(
      /exemptions\.csv can't be read: .*folder/,
    );
  });

  it('is rejected with a list of all errors', () => {
    const errors = errorsOf({
      'roster.csv': ROSTER,
      'exemptions.csv': 'lab,login,reason\nlab9,dan,\nlab8,eve,\n',
    });
    for (const value of ['lab9', 'dan', 'lab8', 'eve']) expect(errors).toContain(`"${value}"`);
  });

  it('is read or rejected with a PrivateFolderError, whatever it contains', () => {
    const names = [
      'roster.csv',
      'groups.csv',
      'extensions.csv',
      'exemptions.csv',
      'adjustments.csv',
      'choices.csv',
      'marks.csv',
      'submissions.csv',
      'releases.jsonl',
      'results/lab3/ada/x.json',
    ];
    const columns =
      'name,login,lab,group,until,reason,owner,commit,id,kind,value,by,at,project,exam,submittedAt,timeSource,sequence,repository'.split(
        ',',
      );
    const cells = [
      'ada',
      'bob',
      'lab3',
      '3',
      '2020-02-30T99:99',
      'points',
      'revoke',
      '1',
      '',
      '"',
      '=1+1',
      '../..',
      '\u202E',
      '9'.repeat(400),
      '-0',
      '1e999',
      '\0',
      '{"schema":"lab-result/1"}',
    ];
    const csv = fc
      .record({
        header: fc.shuffledSubarray(columns),
        rows: fc.array(fc.array(fc.constantFrom(...cells), { maxLength: 24 }), { maxLength: 4 }),
        delimiter: fc.constantFrom(',', ';', '\t'),
      })
      .map(({ header, rows, delimiter }) => [header, ...rows].map((row) => row.join(delimiter)).join('\r\n'));
    const content = fc.oneof(
      { weight: 4, arbitrary: csv },
      { weight: 1, arbitrary: fc.uint8Array({ maxLength: 40 }) },
    );
    const roster = fc.constantFrom({}, { 'roster.csv': 'login,name\nada,Ada\nbob,Bob\n' });
    const files = fc.dictionary(fc.constantFrom(...names), content, { maxKeys: 4 });
    const folder = folderWith({});
    let rejected = 0;
    fc.assert(
      fc.property(files, roster, (files, roster) => {
        rmSync(folder, { recursive: true, force: true });
        mkdirSync(folder);
        writeInto(folder, { ...files, ...roster });
        try {
          readBook(folder, course2020);
        } catch (error) {
          if (!(error instanceof PrivateFolderError)) throw error;
          rejected++;
        }
      }),
      { numRuns: 300 },
    );
    expect(rejected).toBeGreaterThan(100);
  });
});

it("a student's grades don't depend on rows about others", () => {
  const own = {
    'roster.csv': ROSTER,
    'groups.csv': 'lab,group,login\nlab3,g1,ada\n',
    ...resultFiles({ owner: 'g1', at: '2020-02-23T10:00:00Z' }),
  };
  const withOthers = {
    ...own,
    'groups.csv': 'lab,group,login\nlab3,g2,bob\nlab4,g1,Cleo\nlab3,g1,ada\n',
    'extensions.csv': 'lab,login,until,reason\nlab3,bob,2020-03-01T12:00,ill\n',
    'exemptions.csv': 'lab,login,reason\nlab3,Cleo,r\n',
    'marks.csv': 'login,project,exam\nbob,1,2\n',
    'adjustments.csv': `${HEADERS['adjustments.csv']}\n1,bob,lab3,points,-50,r,ta,2020-05-01\n`,
    ...resultFiles({ lab: 'lab4', owner: 'g1', commit: 'e'.repeat(40), at: '2020-04-20T10:00:00Z' }),
  };
  const gradesWith = (files: Record<string, string>) => {
    const { labs, grade } = gradesOf(course2020, bookOf(files).recordOf('ada'));
    return {
      grade: String(grade.grade),
      labs: labs.map(({ line, counted }) => [line.ledger, counted.because]),
    };
  };
  expect(gradesWith(own).grade).toBe('160/9');
  expect(gradesWith(withOthers)).toEqual(gradesWith(own));
});
