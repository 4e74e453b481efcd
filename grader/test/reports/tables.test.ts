import { parse } from 'csv-parse/sync';
import { describe, expect, it } from 'vitest';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { csvFiles } from '../../src/term/report/tables.ts';
import { folderWith, ROSTER } from '../gradebook/folders.ts';
import { course2020 } from '../gradebook/records.ts';

const ADJUSTMENTS = 'id,login,lab,kind,value,reason,by,at\n';

/** The text of one CSV file of the report. */
function tableOf(name: string, files: Record<string, string>): string {
  const book = readBook(folderWith({ 'roster.csv': ROSTER, ...files }), course2020);
  return csvFiles(termOf(book)).get(name) ?? '';
}
const rowsOf = (csv: string): Record<string, string>[] => parse(csv, { bom: true, columns: true });

describe('the CSV files of a report', () => {
  it('have points from an adjustment without a submission, and empty cells for no points', () => {
    const files = { 'adjustments.csv': `${ADJUSTMENTS}1,bob,lab3,points,45.5,paper,ta,2020-05-01\n` };
    expect(rowsOf(tableOf('grades.csv', files))).toMatchObject([
      { login: 'ada', lab3: '', lab4: '' },
      { login: 'bob', lab3: '45.50', lab4: '' },
      { login: 'Cleo', lab3: '', lab4: '' },
    ]);
    const lab3 = rowsOf(tableOf('labs.csv', files)).filter(({ lab }) => lab === 'lab3');
    expect(lab3.map(({ score }) => score)).toEqual(['', '45.50', '']);
  });

  it('have a byte order mark and no formulas', () => {
    const roster = 'name,studentId,login,email,section\n"=HYPERLINK(""http://x"")",+1,ada,@x,-A\n';
    const csv = tableOf('grades.csv', { 'roster.csv': roster });
    expect(csv.startsWith('\uFEFFlogin,name')).toBe(true);
    const [row = {}] = rowsOf(csv);
    expect(['login', 'name', 'studentId', 'email', 'section'].map((column) => row[column])).toEqual([
      'ada',
      `'=HYPERLINK("http://x")`,
      `'+1`,
      `'@x`,
      `'-A`,
    ]);
  });

  it('have no formulas for spreadsheets that split cells at semicolons, tabs and line ends', () => {
    const reason = 'x;=HYPERLINK("http://x");\t @y; +1\n-2;z=1; ＝3';
    const row = `1,ada,lab3,points,1,"${reason.replaceAll('"', '""')}",ta,2020-05-01\n`;
    const csv = tableOf('adjustments.csv', { 'adjustments.csv': `${ADJUSTMENTS}${row}` });
    expect(rowsOf(csv)[0]?.reason).toBe(`x;'=HYPERLINK("http://x");\t '@y; '+1\n'-2;z=1; '＝3`);
    const cells = csv
      .slice(1)
      .split(/[;\t\r\n]+/)
      .map((cell) => cell.trim());
    expect(cells.filter((cell) => /^[=+@＝-]/.test(cell))).toEqual([]);
  });
});
