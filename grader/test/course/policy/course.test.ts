import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import * as z from 'zod';
import { readCourse, readDatedCourse } from '../../../src/course/policy/course.ts';
import { Settings } from '../../../src/course/policy/settings.ts';
import { UsageError } from '../../../src/usage-error.ts';
import { expectGenerated } from '../../generate/advice.ts';
import { POLICY_2020 } from '../../gradebook/records.ts';

const folder = join(import.meta.dirname, '..', '..', '..', '..', 'labs');

/** The course in JSON with other fields; `undefined` removes one. */
const courseWith = (fields: object) => JSON.stringify({ ...JSON.parse(POLICY_2020), ...fields });

/** The course with other fields of lab 3. */
function withLab3(fields: object, courseFields: object = {}): string {
  const labs: object[] = JSON.parse(POLICY_2020).labs;
  return courseWith({ ...courseFields, labs: labs.with(2, { ...labs[2], ...fields }) });
}

describe('labs/course.json', () => {
  it('is valid', () => {
    readCourse(readFileSync(join(folder, 'course.json'), 'utf8'), 'labs/course.json');
  });

  it('has an up-to-date JSON Schema', async () => {
    await expectGenerated(
      join(folder, 'course.schema.json'),
      `${JSON.stringify(z.toJSONSchema(Settings, { io: 'input' }), null, 2)}\n`,
    );
  });
});

describe('dates of a course', () => {
  const datesIn = (text: string) => {
    const { labs, lastDay, oralExam } = readCourse(text, 'x');
    return [...labs.map(({ deadline }) => deadline), lastDay, oralExam];
  };

  it('can be given by ISO week', () => {
    expect(datesIn(POLICY_2020)).toEqual([
      '2020-01-23T23:59',
      '2020-01-30T23:59',
      '2020-02-20T23:59',
      '2020-03-19T23:59',
      '2020-04-16T23:59',
      '2020-04-22T23:59',
      '2020-04-23',
    ]);
    expect(datesIn(courseWith({ year: 2027 }))[0]).toBe('2027-01-28T23:59');
  });

  it('can be in another calendar year in the first and last week', () => {
    const text = withLab3({ deadline: 'week 1, Monday 12:00' }, { lastDay: 'week 53, Sunday 23:59' });
    const { labs, lastDay } = readCourse(text, 'x');
    expect([labs[2]?.deadline, lastDay]).toEqual(['2019-12-30T12:00', '2021-01-03T23:59']);
  });

  it('are undefined without a year, unless they are exact', () => {
    const text = withLab3({ deadline: '2027-02-25T23:59' }, { year: undefined });
    expect(datesIn(text).filter((date) => date !== undefined)).toEqual(['2027-02-25T23:59']);
    expect(() => readDatedCourse(text, 'x/course.json')).toThrow(UsageError);
    expect(() => readDatedCourse(text, 'x/course.json')).toThrow(/^x\/course\.json .*"year"/);
  });

  it.each([
    '2020-02-20T23:59',
    '2020-02-20 23:59',
    '20.02.2020 23:59:00',
    'Thu 20 February 2020 23:59',
    '2020-02-20T22:59Z',
    'week 8, Thursday 11:59 pm',
  ])('give the same rules if a deadline is spelled %s', (deadline) => {
    const text = withLab3({ deadline }, { lastDay: '2020-04-22 23:59', oralExam: '23 April 2020' });
    expect(readCourse(text, 'x')).toEqual(readCourse(POLICY_2020, 'x'));
  });

  it('need no year if all are exact', () => {
    const { year: _, ...exact } = readDatedCourse(POLICY_2020, 'x');
    expect(readDatedCourse(JSON.stringify(exact), 'x')).toEqual(exact);
  });
});

describe('a course is rejected with', () => {
  const deadline = (text: string, fields: object = {}) => withLab3({ deadline: text }, fields);
  const slip = (fields, more = {}) => courseWith({ slipDays: { free: 2, ...fields }, ...more });
  const only = (grading, weight) => ({
    labs: JSON.parse(POLICY_2020).labs.map((lab) => ({ ...lab, grading, weight })),
  });

  it.each([
    ['a deadline without a time', deadline('2020-02-20'), /labs\.2\.deadline: "2020-02-20"/],
    ['a misspelled weekday', deadline('week 8, Thrusday 23:59'), /labs\.2\.deadline: .*Thrusday/],
    ['an ambiguous date', deadline('2/3/2020 23:59'), /labs\.2\.deadline: .*can mean/],
    ['a wrong hour, even without a year', deadline('week 8, Thursday 25:00', { year: undefined }), /25:00/],
    ['a week without a time', deadline('week 8, Thursday'), /labs\.2\.deadline: /],
    ['a time for the oral exam', courseWith({ oralExam: '2020-04-23 09:00' }), /oralExam: .*time of day/],
    ['week 0', deadline('week 0, Thursday 23:59'), /labs\.2\.deadline: .*1 to 53/],
    ['week 54', courseWith({ oralExam: 'week 54, Friday' }), /oralExam: .*1 to 53/],
    ['week 53 in a year of 52', courseWith({ year: 2027, oralExam: 'week 53, Friday' }), /oralExam: .*52/],
    ['30 February', deadline('2020-02-30T23:59'), /labs\.2\.deadline: .*calendar/],
    ['a two-digit year', courseWith({ year: 27 }), /year: /],
    ['an unknown time zone', courseWith({ timeZone: 'Europe/Olso' }), /timeZone: /],
    ['a UTC offset as time zone', courseWith({ timeZone: '+01:00' }), /timeZone: /],
    ['a graded lab without a weight', withLab3({ weight: undefined }), /labs\.2\.weight: /],
    [
      'shares that do not add up to 100',
      courseWith({ finalGrade: { labs: 30, project: 10, exam: 50 } }),
      /finalGrade: .*100/,
    ],
    [
      'a last day before a deadline',
      courseWith({ lastDay: 'week 14, Wednesday 23:59' }),
      /lastDay: the deadline of lab5/,
    ],
    ['a repeated lab', withLab3({ id: 'lab2' }), /labs: /],
    ['an unknown field', courseWith({ slipDay: 1 }), /"slipDay"/],
    ['two pass marks', courseWith({ passAt: 50 }), /passAt: passAbove also/],
    ['no pass mark', courseWith({ passAbove: undefined }), /passAt: is missing/],
    ['a mark that nothing fails', withLab3({ passAt: 0 }), /labs\.2\.passAt: .*practice/],
    ['two costs of a day', slip({ pointsPerExtraDay: 5, percentPerExtraDay: 5 }), /: pointsPerExtraDay also/],
    ['points without a mode', slip({ pointsPerExtraDay: 5 }), /mode: is missing/],
    ['a percentage of the lab grade', slip({ percentPerExtraDay: 5, mode: 'lab-grade' }), /remove mode/],
    ['no rule for extra days', slip({ passFail: 'fail' }), /slipDays: .*used up/],
    ['a percentage without effect', slip({ percentPerExtraDay: 5 }, only('pass-fail')), /no effect/],
    ['free days that nobody can use', slip({ maxLateDays: 0 }), /maxLateDays: is 0/],
    ['passing after no deduction', slip({ maxLateDays: 3, passing: 'after-deduction' }), /passing: /],
    [
      'deducting nothing',
      slip({ pointsPerExtraDay: 5, mode: 'lab-grade', passFail: 'deduct' }),
      /passFail: /,
    ],
    [
      'a rule for labs that it lacks',
      slip({ maxLateDays: 3, passFail: 'fail' }, only('points', 1)),
      /passFail: /,
    ],
    [
      'retries of a single attempt',
      courseWith({ approval: { attempts: 1, retriesPerTerm: 1 } }),
      /retriesPerTerm: /,
    ],
    [
      'approval of an unknown lab',
      courseWith({ approval: { attempts: 1, labs: ['lab9'] } }),
      /labs\.0: lab9/,
    ],
    [
      'approval of a practice lab',
      courseWith({ ...only('practice'), approval: { attempts: 1, labs: ['lab1'] } }),
      /practice lab/,
    ],
    ['a misspelled share of the labs', courseWith({ finalGrade: { lab: 100 } }), /finalGrade\.labs: /],
    [
      'parts with one name',
      courseWith({ finalGrade: { labs: 0, exam: 50, Exam: 50 } }),
      /Exam: .*another name/,
    ],
    ['a formula as a part', courseWith({ finalGrade: { labs: 0, '=A1': 100 } }), /not a name/],
    [
      'a mark for a part without a share',
      courseWith({ finalGrade: { labs: 100, quiz: { share: 0, passAt: 50 } } }),
      /quiz: /,
    ],
    ['no failing letter', courseWith({ letters: { A: 90 } }), /no failing letter/],
    ['letters with one bound', courseWith({ letters: { A: 90, B: 90, F: 0 } }), /letters\.B: /],
    [
      'letters without points',
      courseWith({ ...only('pass-fail'), letters: { A: 90, F: 0 } }),
      /need a final grade in points/,
    ],
    ['invalid JSON', '{', /JSON/],
  ])('%s', (_, text, message) => {
    const read = () => readCourse(text, 'x/course.json');
    expect(read).toThrow(UsageError);
    expect(read).toThrow(/^x\/course\.json/);
    expect(read).toThrow(message);
  });
});

it('a course can have decimal shares that add up to 100', () => {
  // As floating-point numbers, they add up to a bit less.
  const finalGrade = { labs: 0.1, project: 66.6, exam: 33.3 };
  expect(readCourse(courseWith({ finalGrade }), 'x').finalGrade).toEqual(finalGrade);
});

it.each(['points', 'approval', 'autumn'])(
  'the policy %s is the same after a release has stored it',
  (name) => {
    const text = readFileSync(join(folder, '../grader/course-template/policies', `${name}.json`), 'utf8');
    const course = readDatedCourse(JSON.stringify({ ...JSON.parse(text), year: 2027 }), 'x');
    expect(readDatedCourse(JSON.stringify(course), 'x')).toEqual(course);
  },
);
