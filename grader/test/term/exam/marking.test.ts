import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { gradesOf } from '../../../src/course/policy/grades/grades.ts';
import { importMarks, writeMarkingSheet } from '../../../src/term/exam/marking.ts';
import { adjust } from '../../../src/term/gradebook/decisions/adjust.ts';
import { readBook } from '../../../src/term/gradebook/facts/book/book.ts';
import { reasonForStudent } from '../../../src/term/gradebook/facts/tables/adjustment-rows.ts';
import { folderWith, resultFiles } from '../../gradebook/folders.ts';
import { course2020 } from '../../gradebook/records.ts';

const NOW = '2020-04-23T10:00:00Z';
const HEADER = 'packet,name,outcome,points,reason,by,at\n';
let folder: string;
let sheet: string;

beforeEach(() => {
  folder = folderWith({
    'roster.csv': 'login\nada\nbob\nfred\n',
    'groups.csv': 'lab,group,login\nlab4,north,ada\nlab4,north,bob\nlab4,south,fred\n',
    ...resultFiles(
      { lab: 'lab4', owner: 'north', at: '2020-03-19T22:30:00Z' },
      { lab: 'lab4', owner: 'south', at: '2020-03-19T22:30:00Z' },
    ),
  });
  sheet = join(folder, 'marking.csv');
});

const read = (path: string) => readFileSync(path, 'utf8');

describe('writing the marking sheet', () => {
  const packet = (id: string, name: string) => ({ id, student: { name } });
  const packets = [
    packet('lab4/north/ada', 'Ada Lovelace'),
    packet('lab4/north/bob', '=HYPERLINK("evil")'),
    packet('lab4/south/fred', '-Fred, the "first"'),
  ];

  it('adds a row for each packet and escapes formulas', () => {
    writeMarkingSheet(sheet, packets);
    expect(read(sheet)).toBe(
      `${HEADER.trim()},comment\nlab4/north/ada,Ada Lovelace,,,,,,\nlab4/north/bob,"'=HYPERLINK(""evil"")",,,,,,\nlab4/south/fred,"'-Fred, the ""first""",,,,,,\n`,
    );
  });

  it('appends only new packets, in the format of the file', () => {
    const existing =
      '\uFEFFroom;Packet;name;points;outcome;reason;by;at\r\nB12;lab4/north/ada;"Ada ""A"" L";-12.5;;"=late; again";Cleo;\r\n;lab4/north/eve;;;;;;';
    writeFileSync(sheet, existing);
    const expected = `${existing}\r\n;lab4/north/bob;"'=HYPERLINK(""evil"")";;;;;\r\n;lab4/south/fred;"'-Fred, the ""first""";;;;;\r\n`;
    for (const _ of ['once', 'twice']) {
      writeMarkingSheet(sheet, packets);
      expect(read(sheet)).toBe(expected);
    }
  });

  it('rejects another CSV file and leaves it unchanged', () => {
    writeFileSync(sheet, 'student,mark\nada,1\n');
    expect(() => writeMarkingSheet(sheet, packets)).toThrow(/packet/);
    expect(read(sheet)).toBe('student,mark\nada,1\n');
  });
});

describe('importing the marking sheet', () => {
  /** Imports a sheet with these rows. Returns the new adjustments, and the messages about skipped marks. */
  function importRows(...rows: string[]) {
    writeFileSync(sheet, `${HEADER}${rows.join('\n')}\n`);
    const { rows: added, skipped } = importMarks(folder, course2020, sheet, NOW);
    return {
      added: added.map(({ id, kind, value }) =>
        [id, kind, value]
          .join(' ')
          .trim()
          .replace(/-[0-9a-f]{12}| a{40}/g, ''),
      ),
      skipped,
    };
  }

  const lab4Of = (login: string) => {
    const record = readBook(folder, course2020).recordOf(login);
    const lab4 = gradesOf(course2020, record).labs.find(({ lab }) => lab === 'lab4');
    return { passed: lab4?.passed, points: lab4?.adjustment.points.toNumber() };
  };

  const record = (login: string, kind: 'oral-not-passed' | 'points' | 'revoke', value = '') =>
    adjust(folder, course2020, [{ login, lab: 'lab4', kind, value, reason: 'by hand', by: 'Dora', at: NOW }]);

  it('records exams and points', () => {
    importRows(
      'lab4/north/ada,,passed,,,,',
      'lab4/north/bob,,not passed,,could not explain it,Cleo,2020-04-22T10:00:00Z',
      'lab4/south/fred,,,-12.5,copied handlePromise,Cleo,',
    );
    expect(readBook(folder, course2020).adjustments).toMatchObject([
      { login: 'ada', kind: 'oral-passed', value: 'a'.repeat(40) },
      { login: 'bob', lab: 'lab4', kind: 'oral-not-passed', by: 'Cleo', at: '2020-04-22T10:00:00Z' },
      { login: 'fred', kind: 'points', value: '-12.5', reason: 'copied handlePromise', at: NOW },
    ]);
    expect(lab4Of('bob').passed).toBe(false);
  });

  it('follows changes of the outcome, and records each only once', () => {
    const failed = 'lab4/north/bob,,not-passed,,first attempt,Cleo,';
    const passed = 'lab4/north/bob,,passed,,second attempt,Cleo,';
    expect(importRows(failed).added).toEqual(['oral1 oral-not-passed']);
    expect(importRows(failed).added).toEqual([]);
    expect(importRows(passed).added).toEqual(['oral2 oral-passed']);
    expect(lab4Of('bob').passed).toBe(true);
    expect(importRows(passed).added).toEqual([]);
    expect(importRows(failed).added).toEqual(['oral3 oral-not-passed']);
  });

  it('replaces changed points', () => {
    expect(importRows('lab4/south/fred,,,-12.5,copied,Cleo,').added).toEqual(['oral1 points -12.5']);
    expect(importRows('lab4/south/fred,,,-10,copied less,Cleo,').added).toEqual([
      'oral2 revoke oral1',
      'oral3 points -10',
    ]);
    expect(importRows('lab4/south/fred,,,-10.0,the same points,Dora,').added).toEqual([]);
    expect(importRows('lab4/south/fred,,passed,,,,').added).toEqual([
      'oral4 oral-passed',
      'oral5 revoke oral3',
    ]);
    expect(lab4Of('fred').points).toBe(0);
    importRows('lab4/south/fred,,passed,-10,after all,Cleo,');
    expect(lab4Of('fred').points).toBe(-10);
  });

  it('keeps adjustments and revocations that staff recorded separately', () => {
    record('fred', 'points', '3');
    const row = 'lab4/south/fred,,not-passed,-5,copied,Cleo,';
    expect(importRows(row).added).toEqual(['oral1 oral-not-passed', 'oral2 points -5']);
    record('fred', 'revoke', 'oral1');
    record('fred', 'revoke', 'oral2');
    expect(importRows(row)).toEqual({
      added: [],
      skipped: [expect.stringMatching(/a3-.*oral1/), expect.stringMatching(/a4-.*oral2/)],
    });
    expect(lab4Of('fred')).toEqual({ passed: true, points: 3 });
    // A changed row counts again.
    importRows('lab4/south/fred,,passed,-2,a smaller copy,Cleo,');
    expect(lab4Of('fred').points).toBe(1);
  });

  it('leaves the lab part open until a required exam is passed', () => {
    const course = {
      ...course2020,
      oralExamRequired: true,
      labs: course2020.labs.filter(({ id }) => id === 'lab4'),
    };
    const labPart = () => gradesOf(course, readBook(folder, course2020).recordOf('bob')).labPartPassed;
    const after = (outcome) => importRows(`lab4/north/bob,,${outcome},,why,Cleo,`) && labPart();
    expect([labPart(), ...['absent', 'not-passed', 'passed'].map(after)]).toEqual([
      undefined,
      undefined,
      false,
      true,
    ]);
  });

  it("keeps the examiner's remarks from the student", () => {
    importRows('lab4/north/bob,,not-passed,-5,never read it,Cleo,');
    expect(readBook(folder, course2020).adjustments.map(reasonForStudent)).toEqual(['', 'oral exam']);
  });

  it('removes the apostrophes that protect cells from being read as formulas', () => {
    importRows("lab4/south/fred,,,'-12.5,'=copied,'@Cleo,");
    expect(readBook(folder, course2020).adjustments).toMatchObject([
      { value: '-12.5', by: '@Cleo', reason: '=copied' },
    ]);
    expect(() => importRows("lab4/north/ada,,'passed,,,,")).toThrow(/"'passed"/);
  });

  it('records nothing if a row is invalid, and lists all errors', () => {
    const rows = [
      'lab4/north/ada,,not-passed,,late,Cleo,',
      'lab4/north/eve,,passed,,,,',
      'lab4/north/bob,,maybe,,,,',
      'lab4/south/fred,,not-passed,,,Cleo,',
      'lab4/north/ada,,passed,ten,,Cleo,',
    ];
    expect(() => importRows(...rows)).toThrow(
      /row 3: .*"lab4\/north\/eve"[\s\S]*row 4: .*"maybe"[\s\S]*row 5: .*"reason"[\s\S]*row 6: .* row 2[\s\S]*row 6: points/,
    );
    expect(readBook(folder, course2020).adjustments).toEqual([]);
  });
});
