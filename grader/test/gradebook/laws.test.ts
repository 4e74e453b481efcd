import fc from 'fast-check';
import { Temporal } from 'temporal-polyfill';
import { describe, expect, it } from 'vitest';
import { standingOf } from '../../src/course/policy/standing.ts';
import type { Push } from '../../src/course/policy/submissions.ts';
import { LABS, mode, pushes } from './arbitraries.ts';
import { naiveTerm } from './naive.ts';
import { course2020, exemption, extension, inMode, push, recordOf } from './records.ts';

const HOUR = 3_600_000;

describe('the lab grade', () => {
  it('ignores pushes without new files and pushes after the last day', () => {
    const hour = fc.integer({ min: 1, max: 100 });
    fc.assert(
      fc.property(pushes, fc.constantFrom(...LABS), hour, (pushes, lab, hours) => {
        const gradeWith = (...extra: Push[]) => {
          const all = { ...pushes, [lab]: [...(pushes[lab] ?? []), ...extra] };
          return String(standingOf(course2020, recordOf(all)).grade.grade);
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

  it('agrees with the naive implementation', () => {
    const exempt = fc.oneof(fc.constant<string[]>([]), fc.subarray(LABS));
    const hours = fc.integer({ min: -100, max: 300 });
    fc.assert(
      fc.property(mode, pushes, exempt, fc.constantFrom(...course2020.labs), hours, (...given) => {
        const [mode, pushes, exempt, { id, deadline }, hours] = given;
        const until = Temporal.PlainDateTime.from(deadline).add({ hours }).toString().slice(0, 16);
        const record = recordOf(pushes, {
          exemptions: exempt.map(exemption),
          extensions: [extension(id, until)],
        });
        const { grade } = standingOf(inMode(mode), record);
        const naive = naiveTerm(
          inMode(mode),
          LABS.map((lab) => ({
            exempt: exempt.includes(lab),
            extensions: lab === id ? [until] : [],
            submissions: (pushes[lab] ?? [])
              .map(({ at = '', points }) => ({ at, points }))
              .sort((a, b) => Date.parse(a.at) - Date.parse(b.at)),
          })),
        );
        expect({
          grade: grade.grade?.toFixed2(),
          passed: grade.passed,
          extra: grade.extraDays,
          days: grade.labs.map(({ ledger }) => ledger.days),
        }).toEqual({ ...naive, exact: undefined });
      }),
      { numRuns: 200 },
    );
  });
});
