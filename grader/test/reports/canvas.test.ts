import { describe, expect, it } from 'vitest';
import { canvasForDeadline } from '../../src/cli/staff/term/canvas.ts';
import { fillCanvas } from '../../src/platforms/canvas/fill.ts';
import { parseNumber } from '../../src/platforms/canvas/numbers.ts';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { folderWith, ROSTER, resultFiles } from '../gradebook/folders.ts';
import { course2020, oslo } from '../gradebook/records.ts';

const RELEASE = { by: 'ta', at: '2020-05-01T10:00:00Z', reveal: false };
const releasesOf = (labs: readonly string[]) =>
  labs.map((lab) => `${JSON.stringify({ lab, ...RELEASE })}\n`).join('');

const ADJUSTMENTS = 'id,login,lab,kind,value,reason,by,at\n';

/** Ada has 90 points in lab 1 and 80 in lab 3. Bob has 40 in lab 1 and is exempt from lab 4. Cleo has 67 in lab 4. */
function term(files: Record<string, string> = {}, course = course2020) {
  const folder = folderWith({
    'roster.csv': ROSTER,
    'exemptions.csv': 'lab,login,reason\nlab4,bob,did it\n',
    'releases.jsonl': releasesOf(['lab1', 'lab3', 'lab4']),
    ...resultFiles(
      { lab: 'lab1', owner: 'ada', at: oslo('2020-01-20T12:00'), points: 90 },
      { lab: 'lab1', owner: 'bob', at: oslo('2020-01-20T12:00'), points: 40 },
      { lab: 'lab3', owner: 'ada', at: oslo('2020-02-20T12:00'), points: 80 },
      { lab: 'lab4', owner: 'Cleo', at: oslo('2020-03-20T12:00'), points: 67 },
    ),
    ...files,
  });
  return termOf(readBook(folder, course));
}

interface Options {
  /** Files of the private folder. */
  readonly files?: Record<string, string>;
  readonly columns?: Record<string, string>;
}

const encode = (text: string) => new TextEncoder().encode(text);

function fill(csv: string, { files, columns = {} }: Options = {}) {
  return fillCanvas(term(files), encode(csv), 'export.csv', new Map(Object.entries(columns)));
}

/** An export with these assignments and rows. */
const exportOf = (assignments: string, rows: string, pointsPossible = '100') =>
  `Student,ID,SIS User ID,SIS Login ID,Section,${assignments}\n    Points Possible,,,,,${pointsPossible}\n${rows}`;

// As Canvas writes it: byte order mark, CRLF, a row of posting policies, read-only columns, a test student, quoted cells,
// and a thousands separator.
const EXPORT = `\uFEFFStudent,ID,SIS User ID,SIS Login ID,Section,Lab 1 (501),Lab 3 (503),"Lab 4: ""Single-decree Paxos"" (504)",Lab 5 (505),Essay (599),Current Score,Final Grade\r
,,,,,,Manual Posting,,,,,\r
    Points Possible,,,,,1.00,100.00,10.00,100.00,"1,000.00",(read only),(read only)\r
"Lovelace, Ada",77001,1001,ada@example.org,"A, B and C",,,5.00,50.00,"1,000.00",88.5,\r
"Byzantine, ""Bob""",77002,1002,bob@example.org,A,1.00,33.00,,,,12.0,\r
"Crash, Cleo",77003,1003,cleo@example.org,B,,,3.00,,,,\r
"Nobody, Known",77009,9999,nobody@example.org,B,,,,,,,\r
"Student, Test",77010,,f00ba4,A,,,,,,,\r
`;

describe('filling in a Canvas export', () => {
  it('writes only identifying columns, and rows and columns with released scores', () => {
    const filled = fill(EXPORT);
    expect(filled).toMatchObject({ written: 5, kept: 0, copiedCount: 4 });
    expect(filled.text).toBe(
      `\uFEFFStudent,ID,SIS User ID,SIS Login ID,Section,Lab 1 (501),Lab 3 (503),"Lab 4: ""Single-decree Paxos"" (504)"\r
    Points Possible,,,,,1.00,100.00,10.00\r
"Lovelace, Ada",77001,1001,ada@example.org,"A, B and C",1,80,5.00\r
"Byzantine, ""Bob""",77002,1002,bob@example.org,A,0,33.00,EX\r
"Crash, Cleo",77003,1003,cleo@example.org,B,,,6.7\r
`,
    );
  });

  it('copies no cell into a file with one lab', () => {
    const filled = fillCanvas(term(), encode(EXPORT), 'export.csv', new Map(), ['lab3']);
    expect(filled.copiedCount).toBe(0);
    expect(filled.text.split('\r\n').slice(2)).toEqual([expect.stringMatching(/Ada.*C",80$/), '']);
  });

  it('fills an export with separate first and last names', () => {
    const csv =
      'LastName,FirstName,ID,SIS User ID,SIS Login ID,Integration ID,Section,Lab 3 (5)\nPoints Possible,,,,,,,100\nL,Ada,5,1001,,x,A,';
    expect(fill(`${csv}\n`).text).toBe(`${csv}80\n`);
  });

  it('reports a score that Canvas would discard', () => {
    const filled = fill(exportOf('Lab 3 (5)', 'A,5,1001,,A,N/A\n'));
    expect(filled).toMatchObject({ written: 0, undeliveredCount: 1 });
    expect(filled.skipped).toContainEqual(expect.stringMatching(/^ada, lab 3: .*N\/A/));
  });

  it('checks the export of a deadline before there are grades', () => {
    const canvas = `${folderWith({ 'e.csv': exportOf('Third (5)', '') })}/e.csv`;
    expect(() => canvasForDeadline({ canvas }, course2020, ['lab3'])).toThrow(/lab 3: not in the export/);
    expect(canvasForDeadline({ canvas, column: ['lab3=Third (5)'] }, course2020, ['lab3'])).toBeDefined();
  });

  it('changes nothing the second time', () => {
    const once = fill(EXPORT);
    expect(fill(once.text)).toMatchObject({ written: 0, kept: 5, text: once.text });
  });

  it('lists missing assignments, unreleased labs, unknown students and those without a score', () => {
    expect(fill(EXPORT).skipped).toEqual([
      expect.stringMatching(/^lab 2/),
      expect.stringMatching(/^lab grade/),
      expect.stringMatching(/^lab 5: .*not released/),
      expect.stringMatching(/^row 7/),
      expect.stringMatching(/^Cleo, lab 1: no score .*empty/),
      expect.stringMatching(/^bob, lab 3: .*keeps 33/),
      expect.stringMatching(/^Cleo, lab 3: no score .*empty/),
      expect.stringMatching(/^ada, lab 4: .*keeps 5/),
    ]);
  });

  it('keeps the delimiter and the decimal comma', () => {
    const semicolons =
      'Student;ID;SIS User ID;SIS Login ID;Section;Lab 4 (504)\n    Points Possible;;;;;10,00\nCrash, Cleo;1;1003;;B;2,50\n';
    expect(fill(semicolons).text).toBe(semicolons.replace('2,50', '6,7'));
    const quoted = exportOf('Lab 4 (504)', '"Crash, Cleo",1,1003,,B,\n', '"10,00"');
    expect(fill(quoted).text).toBe(quoted.replace(',B,\n', ',B,"6,7"\n'));
  });

  it('writes no thousands separators', () => {
    const csv = exportOf('Lab 3 (503)', '"Lovelace, Ada",1,1001,,A,"1,234.00"\n', '"10,000.00"');
    expect(fill(csv).text).toContain(',A,8000\n');
  });

  it('reads thousands separators in an export with decimal commas', () => {
    const csv =
      'Student;ID;SIS User ID;SIS Login ID;Section;Lab 3 (503);Lab 4 (504)\n    Points Possible;;;;;1.000;10,00\nA;5;1001;;A;800;\nCrash, Cleo;1;1003;;B;;2,50\n';
    expect(fill(csv)).toMatchObject({ text: csv.replace('2,50', '6,7'), kept: 1 });
  });

  it('lists replaced scores', () => {
    const csv = EXPORT.replace('"A, B and C",,', '"A, B and C",0.50,').replace('B,,,3.00', 'B,,,7 (late)');
    expect(fill(csv).replaced).toEqual([
      'ada, lab 1: 0.50 → 1',
      'bob, lab 1: 1.00 → 0',
      'Cleo, lab 4: 7 (late) → 6.7',
    ]);
  });

  it('keeps EX', () => {
    const csv = EXPORT.replace('"A, B and C",,,', '"A, B and C",,EX,');
    const filled = fill(csv);
    expect(filled.text).toContain('"A, B and C",1,EX,5.00');
    expect(filled.skipped).toContainEqual(expect.stringMatching(/^ada, lab 3: .*EX/));
  });

  it('skips provisional results and open misconduct cases', () => {
    const provisional = resultFiles({
      lab: 'lab3',
      owner: 'ada',
      at: oslo('2020-02-20T12:00'),
      points: 80,
      more: { provisional: true },
    });
    const filled = fill(EXPORT, { files: provisional });
    expect(filled.text).toContain('"A, B and C",1,5.00');
    expect(filled.skipped).toContainEqual(expect.stringMatching(/^ada, lab3: the score is not final/));
    const misconduct = `${ADJUSTMENTS}1,ada,,misconduct,,r,ta,2020-05-01\n`;
    expect(fill(EXPORT, { files: { 'adjustments.csv': misconduct } }).written).toBe(3);
  });

  it.each([
    ['writes a score that is still the released one', { points: '80' }, 1, []],
    ['writes the released score after a change', { points: '75' }, 1, [/75 points.* 80 points/]],
    ['skips students who were not included in the release', undefined, 0, [/not released/]],
  ])('%s', (_, ada, written, skipped) => {
    const scores = { ada, bob: {}, cleo: {} };
    const release = `${JSON.stringify({ lab: 'lab3', ...RELEASE, held: [], scores })}\n`;
    const filled = fill(EXPORT, { files: { 'releases.jsonl': release } });
    expect(filled.written).toBe(written);
    expect(/and C",(\d+)/.exec(filled.text)?.[1]).toBe(ada?.points);
    expect([...filled.skipped, ...filled.outdated].filter((line) => line.startsWith('ada'))).toEqual(
      skipped.map((message) => expect.stringMatching(message)),
    );
  });

  it('writes points that an adjustment gives without a submission', () => {
    const files = {
      'adjustments.csv': `${ADJUSTMENTS}1,bob,lab3,points,45.5,paper,ta,2020-05-01\n2,Cleo,lab3,misconduct,0,r,ta,2020-05-01\n`,
    };
    const { text } = fill(EXPORT, { files });
    expect(text).toContain('bob@example.org,A,0,45.5,EX');
    expect(text).toContain('cleo@example.org,B,,0,6.7');
  });

  it('writes the lab grade only after all labs are released', () => {
    const csv = exportOf('Lab grade (7)', 'A,5,1001,,A,\n');
    expect(fill(csv).written).toBe(0);
    const files = { 'releases.jsonl': releasesOf(course2020.labs.map(({ id }) => id)) };
    expect(fill(csv, { files }).text).toContain(',A,17.77\n');
    const labs = [...course2020.labs, { ...course2020.labs[0], id: 'lab12', grading: 'practice' }];
    expect(fillCanvas(term(files, { ...course2020, labs }), encode(csv), '', new Map()).written).toBe(1);
  });

  it.each([
    ['without student columns', 'Name,Lab 3 (1)\nPoints Possible,100\n', /"Student" and "ID"/],
    ['without points possible', 'Student,ID,Lab 3 (1)\nA,1,2\n', /"Points Possible"/],
    ['with an open quote', 'Student,ID\n"Ada,1\n', /Quote Not Closed/],
    ['with text after a closing quote', 'Student,ID\n"Ada"x,1\n', /can't be read/],
  ])('rejects an export %s', (_, csv, message) => {
    expect(() => fill(csv)).toThrow(message);
  });

  it('rejects an export that is not UTF-8', () => {
    expect(() => fillCanvas(term(), new Uint8Array([0x53, 0xe6, 0x2c]), 'export.csv', new Map())).toThrow(
      /not UTF-8/,
    );
  });
});

describe('matching students to rows', () => {
  /** Fills in lab 3. `ids` are Ada's Canvas ID and SIS Login in the roster. */
  const fillRows = (rows: string, ids = ',') => {
    const roster = `name,studentId,login,email,Canvas ID,SIS Login\nAda,1001,ada,ada@example.org,${ids}\nBob,1002,bob,,,\nCleo,1003,Cleo,,,\n`;
    return fill(exportOf('Lab 3 (503)', rows), { files: { 'roster.csv': roster } });
  };

  it.each([
    ['Canvas ID', '77,,', '77,'],
    ['SIS User ID', '5,1001,', ','],
    ['an id whose zeros the roster lost', '5,001001,', ','],
    ['an id whose zeros the export lost', '5,,42', ',0042'],
    ['SIS Login ID, ignoring case', '5,,AL7', ',al7'],
    ['email address', '5,,Ada@example.org', ','],
    ['SIS User ID although the email address differs', '5,1001,a.l@example.org', ','],
  ])('finds a student by %s', (_, row, ids) => {
    expect(fillRows(`A,${row},S,\n`, ids).text).toContain(`A,${row},S,80\n`);
  });

  it.each([
    ['a student id in the Canvas ID column', '1001,,'],
    ['a GitHub login in the SIS Login ID column', '5,,ada'],
    ['a GitHub login next to another SIS User ID', '5,9999,ADA'],
  ])('ignores %s', (_, row) => {
    const { written, skipped } = fillRows(`A,${row},S,\n`);
    expect(written).toBe(0);
    expect(skipped).toContainEqual(expect.stringMatching(/^row 3/));
  });

  it.each([
    ['two ids differ only in zeros', 'A,7,01001,,S,\nB,5,001001,,S,\n', ',', /^Ada .* rows 3, 4/],
    ['two rows match a student', 'A,77,,,S,\nB,5,1001,,S,\n', '77,', /^Ada .* rows 3, 4/],
    ['the SIS User ID contradicts the roster', 'A,77,1009,,S,\n', '77,', /^Ada .* row 3.* 1009/],
    ['the SIS Login ID contradicts the roster', 'A,5,1001,bob7,S,\n', ',al7', /^Ada .* row 3.* bob7/],
  ])('skips a student if %s', (_, rows, ids, message) => {
    const { written, skipped } = fillRows(rows, ids);
    expect(written).toBe(0);
    expect(skipped).toContainEqual(expect.stringMatching(message));
  });

  it('skips a row that matches two students', () => {
    const files = { 'roster.csv': 'login,studentId,canvasId\nada,1001,\nbob,,5\nCleo,,\n' };
    const { written, skipped } = fill(exportOf('Lab 3 (503)', 'A,5,1001,,S,\n'), { files });
    expect(written).toBe(0);
    expect(skipped).toContainEqual(expect.stringMatching(/^row 3 .*ada and bob/));
  });
});

describe('matching labs to assignments', () => {
  const exportWith = (...names: string[]) =>
    exportOf(names.join(), `A,5,1001,,A${','.repeat(names.length)}\n`, names.map(() => '100').join());

  it.each([
    'Lab 3',
    'lab 03',
    'LAB3',
    'Laboratory 3',
    'Lab exercise 3',
    'Lab 3: Failure detector and leader election',
    'Lab 3 – failure detector and leader election',
  ])('finds lab 3 as "%s"', (name) => {
    expect(fill(exportWith(`${name} (503)`)).written).toBe(1);
  });

  it.each(['Lab 3 quiz', 'Lab 3.1', 'Lab 3: quiz', 'Lab 3-4', 'Lab 3b', 'Labs 3', 'Pre-lab 3', 'Lab 33'])(
    'does not take "%s" for lab 3',
    (name) => {
      expect(fill(exportWith(`${name} (503)`)).written).toBe(0);
    },
  );

  it('ignores a column without an assignment number', () => {
    expect(fill(exportWith('Lab 3', 'Other (1)')).written).toBe(0);
  });

  it('suggests --column for a similar name', () => {
    expect(fill(exportWith('Lab 3 quiz (503)')).skipped).toContainEqual(
      expect.stringMatching(/^lab 3: .*--column lab3="Lab 3 quiz \(503\)"/),
    );
  });

  it('requires --column if two assignments match', () => {
    const csv = exportWith('Lab 3 (1)', 'Laboratory exercise 03 (2)');
    expect(() => fill(csv)).toThrow(/"Lab 3 \(1\)", "Laboratory exercise 03 \(2\)"/);
    expect(fill(csv, { columns: { lab3: 'Laboratory exercise 03 (2)' } }).text).toContain('A,5,1001,,A,80\n');
  });

  it('rejects an unknown or repeated --column', () => {
    const csv = exportWith('a (1)', 'b (2)');
    expect(() => fill(csv, { columns: { lab3: 'Lab 3 (9)' } })).toThrow(/"Lab 3 \(9\)"/);
    expect(() => fill(csv, { columns: { lab3: 'a (1)', lab4: 'a (1)' } })).toThrow(/both lab 3 and lab 4/);
  });
});

describe('parseNumber', () => {
  it.each([
    ['1.000', true, '1000'],
    ['1.000', false, '1'],
    ['1,000', false, '1000'],
    ['1,000.5', false, '1000.5'],
    ['1.000,5', true, '1000.5'],
    ['12.', false, '12'],
    ['1,5', false, undefined],
    ['1.00', true, undefined],
    ['1,2,3', true, undefined],
    ['', false, undefined],
  ])('reads "%s" (decimal comma: %s) as %s', (text, hasDecimalComma, expected) => {
    expect(parseNumber(text, hasDecimalComma)?.toDecimal()).toBe(expected);
  });
});
