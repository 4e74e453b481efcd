import { parse } from 'csv-parse/sync';
import { describe, expect, it } from 'vitest';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { siteOf } from '../../src/term/pages/site.ts';
import { csvFiles } from '../../src/term/report/tables.ts';
import { folderWith, ROSTER, resultFiles } from '../gradebook/folders.ts';
import { course2020, daysAfter, POLICY_2020 } from '../gradebook/records.ts';

/** A submission of Ada. Its commit consists of `digit`. */
const submission = (lab: number, digit: string, points: number, daysLate = 0) => ({
  lab: `lab${lab}`,
  commit: digit.repeat(40),
  at: daysAfter(`lab${lab}`, daysLate),
  points,
});

function reportOnAda(files: Record<string, string>) {
  const term = termOf(readBook(folderWith({ 'roster.csv': ROSTER, ...files }), course2020));
  const rows: Record<string, string>[] = parse(csvFiles(term).get('grades.csv') ?? '', {
    bom: true,
    columns: true,
  });
  const page = siteOf(term, POLICY_2020).get('students/ada.html')?.();
  return { page, grades: rows[0], student: term.students[0] };
}

describe('the report shows the alternative lab grade', () => {
  it('without an exemption that lowers the grade', () => {
    const { page, grades } = reportOnAda({
      'exemptions.csv': 'lab,login,reason\nlab3,ada,last year\n',
      ...resultFiles(submission(3, '3', 100), submission(4, '4', 60), submission(5, '5', 90)),
    });
    expect(grades).toMatchObject({
      labGrade: '77.14',
      labGradeWithoutExemptions: '82.22',
      labPartWithoutExemptions: 'not passed',
    });
    expect(page).toContain('82.22');
  });

  it('without a late submission that lowers the grade', () => {
    const { student } = reportOnAda({
      ...resultFiles(
        submission(1, '1', 100, 4),
        submission(2, '2', 100),
        submission(3, '3', 90),
        submission(4, '4', 90),
        submission(5, '5', 50, 7),
      ),
      // Submissions that are seven days late count only if staff choose them.
      'choices.csv': `lab,owner,commit,reason\nlab5,ada,${'5'.repeat(40)},agreed\n`,
    });
    expect(student?.grades.grade.grade?.toFixed2()).toBe('42.22');
    const flags = student?.labs.map((lab) => lab.findings.map(({ text }) => text));
    expect(flags?.slice(2, 4)).toEqual([[], []]);
    expect(flags?.[4]?.[0]).toMatch(/50\.00.*42\.22/);
  });
});
