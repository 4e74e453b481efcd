import { isDeepStrictEqual } from 'node:util';
import fc from 'fast-check';
import { Temporal } from 'temporal-polyfill';
import { describe, expect, it } from 'vitest';
import { gradesOf } from '../../../../src/course/policy/grades/grades.ts';
import { Rational } from '../../../../src/course/policy/rational.ts';
import type { Push } from '../../../../src/course/policy/submissions.ts';
import { pointsOf, releasedScore } from '../../../../src/term/gradebook/grades/score.ts';
import { adjustment, course2020, exemption, extension, push, recordOf } from '../../../gradebook/records.ts';
import { LABS, points, policies, pushes, pushesOf } from '../arbitraries.ts';
import {
  type NaiveCourse,
  naiveApprovals,
  naiveFinal,
  naiveLabPart,
  naiveTerm,
  roundDown,
} from '../naive.ts';
import { withoutEachSetting } from '../policies.ts';

const HOUR = 3_600_000;

describe('the lab grade', () => {
  it('ignores pushes without new files and pushes after the last day', () => {
    const hour = fc.integer({ min: 1, max: 100 });
    fc.assert(
      fc.property(policies, pushes, fc.constantFrom(...LABS), hour, ({ course }, pushes, lab, hours) => {
        const gradeWith = (...extra: Push[]) => {
          const all = { ...pushes, [lab]: [...(pushes[lab] ?? []), ...extra] };
          return String(gradesOf(course, recordOf(all)).grade.grade);
        };
        const hoursAfter = (at: string) => new Date(Date.parse(at) + hours * HOUR).toISOString();
        expect(gradeWith(push(100, hoursAfter('2020-04-22T22:00:00Z')))).toBe(gradeWith());
        const newest = pushes[lab]?.toSorted((a, b) => Date.parse(a.at) - Date.parse(b.at)).at(-1);
        if (newest?.at === undefined) return;
        const sameFiles = push(newest.points, hoursAfter(newest.at), { files: newest.files });
        expect(gradeWith(sameFiles)).toBe(gradeWith());
      }),
      { numRuns: 80 },
    );
  });
});

describe('under any policy', () => {
  const lab = fc.constantFrom(...LABS);
  const mark = fc.constantFrom(0, 39, 40, 60, 61, 75, 90, 100, 100);
  const pushesWith = (points: fc.Arbitrary<number>, maxHours: number, minLength: number) => {
    const one = fc.record({ hours: fc.integer({ min: -60, max: maxHours }), points });
    return fc.tuple(...LABS.map(() => fc.array(one, { minLength, maxLength: 3 }))).map(pushesOf);
  };
  const students = fc.record({
    // Without the last kind, hardly any student would pass all labs.
    pushes: fc.oneof(
      pushes,
      pushesWith(fc.oneof(points, fc.constantFrom(60, 80, 90, 100)), 130, 0),
      pushesWith(fc.constantFrom(80, 90, 100), 30, 1),
    ),
    exempt: fc.oneof(fc.constant<string[]>([]), fc.subarray(LABS)),
    extended: fc
      .tuple(fc.constantFrom(...course2020.labs), fc.integer({ min: -100, max: 300 }))
      .map(([{ id, deadline }, hours]) =>
        extension(id, Temporal.PlainDateTime.from(deadline).add({ hours }).toString().slice(0, 16)),
      ),
    forgiven: fc.record({ lab, days: fc.integer({ min: 1, max: 4 }) }),
    attempts: fc.array(
      fc.record({ lab, isApproved: fc.boolean(), isRevoked: fc.constantFrom(false, false, false, true) }),
      { maxLength: 20, size: 'max' },
    ),
    marks: fc.record({ project: mark, quiz: mark, exam: mark }),
  });
  type Student = typeof students extends fc.Arbitrary<infer T> ? T : never;

  function expectedOf(course: NaiveCourse, { pushes, exempt, extended, forgiven, attempts, marks }: Student) {
    const term = naiveTerm(
      course,
      LABS.map((lab) => ({
        exempt: exempt.includes(lab),
        extensions: lab === extended.lab ? [extended.until] : [],
        forgivenDays: lab === forgiven.lab ? forgiven.days : 0,
        submissions: (pushes[lab] ?? [])
          .map(({ at = '', points }) => ({ at, points }))
          .sort((a, b) => Date.parse(a.at) - Date.parse(b.at)),
      })),
    );
    const approvals = LABS.map(
      naiveApprovals(
        course,
        attempts.filter(({ isRevoked }) => !isRevoked),
        exempt,
      ),
    );
    const labPart = naiveLabPart(term.passed, approvals);
    return {
      ...{ grade: term.grade, extra: term.extra, labPart, approvals },
      labs: term.lines.map((line, index) => {
        const one = term.counted[index];
        if (line === undefined || typeof one !== 'object') return one;
        const passed = line.passed && (approvals[index] ?? 'approved') === 'approved';
        return { at: one.at, days: line.days, score: roundDown(line.score), passed };
      }),
      ...(labPart !== undefined &&
        term.points !== undefined &&
        naiveFinal(course, labPart, { ...marks, labs: term.points })),
    };
  }

  it('grades agree with the naive implementation', () => {
    const unreached = withoutEachSetting();
    fc.assert(
      fc.property(policies, fc.noBias(students), ({ written, course }, student) => {
        const { pushes, exempt, extended, forgiven, attempts, marks } = student;
        const record = recordOf(pushes, {
          exemptions: exempt.map(exemption),
          extensions: [extended],
          adjustments: [
            adjustment('late-registration', { id: 'f', lab: forgiven.lab, value: String(forgiven.days) }),
            ...attempts.flatMap(({ lab, isApproved, isRevoked }, i) => [
              adjustment(isApproved ? 'approved' : 'not-approved', { id: `a${i}`, lab }),
              ...(isRevoked ? [adjustment('revoke', { id: `r${i}`, value: `a${i}` })] : []),
            ]),
          ],
          marks: new Map(Object.entries(marks).map(([name, points]) => [name, Rational.of(points)])),
        });
        const { grade, labs, labPartPassed, final, finalPassed, letter } = gradesOf(course, record);
        const expected = expectedOf(written, student);
        expect({
          ...{ grade: grade.grade?.toFixed2(), extra: grade.extraDays, labPart: labPartPassed },
          approvals: labs.map(({ approval }) => approval?.state),
          labs: labs.map((one) => {
            const { line, counted, passed } = one;
            if (line.work.kind !== 'handed-in') return line.work.kind;
            const score = pointsOf(releasedScore(one))?.toFixed2();
            return { at: counted.submission?.first.at, days: line.ledger.days, score, passed };
          }),
          ...{ final: final?.toFixed2(), passed: finalPassed, letter },
        }).toMatchObject(expected);
        if (labPartPassed === undefined) expect(finalPassed).not.toBe(true);
        for (const [name, without] of unreached)
          if (!isDeepStrictEqual(expectedOf(without(written), student), expected)) unreached.delete(name);
      }),
      { numRuns: 300 },
    );
    expect([...unreached.keys()], 'settings that never changed a result').toEqual([]);
  });
});
