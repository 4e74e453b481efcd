import { parse } from 'csv-parse/sync';
import { describe, expect, it } from 'vitest';
import { type DatedCourse, readDatedCourse } from '../../src/course/policy/course.ts';
import { gradesOf } from '../../src/course/policy/grades/grades.ts';
import { Rational } from '../../src/course/policy/rational.ts';
import { fillCanvas } from '../../src/platforms/canvas/fill.ts';
import { termOf } from '../../src/term/gradebook/cases/term/term.ts';
import { readBook } from '../../src/term/gradebook/facts/book/book.ts';
import { release } from '../../src/term/gradebook/release/release.ts';
import { reportFiles } from '../../src/term/report/report.ts';
import { bookOf, folderWith, resultFiles, writeInto } from '../gradebook/folders.ts';
import { course2020, oslo, POLICY_2020 } from '../gradebook/records.ts';

const ROSTER = { 'roster.csv': 'login,studentId\nada,1001\n' };
const EXPORT = Buffer.from('Student,ID,SIS User ID,Lab 3 (3)\nPoints Possible,,,100\nA,1,1001,\n');

describe('mode lab-score', () => {
  const course: DatedCourse = { ...course2020, slipDays: { ...course2020.slipDays, mode: 'lab-score' } };
  const releaseIn = (folder: string) =>
    release(readBook(folder, course), { lab: 'lab3', by: 'ta', at: '2020-05-01T10:00:00Z', reveal: false });

  function expectEverywhere(folder: string, points: number, status: string) {
    const term = termOf(readBook(folder, course));
    const files = new Map(reportFiles(term, POLICY_2020));
    const table = (name: string) => parse(files.get(`csv/${name}.csv`) ?? '', { columns: true, bom: true });
    const shown = `${points}.00`;
    expect(table('labs')[2]).toMatchObject({
      released: shown,
      status,
      ...(status === 'released' && { score: shown }),
    });
    expect(table('grades')[0]).toMatchObject({ lab3Released: shown });
    expect(files.get('ledgers/ada.txt')).toContain(`${points} points`);
    for (const page of ['students/ada.html', 'submissions/lab3-ada.html'])
      expect(files.get(page)).toContain(shown);
    const { released } = JSON.parse(files.get('report.json') ?? '').students[0].labs[2];
    expect(released).toMatchObject({ as: { points: `${points}` }, verdict: 'passed' });
    expect(released.as).not.toHaveProperty('verdict');
    expect(fillCanvas(term, EXPORT, 'export.csv', new Map()).text).toContain(`1001,${points}\n`);
  }

  it('shows the released score everywhere, also after an earlier lab takes its free days', () => {
    const folder = folderWith({ ...ROSTER, ...resultFiles({ at: oslo('2020-02-28T12:00'), points: 100 }) });
    releaseIn(folder);
    expectEverywhere(folder, 85, 'released');
    writeInto(folder, resultFiles({ lab: 'lab1', at: oslo('2020-01-25T12:00'), points: 100 }));
    expectEverywhere(folder, 85, 'changed');
    releaseIn(folder);
    expectEverywhere(folder, 75, 'released');
  });
});

describe('the final grade', () => {
  const passFail = course2020.labs.map(({ weight: _, ...lab }) => ({
    ...lab,
    grading: 'pass-fail' as const,
  }));

  it.each([
    ['ignores a missing project without a share', course2020.labs, [60, 0, 40], undefined, '96', true],
    ['ignores 0 for a project without a share', course2020.labs, [60, 0, 40], Rational.ZERO, '96', true],
    ['waits for a project with a share', course2020.labs, [50, 10, 40], undefined, undefined, undefined],
    ['needs no lab grade if labs have no share', passFail, [0, 0, 100], undefined, '90', true],
    [
      'is passed without points if pass/fail labs are all there is',
      passFail,
      [100, 0, 0],
      undefined,
      undefined,
      true,
    ],
  ] as const)('%s', (_, labs, shares, project, final, isPassed) => {
    const results = resultFiles(
      ...labs.map(({ id }) => ({ lab: id, at: oslo('2020-01-20T12:00'), points: 100 })),
    );
    const record = {
      ...bookOf({ ...ROSTER, ...results }).recordOf('ada'),
      marks: new Map(Object.entries({ ...(project && { project }), exam: Rational.of(90) })),
    };
    const finalGrade = { labs: shares[0], project: shares[1], exam: shares[2] };
    const grades = gradesOf({ ...course2020, labs, finalGrade }, record);
    expect([grades.labPartPassed, grades.final?.toString(), grades.finalPassed]).toEqual([
      true,
      final,
      isPassed,
    ]);
  });
});

it.each([
  [
    [40, 44, 50, 2, 4],
    ['2026-10-01', '2026-10-29', '2026-12-10', '2027-01-14', '2027-01-28'],
  ],
  [
    [44, 40, 2, 53, 20],
    ['2026-10-29', '2026-10-01', '2027-01-14', '2026-12-31', '2027-05-20'],
  ],
])('continues the weeks %j in the next year', (weeks, dates) => {
  const labs = course2020.labs.map((lab, i) => ({ ...lab, deadline: `week ${weeks[i]}, Thursday 23:59` }));
  const written = {
    ...course2020,
    year: 2026,
    labs,
    lastDay: 'week 21, Monday 12:00',
    oralExam: 'week 22, Monday',
  };
  const course = readDatedCourse(JSON.stringify(written), 'course.json');
  expect(course.labs.map(({ deadline }) => deadline.slice(0, 10))).toEqual(dates);
  expect(course.oralExam).toBe('2027-05-31');
});
