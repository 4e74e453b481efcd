import { parse } from 'csv-parse/sync';
import { describe, expect, it } from 'vitest';
import { readDatedCourse } from '../../src/course/policy/course.ts';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { personJson } from '../../src/term/report/person.ts';
import { reportFiles } from '../../src/term/report/report.ts';
import { folderWith, ROSTER, resultFiles } from '../gradebook/folders.ts';

const LAB = { id: 'lab3', title: 'Lab', work: 'individual', grading: 'points', weight: 1, hours: [1, 2] };
const COURSE = {
  title: 'Course',
  timeZone: 'Europe/Oslo',
  passAt: 50,
  labs: [{ ...LAB, deadline: '2020-02-20T23:59', passAt: 80 }],
  lastDay: '2020-04-01T23:59',
  slipDays: { free: 0, percentPerExtraDay: 10 },
  finalGrade: { labs: 50, midterm: 30, quiz: { share: 20, passAt: 0 } },
  letters: { A: 90, B: 70, C: 50, F: 0 },
};

function report(marks, settings = {}, tables = {}) {
  const policy = JSON.stringify({ ...COURSE, ...settings }, null, 2);
  const results = ['ada', 'bob', 'Cleo'].map((owner) => ({ owner, points: 80, at: '2020-02-19T10:00:00Z' }));
  const folder = folderWith({
    'roster.csv': ROSTER,
    ...(marks && { 'marks.csv': marks }),
    ...resultFiles(...results),
    ...tables,
  });
  const book = readBook(folder, readDatedCourse(policy, 'course.json'));
  const files = new Map(reportFiles(termOf(book), policy));
  const textOf = (path) => files.get(path).replace(/<[^>]+>/g, '');
  return { book, textOf, rows: parse(files.get('csv/grades.csv'), { columns: true, bom: true }) };
}

describe('named parts of the final grade', () => {
  it('appear in each output, with the letter', () => {
    const { book, textOf, rows } = report('Quiz;Login;Mid-term\n15;ada;90\n100;bob;49,5\n;cleo;70\n');
    expect(rows).toMatchObject([
      { midterm: '90.00', quiz: '15.00', finalGrade: '70.00', letter: 'B', all: 'passed' },
      {
        finalGrade: '',
        letter: 'F',
        all: 'not passed',
        outcome: 'not passed',
        reason: 'the midterm score is 49.50%, and must be at least 50%',
      },
      {
        quiz: '',
        finalGrade: '',
        letter: '',
        all: 'passed',
        outcome: 'not final',
        reason: 'waits for the quiz score',
      },
    ]);
    for (const page of ['index.html', 'students/ada.html']) expect(textOf(page)).toContain('70.00 (B)');
    expect(textOf('students/cleo.html')).toContain('quiz20%not in marks.csv');
    expect(JSON.parse(personJson(book, 'ada'))).toMatchObject({
      grades: { letter: 'B' },
      marks: [{ midterm: '90.00', quiz: '15.00' }],
    });
  });

  it('each need a column', () => {
    const { book, textOf, rows } = report('login,midtrem,quiz\nada,1,2\n');
    expect(textOf('index.html')).toContain('missing columns: midterm');
    expect(rows[0]).toMatchObject({ quiz: '', letter: '' });
    expect(() => personJson(book, 'ada')).toThrow(/missing columns: midterm/);
  });

  it('are the only columns whose points are read without a note', () => {
    const { book } = report('login,section,midterm,quiz,essay,comment\nada,1,1,2,3,good\n');
    expect(book.notes()).toEqual([expect.stringContaining('"essay"')]);
  });

  it('have a column, also without a share', () => {
    const { rows } = report('login,project,exam\nada,1,2\n', {
      finalGrade: { exam: 50, project: 0, labs: 50 },
    });
    expect(Object.keys(rows[0]).join()).toMatch(
      /^login,name,studentId,outcome,reason,finalGrade,letter,.*,labPart,exam,project,all,/,
    );
    expect(rows[0].project).toBe('1.00');
  });

  it('never replace another column', () => {
    const { rows } = report('login,lab3\nada,55\n', { finalGrade: { labs: 50, lab3: 50 } });
    expect(rows[0]).toMatchObject({ lab3: '80.00', 'finalGrade.lab3': '55.00' });
  });

  it('are not needed for letters', () => {
    expect(report(undefined, { finalGrade: undefined }).textOf('index.html')).toContain('80.00 (B)');
  });
});

it('shows the mark of each lab, and draws a score at the mark on the passing side', () => {
  const { textOf } = report(undefined);
  expect(textOf('students/ada.html')).toContain('at least 80 points in lab 3, and at least 50 points');
  expect(textOf('labs/lab3.html')).toMatch(/at least 80 to pass.*70–80080–903/s);
});

it.each([undefined, '2020-04-23'])('has a column for the oral exam only if there is one (%s)', (oralExam) => {
  const { textOf } = report(undefined, { oralExam });
  for (const page of ['labs/lab3.html', 'submissions/lab3-ada.html'])
    expect(textOf(page).includes('Oral exam')).toBe(oralExam !== undefined);
});

describe("the staff's pages", () => {
  const MARKS = 'login,midterm,quiz\nada,90,15\nbob,90,15\n';
  const failedExam =
    'id,login,lab,kind,value,reason,by,at\n1,bob,lab3,oral-not-passed,,no answers,ta,2020-05-01';

  it("begin a student's page with the outcome and its reason, which the overview shows too", () => {
    const { textOf } = report(MARKS, {}, { 'adjustments.csv': failedExam });
    expect(textOf('students/ada.html')).toMatch(/row 2\)Passed: meets all conditions\.Lab grade/);
    expect(textOf('students/bob.html')).toMatch(/row 3\)Not passed: failed the oral exam\.Lab grade/);
    expect(textOf('students/cleo.html')).toContain('Not final: waits for the midterm score; the quiz score.');
    expect(textOf('index.html')).toMatch(/Why not passed.*failed the oral exam/s);
  });

  it("don't count an exempt student as passed", () => {
    const { textOf } = report(MARKS, {}, { 'exemptions.csv': 'lab,login,reason\nlab3,bob,joined late' });
    expect(textOf('labs/lab3.html')).toContain('Exempt 1Passed 2');
    expect(textOf('submissions/lab3-bob.html')).toContain('Bob Byzantineexemptexempt');
  });
});
