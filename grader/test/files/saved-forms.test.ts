import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { utils, type WorkSheet, write } from '@e965/xlsx';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { addRows, readTable } from '../../src/files/csv.ts';
import { readExport } from '../../src/platforms/canvas/export.ts';
import { readPolicy } from '../../src/term/gradebook/facts/rules/policy.ts';
import { termFiles } from '../../src/term/gradebook/personal-data/archive.ts';
import { planPurge } from '../../src/term/gradebook/personal-data/purge.ts';
import { bookOf, errorsOf, folderWith, ROSTER } from '../gradebook/folders.ts';
import { course2020 } from '../gradebook/records.ts';

const sheet = (...rows: unknown[][]) => utils.aoa_to_sheet(rows);
const number = (v: number, z: string) => ({ t: 'n', v, z });
const utf16 = (text: string) => Buffer.from(`\uFEFF${text}`, 'utf16le');
const cellsOf = (bytes: Buffer) => readTable(bytes, 'x.xlsx', []).rows.map(({ cells }) => cells);

function workbook(Sheets: Record<string, WorkSheet>, date1904 = false): Buffer {
  return write(
    { SheetNames: Object.keys(Sheets), Sheets, Workbook: { WBProps: { date1904 } } },
    { type: 'buffer' },
  );
}

/** As XlsxWriter saves formulas. */
function uncomputed(bytes: Buffer): Uint8Array {
  const files = unzipSync(bytes);
  const book = strFromU8(files['xl/workbook.xml']).replace(
    '</workbook>',
    '<calcPr fullCalcOnLoad="1"/></workbook>',
  );
  return zipSync({ ...files, 'xl/workbook.xml': strToU8(book) });
}

const extensions = (...days: number[]) =>
  sheet(
    ['lab', 'login', 'until', 'reason'],
    ...days.map((day) => [3, 'ada', number(day + 0.99930555, 'm/d/yy h:mm'), 'ill']),
  );
const MARCH_2 = 43892;

describe('a roster', () => {
  const clean = 'login,name\nann_uni,Ånn Alder\nbob,Bob\n';
  it.each(
    Object.entries({
      'an underscore in a login': clean,
      'mixed line ends': clean.replace('\n', '\r\n'),
      'UTF-16 and tabs': utf16(clean.replaceAll(',', '\t')),
      'big-endian UTF-16': utf16(clean).swap16(),
      'a title': `Spring term\n\n${clean.replaceAll(',', ';')}`,
      'a repeated header': clean.replace('bob', '\uFEFFlogin,name\nbob'),
      'invisible spaces': clean.replace('bob', '\u00a0bob\u200b'),
      'protected text': clean.replace('bob', '="bob"'),
      'nicknames from Classroom':
        'identifier,github_username,name\nÅnn Alder,ann_uni,pixelfox\n1002,bob,Bob\n',
    }),
  )('is read with %s', (_, content) => {
    expect(bookOf({ 'roster.csv': content }).students).toMatchObject([
      { login: 'ann_uni', name: 'Ånn Alder' },
      { login: 'bob', name: 'Bob' },
    ]);
  });
});

describe('an unreadable table', () => {
  const others = {
    'roster.csv': ROSTER,
    'groups.csv': 'lab,group,login\nlab3,north,ada\n',
    'choices.csv': 'lab,owner,commit,reason\nlab3,north,abcdef1,asked\n',
  };
  const bomb = Buffer.from(zipSync({ 'a.xml': Buffer.from('a') }, { level: 0 }));
  bomb.writeUInt32LE(2 ** 30, bomb.indexOf('PK\x01\x02') + 24);
  it.each([
    [/not UTF-8.*line 2/, 'roster.csv', Buffer.from('login,name\nada,Åda', 'latin1')],
    [/row 1: is above the header in row 2/, 'roster.csv', 'ada,Ada L\nlogin,name\nbob,Bob'],
    [/"login" is missing/, 'roster.csv', 'ada,Ada L\nbob,Bob'],
    [/row 2: a spreadsheet has rounded/, 'roster.csv', 'studentId,login\n2.02611E+11,ada'],
    [
      /row 2: a spreadsheet has rounded/,
      'marks.xlsx',
      workbook({ a: sheet(['studentId', 'project', 'exam'], [2026110000000010, 5, 5]) }),
    ],
    [/in one cell/, 'roster.csv', '"login,name"\n"ada,Ada"'],
    [/merge conflict/, 'groups.csv', 'lab,group,login\n<<<<<<< HEAD\n=======\n>>>>>>> main'],
    [/both exist/, 'roster.xlsx', workbook({ a: sheet(['login'], ['ada']) })],
    [/several sheets/, 'extensions.xlsx', workbook({ a: extensions(), b: extensions() })],
    [/damaged/, 'extensions.xlsx', workbook({ a: extensions() }).subarray(0, 500)],
    [/too large/, 'marks.xlsx', bomb],
    [/A2: the formula/, 'marks.xlsx', workbook({ a: sheet(['exam'], [{ t: 'n', f: '1+1' }]) })],
    [
      /A2: the formula/,
      'marks.xlsx',
      uncomputed(workbook({ a: sheet(['exam'], [{ t: 'n', f: '1+1', v: 0 }]) })),
    ],
  ])('causes only the message %s', (message, file, content) => {
    // Bad marks don't stop the reading, so the choice of an ungraded commit would be an error of its own.
    const beside = file === 'marks.xlsx' ? { 'roster.csv': ROSTER } : others;
    expect(
      errorsOf({ ...beside, [file]: content })
        .split('\n')
        .slice(1),
    ).toEqual([expect.stringMatching(message)]);
  });
});

describe('a workbook', () => {
  const roster = workbook({ a: sheet(['login'], ['ada']) });

  it.each([false, true])('has the dates that it shows (from 1904: %s)', (is1904) => {
    const bytes = workbook(
      { Notes: sheet(['x']), Extensions: extensions(MARCH_2 - (is1904 ? 1462 : 0)) },
      is1904,
    );
    expect(
      bookOf({ 'roster.xlsx': roster, 'extensions.xlsx': bytes }).recordOf('ada').extensions,
    ).toMatchObject([{ lab: 'lab3', until: '2020-03-02T23:59', source: 'extensions.xlsx, row 2' }]);
  });

  it('keeps percentages, leading zeros and errors', () => {
    const a = sheet(
      ['a', 'b', 'c', 'd'],
      [number(0.855, '0%'), number(7, '000'), 0.1 + 0.2, { t: 'e', v: 0x2a }],
    );
    expect(cellsOf(workbook({ a }))).toEqual([['85.5%', '007', '0.3', '#N/A']]);
  });

  it('skips a sheet with notes', () => {
    expect(cellsOf(workbook({ a: sheet(['Read me']), b: sheet(['login'], ['ada']) }))).toEqual([['ada']]);
  });

  it('can stay next to the CSV file that was saved from it', () => {
    const files = { 'roster.xlsx': roster, 'extensions.xlsx': workbook({ a: extensions(MARCH_2) }) };
    const errorsWith = (day: string) =>
      errorsOf({ ...files, 'extensions.csv': `lab;login;until;reason\n3;ada;${day} 23:59;ill` });
    expect(errorsWith('02.03.2020')).toBe('');
    expect(errorsWith('03.03.2020')).toContain('differ');
  });

  it('repeats a merged cell in each row', () => {
    const a = sheet(['group', 'login'], ['north', 'ada'], [null, 'bob']);
    a['!merges'] = [utils.decode_range('A2:A3')];
    expect(cellsOf(workbook({ a }))[1]).toEqual(['north', 'bob']);
  });

  it('is archived and purged, but never rewritten', () => {
    const files = {
      'extensions.xlsx': workbook({ a: extensions(MARCH_2, MARCH_2 + 9) }),
      'roster.xlsx': roster,
    };
    const folder = folderWith(files);
    expect(termFiles(folder)).toEqual(Object.keys(files));
    expect(planPurge(folder, '2021-01-01', course2020).paths).toEqual(['extensions.xlsx', 'roster.xlsx']);
    expect(() => planPurge(folder, '2020-03-05', course2020)).toThrow(/Save it as extensions\.csv/);
    expect(() => addRows(join(folder, 'roster.csv'), ['login'], [{ login: 'bob' }])).toThrow(/roster\.xlsx/);
    expect(existsSync(join(folder, 'roster.csv'))).toBe(false);
  });
});

it('keeps the title of a table, and adds the columns that new rows need', () => {
  const path = join(folderWith({ 'x.csv': 'My list\na;b\n1;2\n' }), 'x.csv');
  addRows(path, ['a', 'c', 'd'], [{ a: '3', c: '4' }]);
  expect(readFileSync(path, 'utf8')).toBe('My list\na;b;c\n1;2\n3;;4\n');
});

it('reads adjustments that a spreadsheet has saved', () => {
  const text = 'id;login;lab;kind;value;reason;by;at\n1;ada;Lab 3;Points;+2,5;r;ta;01.05.2020';
  expect(bookOf({ 'roster.csv': ROSTER, 'adjustments.csv': text }).adjustments).toMatchObject([
    { kind: 'points', value: '2.5', at: '2020-05-01' },
  ]);
});

it('reads course.json with a byte order mark, and in UTF-16', () => {
  const text = JSON.stringify(course2020);
  for (const content of [`\uFEFF${text}`, utf16(text)])
    expect(readPolicy(folderWith({ 'course.json': content })).course).toEqual(course2020);
});

it('restores the names, order and ids of an edited Canvas export', () => {
  const edited = readExport(utf16('Lab 1 (5),id,STUDENT\n100,,Points Possible\n,12.0,Ada\n'), 'x.csv');
  expect(edited.format([0], new Map([[2, new Map([[0, '85']])]]))).toBe(
    '\uFEFFStudent,ID,Lab 1 (5)\nPoints Possible,,100\nAda,12,85\n',
  );
});
