import fc from 'fast-check';
import { Temporal } from 'temporal-polyfill';
import { describe, expect, it } from 'vitest';
import type { AdjustmentKind } from '../../../../src/course/policy/adjustments.ts';
import type { DatedCourse } from '../../../../src/course/policy/course.ts';
import {
  type Grades,
  gradesOf,
  type Picked,
  type StudentRecord,
} from '../../../../src/course/policy/grades/grades.ts';
import { Rational } from '../../../../src/course/policy/rational.ts';
import type { Submission } from '../../../../src/course/policy/submissions.ts';
import { bestChoice } from '../../../../src/course/policy/what-if/best.ts';
import {
  adjustment,
  course2020,
  daysAfter,
  exemption,
  extension,
  push,
  recordOf,
} from '../../../gradebook/records.ts';
import { LABS, labIndex, points, policies, pushesOf } from '../arbitraries.ts';
import { combinations, naiveDays, sum } from '../naive.ts';

/** Positive if `a` is better: passing matters more than the grade. */
function compare(a: Grades, b: Grades): number {
  const rank = ({ labPartPassed }: Grades) => (labPartPassed === undefined ? 1 : labPartPassed ? 2 : 0);
  const grade = ({ grade }: Grades) => grade.grade ?? Rational.ZERO;
  return rank(a) - rank(b) || grade(a).compare(grade(b));
}

describe('the best choice of submissions', () => {
  /** Every combination of accepted submissions, including none. */
  function allPicks(course: DatedCourse, record: StudentRecord): Picked[] {
    const options = course.labs.map((entry) => {
      const { id } = entry;
      const extensions = record.extensions.filter(({ lab }) => lab === id).map(({ until }) => until);
      const forgivenDays = sum(
        record.adjustments.map(({ lab, kind, value }) =>
          lab === id && kind === 'late-registration' ? Number(value) : 0,
        ),
      );
      const work = record.work.get(id);
      const accepted = (work?.submissions ?? []).filter(
        ({ at, commits }) =>
          naiveDays(course, entry, String(at), { extensions, forgivenDays }) !== undefined ||
          commits.includes(work?.choice?.commit ?? ''),
      );
      return [undefined, ...accepted].map((one): [string, Submission | undefined] => [id, one]);
    });
    return combinations(options).map((pick) => new Map(pick));
  }

  // Most submissions pass: otherwise, hardly any student would pass all labs.
  const submission = fc.record({
    hours: fc.integer({ min: -50, max: 130 }),
    points: fc.oneof(
      { weight: 3, arbitrary: fc.integer({ min: 58, max: 100 }) },
      { weight: 1, arbitrary: points },
    ),
  });
  /** Two submissions for two of the labs, and one or none for the others, to limit the number of combinations. */
  const fewPushes = fc
    .record({
      submissions: fc.array(submission, { minLength: 7, maxLength: 7 }),
      twice: fc.tuple(labIndex, labIndex),
      missing: fc.oneof(fc.constant<string[]>([]), fc.subarray(LABS)),
    })
    .map(({ submissions, twice, missing }) => {
      const left = [...submissions];
      return pushesOf(
        LABS.map((lab, i) => (missing.includes(lab) ? [] : left.splice(0, twice.includes(i) ? 2 : 1))),
      );
    });
  const exemptions = fc
    .oneof(
      { weight: 3, arbitrary: fc.constant<string[]>([]) },
      { weight: 2, arbitrary: fc.subarray(LABS) },
      // All graded labs are exempt, so the lab grade is undefined.
      { weight: 1, arbitrary: fc.subarray(LABS.slice(0, 2)).map((labs) => [...labs, ...LABS.slice(2)]) },
    )
    .map((labs) => labs.map(exemption));
  const extensions = fc.array(
    fc
      .record({ lab: fc.constantFrom(...course2020.labs), hours: fc.integer({ min: -20, max: 300 }) })
      .map(({ lab: { id, deadline }, hours }) =>
        extension(id, Temporal.PlainDateTime.from(deadline).add({ hours }).toString().slice(0, 16)),
      ),
    { maxLength: 2 },
  );
  const kinds: readonly (readonly [AdjustmentKind, string])[] = [
    ['points', '-7.5'],
    ['points', '40'],
    ['misconduct', '61'],
    ['late-registration', '3'],
    ['oral-not-passed', ''],
    ['not-approved', ''],
  ];
  const adjustments = fc
    .tuple(
      fc.array(fc.record({ lab: fc.constantFrom(...LABS), kind: fc.constantFrom(...kinds) }), {
        maxLength: 3,
      }),
      fc.nat(9),
    )
    .map(([rows, number]) => [
      ...rows.map(({ lab, kind: [kind, value] }, i) => adjustment(kind, { id: `a${i}`, lab, value })),
      ...(number === 0 ? [adjustment('oral-not-passed', { id: 'b' })] : []),
      ...(number < 6 ? LABS.map((lab) => adjustment('approved', { id: lab, lab })) : []),
    ]);
  const record = fc
    .record({
      pushes: fewPushes,
      exemptions,
      extensions,
      adjustments,
      chosen: fc.option(fc.constantFrom(...LABS)),
    })
    .map(({ pushes, chosen, ...rows }) => {
      const record = recordOf(pushes, rows);
      const submissions = record.work.get(chosen ?? '')?.submissions ?? [];
      const commit = submissions.at(-1)?.commits[0];
      if (chosen === null || commit === undefined) return record;
      const choice = { commit, reason: '', source: '' };
      return { ...record, work: new Map([...record.work, [chosen, { submissions, choice }]]) };
    });

  it('is the best of all combinations', () => {
    const lastDay = fc.constantFrom('2020-04-22T23:59', '2020-06-30T23:59');
    const found = { grades: 0, noGrades: 0, passed: 0, waiting: 0, improved: 0 };
    fc.assert(
      fc.property(policies, lastDay, record, (policy, lastDay, record) => {
        const course = { ...policy.course, lastDay };
        const { grades } = bestChoice(course, record);
        const all = allPicks(course, record).map((pick) => gradesOf(course, record, pick));
        expect(Math.max(...all.map((other) => Math.sign(compare(other, grades))))).toBe(0);
        found[grades.grade.grade === undefined ? 'noGrades' : 'grades']++;
        if (grades.labPartPassed) found.passed++;
        if (grades.labPartPassed === undefined && grades.labs.some((one) => one.isWaiting)) found.waiting++;
        if (compare(grades, gradesOf(course, record)) > 0) found.improved++;
      }),
      { numRuns: 120 },
    );
    expect(Object.entries(found).filter(([, count]) => count === 0)).toEqual([]);
  });

  it('reads the points of each submission at most twice', () => {
    let reads = 0;
    const record = recordOf(
      Object.fromEntries(
        LABS.map((lab) => [
          lab,
          Array.from({ length: 15 }, (_, day) => push(30 + day * 5, daysAfter(lab, day))),
        ]),
      ),
    );
    const work = [...record.work].map(([lab, { submissions, choice }]) => {
      const counting = submissions.map((submission) => ({
        ...submission,
        get points() {
          reads++;
          return submission.points;
        },
      }));
      return [lab, { submissions: counting, choice }] as const;
    });
    bestChoice({ ...course2020, lastDay: '2020-06-30T23:59' }, { ...record, work: new Map(work) });
    // Once per submission, and once more for those that were chosen.
    expect(reads).toBeLessThanOrEqual(5 * 15 + 5);
  });

  it('can contain a submission that is not the best of its lab', () => {
    const record = recordOf({
      lab1: [push(100, daysAfter('lab1', 0))],
      lab2: [push(100, daysAfter('lab2', 0))],
      lab3: [push(70, daysAfter('lab3', 0)), push(95, daysAfter('lab3', 4))],
      lab4: [push(90, daysAfter('lab4', 5))],
      lab5: [push(95, daysAfter('lab5', 0))],
    });
    expect(gradesOf(course2020, record).grade.grade?.toFixed2()).toBe('73.33');
    const { picked, grades } = bestChoice(course2020, record);
    expect(grades.grade.grade?.toFixed2()).toBe('87.77');
    expect(picked.get('lab3')?.points).toBe(70);
  });
});
