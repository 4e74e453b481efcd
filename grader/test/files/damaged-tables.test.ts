import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { addRows, readTable } from '../../src/files/csv.ts';
import { readExport } from '../../src/platforms/canvas/export.ts';
import { readRows } from '../../src/term/grading/batch-rows.ts';
import { errorsOf, folderWith, ROSTER } from '../gradebook/folders.ts';
import { course2020 } from '../gradebook/records.ts';

function read(text: string): { header: string; rows: string[]; errors: string[] } {
  const errors: string[] = [];
  const { header, rows } = readTable(Buffer.from(text), 'x.csv', errors);
  return { header: header.join(), rows: rows.map(({ cells }) => cells.join()), errors };
}

describe('a delimiter without quotes', () => {
  it.each([
    ['Alder, Ann', 'name,studentId,login,email\nAlder, Ann,100101,ann'],
    ['Alder,Ann', 'name,studentId,login,email\nAlder,Ann,100101,ann'],
    ['Alder, Ann', 'name, studentId, login, email\nAlder, Ann, 100101, ann'],
    ['Alder, Ann', 'name,login,section\nAlder, Ann,ann'],
    ['Alder,Ann', 'name,login,section\nAlder,Ann,ann,\nBob,bob,'],
    ['Alder,Ann', 'name,login,email,section\nAlder,Ann,ann,ann@example.edu'],
    ['Alder, Ann', 'login,name,email\nann,Alder, Ann'],
    ['Alder, Ann', 'studentId,name,project,exam\n100101,Alder, Ann,80'],
    ['North, East', 'group,login,lab\nNorth, East,ann'],
    ['ill; see mail', 'lab;reason;login;until\nlab3;ill; see mail;ann'],
    ['80,5', 'login,project,exam\nann,80,5,\nbob,70,'],
  ])('is refused in %j of %j', (value, text) => {
    expect(read(text).errors).toEqual([
      expect.stringContaining(`x.csv, row 2: "${value}" seems to be one value`),
    ]);
  });

  it.each([
    'name,studentId,login,email\n"Alder, Ann",100101,ann',
    'name;login;section\nAlder, Ann;ann',
    'name,login,section\nAnn Alder, ann, A',
    'name,login,section\n"Ann Alder", ann,A',
    'name,login,email\nAnn Alder, ann,ann@example.edu',
    'name,login,email\nAnn Alder,ann,none',
    'last name,first name,login\nAlder, Ann,ann',
    'name,studentId,exam\nAnn Alder,ann,100',
    'lab,login,reason\nlab1,eve, joined late,\nlab1,bob,ill',
    'login,project,exam\nann,80,75,\nbob,70,60,',
  ])('is not suspected in %j', (text) => {
    expect(read(text).errors).toEqual([]);
  });

  it('is not suspected after a row is added to a table whose rows end with a delimiter', () => {
    const path = join(folderWith({ 'x.csv': 'login,a,b\nann,80,75,\n' }), 'x.csv');
    addRows(path, ['login', 'a', 'b'], [{ login: 'bob', a: '1', b: '2' }]);
    expect(read(readFileSync(path, 'utf8')).rows).toEqual(['ann,80,75', 'bob,1,2']);
  });

  it('is refused in a name, in any order of the columns and however the row ends', () => {
    const row = { name: 'Alder, Ann', studentId: '100101', login: 'ann', email: '', section: '' };
    const columns = fc.shuffledSubarray(Object.keys(row), { minLength: 5 });
    fc.assert(
      fc.property(columns, fc.boolean(), (header, isShortened) => {
        const line = header.map((column) => row[column]).join();
        expect(read(`${header}\n${isShortened ? line.replace(/,+$/, '') : line}`).errors).toHaveLength(1);
      }),
    );
  });
});

describe('a rounded id', () => {
  it.each([
    'name,studentId,login\nAnn,2.02611E+11,ann',
    'ID number;exam\n2,02611E+11;50',
    'lab,login,reason\nlab1,2E+11,ill',
    'lab,owner\nlab1,2.02611e11',
    'old,new\n2.02611E+11,ann',
    'identifier,github_username\n2.02611E+11,ann',
  ])('is refused in %j', (text) => {
    expect(read(text).errors).toEqual([
      expect.stringMatching(/^x\.csv, row 2: a spreadsheet has rounded the id/),
    ]);
  });

  it('is not a mark, a phone number or an id with the letter e', () => {
    expect(read('studentId,exam,phone\n2e11,8.55E+01,4.7123E+11').errors).toEqual([]);
  });

  it("is refused in Canvas's gradebook", () => {
    const text = 'Student,ID,SIS User ID\nPoints Possible,,\nAnn,7,2.02611E+11';
    expect(() => readExport(Buffer.from(text), 'x.csv')).toThrow(/row 3: a spreadsheet has rounded/);
  });
});

describe('a header', () => {
  const header = 'studentId,name,project,exam';
  const row = '100101,Ann Alder,80,75';

  it.each([
    `Details,,Values,\n${header}\n${row}`,
    `,,Marks (out of 100),Written\n${header}\n${row}`,
    `Details,Details,Values,Values\n${header}\n${row}`,
    `Spring term\n\nDetails,,Values,\n${header}\n${row}`,
    `Distributed systems, spring 2026\n${`${header}\n${row}`.replaceAll(',', ';')}`,
    `studentId,name,Marks,\n,,project,exam\n${row}`,
    `Student ID,,Marks,\n${header}\n${row}`,
  ])('is found in %j, also after a row is added', (text) => {
    expect(read(text)).toEqual({ header, rows: [row], errors: [] });
    const path = join(folderWith({ 'x.csv': text }), 'x.csv');
    addRows(path, ['studentId', 'name'], [{ studentId: '100102', name: 'Bob' }]);
    expect(read(readFileSync(path, 'utf8'))).toEqual({ header, rows: [row, '100102,Bob,,'], errors: [] });
  });

  it.each([
    `100102,Bob Birch,,\n${header}\n${row}`,
    `S100102,Bob,,\n${header}\n${row}`,
    'Ann Alder,ann,\nname,login,section\nBob Birch,bob,A',
    'Ann Alder,Ann\nname,login\nBob Birch,bob',
    'Ann Alder,,Ann\nname,studentId,login\nBob Birch,100102,bob',
    'Ann,,AnnAlder\nname,studentId,login\nBob,100102,bob',
  ])('is refused below a row that may have data: %j', (text) => {
    expect(read(text).errors).toEqual([expect.stringContaining('row 1: is above the header in row 2')]);
  });

  it('is found in a roster below words that could be a login', () => {
    const text = 'Student details,,Account,\nname,studentId,login,email\nAnn,1,ann,a@b';
    expect(read(text)).toMatchObject({ rows: ['Ann,1,ann,a@b'], errors: [] });
  });

  it("doesn't continue in a student's row with a note beside it", () => {
    expect(read('login,name,\n,Ann Alder,new').rows).toEqual([',Ann Alder,new']);
  });
});

describe('a missing table', () => {
  it.each([
    [{ 'roster (1).CSV': ROSTER }, 'roster (1).CSV is not read: rename it to roster.csv.'],
    [{ 'Roster 2026.XLSX': '' }, 'Roster 2026.XLSX is not read: rename it to roster.xlsx.'],
    [{ 'roster.ods': '' }, 'roster.ods is not read: save it as roster.csv'],
    [{ 'roster.ods': '', 'roster.xls': '' }, 'not read: roster.ods, roster.xls.'],
  ])('is reported with the file that was meant: %#', (files, message) => {
    expect(errorsOf(files)).toContain(message);
  });

  it('is read or named if its name has capitals, depending on the file system', () => {
    expect(errorsOf({ 'roster.CSV': ROSTER })).toMatch(/^$|roster\.CSV is not read: rename it/);
  });

  it('is reported with that file by grading too', () => {
    expect(() => readRows(folderWith({ 'submission.csv': '' }), course2020)).toThrow(
      /submission\.csv is not read/,
    );
  });
});
