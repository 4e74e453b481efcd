import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Authors } from '../../src/platforms/downloads/authors.ts';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { membersOf } from '../../src/term/gradebook/decisions/adjust.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { formatUploads, UPLOADS_FILE } from '../../src/term/gradebook/facts/tables/uploads.ts';
import { OWNER, ownerName } from '../../src/term/names.ts';
import { folderWith, ROSTER } from './folders.ts';
import { course2020 } from './records.ts';

const read = (groups, files = {}) =>
  readBook(folderWith({ 'roster.csv': ROSTER, 'groups.csv': groups, ...files }), course2020);
const ownersIn = ({ work }, id = 'lab3') =>
  Object.fromEntries(work.filter(({ lab }) => lab === id).map(({ owner, members }) => [owner, members]));
const PAIR = 'group,login\nLab Group 1,ada\nlab  group 1,bob\n';
const OWNERS = { 'lab-group-1': ['ada', 'bob'], Cleo: ['Cleo'] };

describe('groups.csv', () => {
  it('holds for all group labs without a column lab', () => {
    const book = read(PAIR);
    expect(book.groups.map(({ lab }) => lab)).toEqual(['lab3', 'lab4', 'lab5']);
    expect(ownersIn(book, 'lab5')).toEqual(OWNERS);
  });

  it('holds back a student whom new groups move away from an earlier upload', () => {
    const note = {
      lab: 'lab3',
      repository: 'uploads/k',
      key: 'k',
      uploader: '',
      authors: ['ada', 'bob'],
      times: [],
      isTimeAssumed: false,
      isLate: false,
      isDraft: false,
    };
    const files = {
      [UPLOADS_FILE]: formatUploads({ uploads: [note], recipients: [] }),
      'submissions.csv':
        'lab,owner,repository,commit,submittedAt,timeSource,sequence\nlab3,Lab Group 1,uploads/k,,2020-02-01T10:00:00Z,push,1\n',
    };
    const moved = (groups) =>
      termOf(read(groups, files)).students.map(({ labs }) =>
        labs[2].blockers.some(({ kind }) => kind === 'group-changed'),
      );
    expect(moved(PAIR)).toEqual([false, false, false]);
    expect(moved(PAIR.replace('1,bob', '2,bob'))).toEqual([false, true, false]);
  });

  it('gives each title a valid name, and keeps a valid one', () => {
    expect(ownerName('Team_A')).toBe('Team_A');
    fc.assert(
      fc.property(fc.string({ unit: 'grapheme', minLength: 1, maxLength: 90, size: 'max' }), (title) =>
        OWNER.test(ownerName(title)),
      ),
      { seed: 1 },
    );
  });

  it('has titles that commands and other tables accept', () => {
    const book = read(PAIR, {
      'repositories.csv': 'lab,owner,repository\nlab3,Old Name,ours\n',
      'renames.csv': 'old,new\nOld Name,Lab Group 1\n',
    });
    expect(membersOf(book, 'Lab Group 1', 'lab3')).toEqual(['ada', 'bob']);
    expect(book.assignedRepository('lab3', 'lab-group-1')).toBe('ours');
  });

  it.each([
    ['Canvas', 'Lab Group 1', 'labgroup1'],
    ['Moodle', 'Rød & blå', 'Rød amp; blå'],
  ])('finds the upload that %s names after "%s"', (platform, title, name) => {
    const authors = new Authors(read(`group,login\n${title},ada\n${title},bob\n`), 'lab3', []);
    expect(authors.of({ platform, name, id: '7' }).work.members).toEqual(['ada', 'bob']);
  });

  it.each([
    ['Team A,ada\nteam-a,bob', /row 3: .*row 2.* both be called team-a/],
    ['Bob!,ada', /row 2: "bob" is the login/],
    ['#N/A,ada', /row 2: "#N\/A" is not a group name/],
    ['-,ada', /row 2: "-" is not a group name/],
    ['a,ada\nb,ada', /row 3: ada already has a group in .*row 2(?!.*already)/s],
  ])('rejects %j', (rows, error) => {
    expect(() => read(`group,login\n${rows}\n`)).toThrow(error);
  });
});

describe("Canvas's export of groups", () => {
  const EXPORT = `name,canvas_user_id,user_id,login_id,sections,group_name,canvas_group_id,group_id
"Lovelace, Ada",11,01001,al@uni.example,A,Lab Group 1,70,
"Byzantine, Bob",12,01002,bb@uni.example,A,Lab Group 1,70,
"Crash, Cleo",13,01003,cc@uni.example,B,,,
"Guest, Gil",14,01004,gg@uni.example,B,,,
"Student, Test",15,,f00d,A and B,Lab Group 1,70,
`;

  it.each([
    ['studentId', '1001', '1002'],
    ['canvasId', '11', '12'],
    ['sisLogin', 'AL@uni.example', 'bb@uni.example'],
    ['email', 'al@uni.example', 'bb@uni.example'],
    ['name', 'Ada Lovelace', 'Bob Byzantine'],
  ])("is matched by the roster's %s", (column, ada, bob) => {
    const book = read(EXPORT, { 'roster.csv': `login,${column}\nada,${ada}\nbob,${bob}\nCleo,\n` });
    expect(ownersIn(book)).toEqual(OWNERS);
    expect(book.ignored()).toEqual([]);
  });

  it('needs only one id of the student and of the group', () => {
    expect(
      ownersIn(read('user_id,login_id,group_name,canvas_group_id\n1001,,Lab Group 1,70\n,bob,,70\n')),
    ).toEqual(OWNERS);
  });

  it.each([
    ['has left', { 'left.csv': 'login\nbob\n' }],
    ['has no login', { 'roster.csv': ROSTER.replace(',bob,', ',,') }],
  ])('skips a student who %s', (_, files) => {
    expect(ownersIn(read(EXPORT, files))).toEqual({ ...OWNERS, 'lab-group-1': ['ada'] });
  });

  it.each([
    ['a namesake with another id', '01002', '2002', /row 3: "Byzantine, Bob" is not in the roster/],
    ['the ids of two students', 'bb@uni.example', 'cleo@example.org', /row 3: .* fits bob and Cleo/],
    ['two groups with one title', 'B,,,', 'B,Lab Group 1,71,', /row 4: .* both be called/],
  ])('rejects %s', (_, old, next, error) => {
    expect(() => read(EXPORT.replace(old, next))).toThrow(error);
  });
});
