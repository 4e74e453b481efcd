import { describe, expect, it } from 'vitest';
import type { Adjustment } from '../../../../src/course/policy/adjustments.ts';
import { gradesOf, type StudentRecord } from '../../../../src/course/policy/grades/grades.ts';
import { slipLedger } from '../../../../src/course/policy/ledger.ts';
import { Rational } from '../../../../src/course/policy/rational.ts';
import {
  adjustment,
  course2020,
  extension,
  gradeOf,
  inMode,
  type Lab,
  oslo,
  push,
  recordOf,
  recordWith,
} from '../../../gradebook/records.ts';
import { naiveGrade } from '../naive.ts';

describe('the lab grade', () => {
  const labs = (...labs: readonly Lab[]) => labs;

  /** The last columns are the lab grade in the modes `lab-grade` and `lab-score`, and whether the student passes. */
  it.each([
    ['extra days on labs 4 and 5', labs([100], [100, 1], [90, 2], [80, 3], [70, 1]), '67.77', '73.88', true],
    ['lab 4 late, no days used before', labs([100], [100], [80], [80, 4], [100]), '88.88', '88.88', true],
    ['lab 4 late, 3 days used before', labs([100, 3], [100], [80], [80, 4], [100]), '78.88', '85.55', true],
    ['labs 3 and 4 late', labs([100], [100], [80, 3], [80, 4], [80]), '70.00', '76.66', true],
    ['lab 3 exempt and lab 4 failed', labs([100], [100], 'exempt', [60], [90]), '77.14', '77.14', false],
    ['lab 1 late', labs([100, 7], [100], [100], [100], [100]), '90.00', '100.00', true],
    ['lab 5 late with few points', labs([100, 4], [100], [90], [90], [50, 7]), '42.22', '58.88', false],
    ['lab 5 missing', labs([100, 4], [100], [90], [90], 'nothing'), '50.00', '50.00', false],
  ] as const)('is correct with %s', (_, labs, labGrade, labScore, passed) => {
    const naiveLabs = labs.map((lab) =>
      typeof lab === 'string' ? lab : { points: lab[0], days: lab[1] ?? 0 },
    );
    for (const [mode, expected] of [
      ['lab-grade', labGrade],
      ['lab-score', labScore],
    ] as const) {
      const { grade, passed: isPassed } = gradeOf(inMode(mode), ...labs);
      expect({ grade: grade?.toFixed2(), passed: isPassed }).toEqual({ grade: expected, passed });
      expect(naiveGrade(inMode(mode), naiveLabs)).toMatchObject({ grade: expected, passed });
    }
  });

  it('is never below 0', () => {
    expect(gradeOf(course2020, [100, 60], [100], [100], [100], [100]).grade?.toFixed2()).toBe('0.00');
  });

  it('must be above 60 to pass', () => {
    const { grade, allPassed, passed } = gradeOf(course2020, [100], [100], [65], [65], [65, 6]);
    expect([grade?.toFixed2(), allPassed, passed]).toEqual(['60.00', true, false]);
  });

  it('is undefined if all graded labs are exempt', () => {
    expect(gradeOf(course2020, [100], [100], 'exempt', 'exempt', 'exempt')).toMatchObject({
      grade: undefined,
      allPassed: true,
      passed: undefined,
    });
    expect(gradeOf(course2020, 'nothing', [100], 'exempt', 'exempt', 'exempt').passed).toBe(false);
  });
});

it('slip days are used in the order of the labs', () => {
  const days = [0, 1, 2, 3, 1].map((days, index) => ({ lab: `lab${index + 1}`, days }));
  expect(slipLedger(5, days.reverse())).toMatchObject([
    { lab: 'lab1', freeBefore: 5, free: 0, extra: 0 },
    { lab: 'lab2', freeBefore: 5, free: 1, extra: 0 },
    { lab: 'lab3', freeBefore: 4, free: 2, extra: 0 },
    { lab: 'lab4', freeBefore: 2, free: 2, extra: 1 },
    { lab: 'lab5', freeBefore: 0, free: 0, extra: 1 },
  ]);
});

describe('the submission that counts', () => {
  const [first, second, third] = [
    push(40, oslo('2020-04-16T12:00')),
    push(70, oslo('2020-04-22T23:59:59.999')),
    push(90, oslo('2020-04-23T00:00')),
  ] as const;
  const record = recordOf({ lab5: [first, second, third] });
  const lab5 = (more: Partial<StudentRecord> = {}) => gradesOf(course2020, { ...record, ...more }).labs[4];

  it('is the last one before submissions close', () => {
    expect(lab5()).toMatchObject({
      counted: { submission: { points: 70 }, because: 'last', tooLate: [{ points: 90 }] },
      daysLate: 6,
    });
  });

  it('can be after the last day with an extension', () => {
    const extensions = [extension('lab5', '2020-04-25T12:00')];
    expect(lab5({ extensions })).toMatchObject({ counted: { submission: { points: 90 } }, daysLate: 0 });
  });

  it('can be chosen by staff', () => {
    const choose = (commit: string) => {
      const submissions = record.work.get('lab5')?.submissions ?? [];
      return lab5({ work: new Map([['lab5', { submissions, choice: { commit, reason: '', source: '' } }]]) });
    };
    const because = 'chosen';
    expect(choose(first.commit)).toMatchObject({
      counted: { submission: { points: 40 }, because },
      daysLate: 0,
    });
    expect(choose(third.commit)).toMatchObject({
      counted: { submission: { points: 90 }, because },
      daysLate: 7,
    });
    expect(() => choose('abcdef')).toThrow(RangeError);
  });

  it('needs a known time', () => {
    const undated = recordOf({ lab3: [push(90, undefined, { timeSource: 'none' })] });
    expect(gradesOf(course2020, undated).labs[2]).toMatchObject({
      counted: { submission: undefined, because: 'no-time', undated: [{ points: 90 }] },
    });
  });
});

describe('an extension', () => {
  const record = recordWith([100], [100], [80, 3], [80, 4], [80]);
  const withExtensions = (...times: string[]) =>
    gradesOf(course2020, { ...record, extensions: times.map((until) => extension('lab3', until)) });

  it('moves the deadline, the latest of several', () => {
    const { grade, labs } = withExtensions('2020-02-21T12:00', '2020-02-23T23:59', '2020-02-22T23:59');
    expect(grade.grade?.toFixed2()).toBe('80.00');
    expect(labs[2]).toMatchObject({ daysLate: 0, dueDates: { extension: { until: '2020-02-23T23:59' } } });
  });

  it('never moves the deadline to an earlier time', () => {
    expect(withExtensions('2020-01-01T12:00').labs[2]?.daysLate).toBe(3);
  });
});

it('the final grade needs passed labs, project and exam', () => {
  const record = recordWith([100], [100], [80], [80], [80]);
  const finalOf = (project: number, exam: number) => {
    const marks = new Map(Object.entries({ project: Rational.of(project), exam: Rational.of(exam) }));
    const { final, finalPassed } = gradesOf(course2020, { ...record, marks });
    return { final: final?.toFixed2(), finalPassed };
  };
  expect(finalOf(70, 80)).toEqual({ final: '79.00', finalPassed: true });
  expect(finalOf(60, 100).finalPassed).toBe(false);
  expect(gradesOf(course2020, record).final).toBeUndefined();
});

describe('an adjustment', () => {
  const record = recordWith([100], [100], [80, 8], [80], [95]);
  const withRows = (...adjustments: Adjustment[]) => {
    const grades = gradesOf(course2020, { ...record, adjustments });
    const { mean, grade } = grades.grade;
    return { ...grades, mean: mean?.toFixed2(), labGrade: grade?.toFixed2() };
  };
  const revoke = (id: string, value: string) => adjustment('revoke', { id, value });

  it('of points changes the score of a lab within 0 to 100', () => {
    expect(withRows().mean).toBe('86.66');
    const withPoints = (lab: string, value: string) => withRows(adjustment('points', { lab, value })).mean;
    expect(withPoints('lab5', '20')).toBe('88.88');
    expect(withPoints('lab4', '-15')).toBe('81.66');
    expect(withPoints('lab4', '-200')).toBe('60.00');
  });

  it.each([
    ['0.000000001', '60.00', true],
    ['0', '60.00', false],
    ['-0.000000001', '59.99', false],
  ])('of %s points to 60 decides whether the labs are passed', (value, grade, passed) => {
    const rows = ['lab3', 'lab4', 'lab5'].map((lab, i) => adjustment('points', { id: `a${i}`, lab, value }));
    const grades = gradesOf(course2020, {
      ...recordWith([100], [100], [60], [60], [60]),
      adjustments: rows,
    });
    expect([grades.grade.grade?.toFixed2(), grades.labPartPassed]).toEqual([grade, passed]);
  });

  it.each(['lab4', undefined])('for a failed oral exam fails the labs, but keeps the grade (%s)', (lab) => {
    expect(withRows()).toMatchObject({ labGrade: '71.66', labPartPassed: true });
    expect(withRows(adjustment('oral-not-passed', { lab }))).toMatchObject({
      labGrade: '71.66',
      labPartPassed: false,
    });
  });

  it('for misconduct holds the grade until it is decided, then sets the score', () => {
    const open = adjustment('misconduct', { lab: 'lab4' });
    expect(withRows(open)).toMatchObject({ held: true, labGrade: '71.66', labPartPassed: true });
    const decided = adjustment('misconduct', { id: 'a3', lab: 'lab4', value: '0' });
    expect(withRows(open, revoke('a2', 'a1'), decided)).toMatchObject({
      held: false,
      mean: '60.00',
      labPartPassed: false,
    });
  });

  it.each([
    ['3', 5],
    ['30', 0],
  ])('for a late registration waives %s days', (value, days) => {
    const { labs, grade } = withRows(adjustment('late-registration', { lab: 'lab3', value }));
    expect(labs[2]).toMatchObject({ daysLate: 8, line: { ledger: { days } } });
    expect(grade.extraDays).toBe(0);
  });

  it('can be revoked, and so can the revocation', () => {
    const failed = adjustment('oral-not-passed');
    const [revoked, restored] = [revoke('a2', 'a1'), revoke('a3', 'a2')];
    expect(withRows(failed, revoked).labPartPassed).toBe(true);
    expect(withRows(restored, failed, revoked).labPartPassed).toBe(false);
  });
});
