import { describe, expect, it } from 'vitest';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { adjust, membersOf } from '../../src/term/gradebook/decisions/adjust.ts';
import { openAnomalies } from '../../src/term/gradebook/decisions/confirm.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { storeCollected } from '../../src/term/gradebook/facts/store/from-github.ts';
import { misnamedFiles } from '../../src/term/gradebook/folder/misnamed-files.ts';
import { termFiles } from '../../src/term/gradebook/personal-data/archive.ts';
import { needsRelease, release } from '../../src/term/gradebook/release/release.ts';
import { confirm } from './confirm.ts';
import { errorsOf, type FileContents, folderWith, ROSTER, resultFiles, writeInto } from './folders.ts';
import { course2020 } from './records.ts';

const RECORD = { lab: 'lab3', by: 'ta', at: '2020-03-01T10:00:00Z' };
const extensions = (...dates: string[]) => ({
  'extensions.csv': `lab,login,until,reason\n${dates.map((date) => `3,ada,${date}T23:59,ill\n`).join('')}`,
});

/** Ada is late, and the group of Bob and Cleo is on time. */
function term(files: FileContents = {}) {
  const folder = folderWith({
    'roster.csv': ROSTER,
    'groups.csv': 'lab,group,login\n3,north,bob\n3,north,cleo\n',
    ...resultFiles(
      { at: '2020-02-22T10:00:00Z' },
      { owner: 'north', commit: 'b'.repeat(40), at: '2020-02-10T10:00:00Z' },
    ),
    ...files,
  });
  const book = () => readBook(folder, course2020);
  return {
    folder,
    book,
    released: () => release(book(), { ...RECORD, reveal: false }).release,
    kinds: (login: string) => openAnomalies(book(), login, 'lab3').map(({ kind }) => kind),
  };
}

describe('anomalies', () => {
  it.each([
    [['2019-02-25'], ['idle-extension'], ['ada']],
    [['2021-02-25'], ['distant-extension'], ['ada']],
    [['2020-02-27', '2020-02-25'], ['idle-extension'], []],
    [['2020-02-25', '2020-02-27'], [], []],
  ])('of extensions until %j are %j', (dates, expected, held) => {
    const { kinds, released } = term(extensions(...dates));
    expect([kinds('ada'), released().held]).toEqual([expected, held]);
  });

  it('leave an unchanged release as it is', () => {
    const { folder, kinds, released } = term();
    released();
    writeInto(folder, extensions('2019-02-25'));
    expect([kinds('ada'), released().held]).toEqual([['idle-extension'], []]);
  });

  it('keep a released score from vanishing until staff confirm it', () => {
    const { folder, book, released } = term();
    released();
    writeInto(folder, { 'groups.csv': 'lab,group,login\n3,north,cleo\n' });
    expect(released().held).toEqual(['bob']);
    confirm(book(), ['bob'], { ...RECORD, reason: 'did not take part' });
    expect(released().scores?.bob).toEqual({ verdict: 'too-few-points' });
    storeCollected(folder, { accounts: [{ login: 'ada', studentId: '', email: '' }] });
    expect(termFiles(folder)).toEqual(expect.arrayContaining(['confirmations.csv', 'collected.json']));
  });

  it('hold back a new login until renames.csv gives it the work, rows and releases of the old one', () => {
    const { folder, book, released } = term(extensions('2020-02-25'));
    released();
    writeInto(folder, { 'roster.csv': ROSTER.replace(',ada,', ',Countess,') });
    expect(released().held).toEqual(['countess']);
    writeInto(folder, { 'renames.csv': 'old,new\nada,countes\n' });
    expect(book().warnings()).toMatchObject([{ text: expect.stringContaining('renames.csv, row 2') }]);
    writeInto(folder, { 'renames.csv': 'old,new\nada,lady\nlady,countess\n' });
    expect(needsRelease(termOf(book()), 'lab3')).toBe(false);
    expect(released().scores?.countess).toEqual({ points: '80', verdict: 'passed' });
  });
});

describe('a student who leaves', () => {
  it('becomes a note, and the others keep their grades', () => {
    const { folder, book, released } = term();
    adjust(folder, course2020, [{ ...RECORD, login: 'bob', kind: 'points', value: '5', reason: 'bonus' }]);
    writeInto(folder, { 'roster.csv': ROSTER.replace(/^Bob.*\n/m, '') });
    expect(book().ignored()).toEqual([expect.stringMatching(/^bob .*groups.csv.*adjustments.csv/)]);
    expect(released()).toMatchObject({ held: [], scores: { cleo: { points: '80' } } });
  });

  it('is not left out of a group adjustment if only the login changed', () => {
    const { folder, book } = term({ 'roster.csv': ROSTER.replace(',bob,', ',rob,') });
    storeCollected(folder, { accounts: [{ login: 'bob', studentId: '1002', email: '' }] });
    expect(membersOf(book(), 'north', 'lab3')).toEqual(['rob', 'Cleo']);
    writeInto(folder, { 'renames.csv': 'old,new\nbob,rob\n' });
    expect(membersOf(book(), 'north', 'lab3')).toEqual(['rob', 'Cleo']);
  });

  it('can have rows under an earlier login', () => {
    const files = { 'roster.csv': 'login\nbob\n', 'renames.csv': 'old,new\nada,eda\n' };
    expect(errorsOf({ ...files, ...extensions('2020-02-25'), 'left.csv': 'login\neda\n' })).toBe('');
  });

  it('must be in left.csv if the login could be a typo', () => {
    const files = { 'roster.csv': 'login\nadda\n', ...extensions('2020-02-25') };
    expect(errorsOf(files)).toContain('left.csv');
    expect(errorsOf({ ...files, 'left.csv': 'login\nAda\n' })).toBe('');
  });
});

describe('files in the private folder', () => {
  it.each([
    'extension.csv',
    'extensions (1).csv',
    'Copy of extensions.xlsx',
    'extentions.csv',
    'extensions.csv.txt',
    'extensions.ods',
    'extensions.xls',
    'extensions',
  ])('%s is taken for extensions.csv', (name) => {
    expect(misnamedFiles(folderWith({ [name]: '' }))).toEqual([{ name, expected: 'extensions.csv' }]);
  });

  it.each([
    'extensions.xlsx',
    '~$extensions.xlsx',
    'roster.csv~',
    'canvas-export.csv',
    'grades.csv',
    'classroom_roster.csv',
    'course notes.txt',
    'released-course.json',
    'repositories/x',
  ])('%s is not reported', (name) => {
    expect(misnamedFiles(folderWith({ [name]: '' }))).toEqual([]);
  });
});
