import fc from 'fast-check';
import { Temporal } from 'temporal-polyfill';
import { expect, it } from 'vitest';
import { deductionOf, freeDaysLeft, gradesOf } from '../../../src/course/policy/grades/grades.ts';
import { labName } from '../../../src/course/policy/lab-id.ts';
import { isBy } from '../../../src/course/policy/submissions.ts';
import { repairsOf } from '../../../src/course/policy/what-if/repairs.ts';
import { repairTable } from '../../../src/term/status/personal/repair-table.ts';
import { LABS, policies } from '../../course/policy/arbitraries.ts';
import {
  adjustment,
  course2020,
  daysAfter,
  extension,
  oslo,
  push,
  recordOf,
} from '../../gradebook/records.ts';
import { cellsOn, namedCost } from './named-cost.ts';

const someDays = fc.constantFrom(0, 0, 0, 1, 3);
const students = fc.record({
  index: fc.integer({ min: 1, max: 4 }),
  late: fc.tuple(...LABS.map(() => someDays)),
  extended: someDays,
  forgiven: someDays,
});

it('names the cost and the points of a repair on each day, and the last day that passes, under each policy', () => {
  const kinds = new Set<string>();
  fc.assert(
    fc.property(policies, students, ({ course }, { index, late, extended, forgiven }) => {
      const { id: lab, deadline } = course.labs[index];
      const dayEnd = (days: number) =>
        Temporal.PlainDateTime.from(deadline).add({ days }).toString().slice(0, 16);
      const daysIn = (i: number) => Math.min(late[i], course.slipDays.maxLateDays ?? 3);
      const work = Object.fromEntries(
        LABS.map((id, i) => [id, [push(id === lab ? 10 : 100, daysAfter(id, daysIn(i)))]]),
      );
      const favors = {
        extensions: [extension(lab, dayEnd(extended))],
        adjustments: [adjustment('late-registration', { lab, value: `${forgiven}`, at: '2020-01-01' })],
      };
      const unchanged = recordOf(work, favors);
      const before = gradesOf(course, unchanged);
      const repairs = repairsOf(course, unchanged, lab);
      const table = repairTable(course, unchanged, lab, repairs, 'push');
      for (let day = Math.max(daysIn(index), extended, 1); day < 20; day++) {
        const at = oslo(dayEnd(day));
        const withPoints = (points: number) => {
          const repaired = recordOf({ [lab]: [...work[lab], push(points, at)] }).work;
          return gradesOf(course, { ...unchanged, work: new Map([...unchanged.work, ...repaired]) });
        };
        const after = withPoints(100);
        expect(repairs.some(({ by }) => isBy(at, by))).toBe(after.grade.passed);
        if (!after.grade.passed) continue;
        const needed = Number(cellsOn(table, dayEnd(day))[1]);
        expect(
          [needed - 1, needed].map((points) => withPoints(points).grade.passed),
          table,
        ).toEqual([false, true]);
        const lost = ({ labs }, i: number) => deductionOf(labs[i])?.toNumber() ?? 0;
        const paid = [
          ['slip days', freeDaysLeft(course, before) - freeDaysLeft(course, after)],
          ['lab grade', after.grade.slipCost.minus(before.grade.slipCost).toNumber()],
          ...LABS.map((id, i) => [labName(id), lost(after, i) - (id === lab ? 0 : lost(before, i))]),
        ].filter(([, amount]) => amount !== 0);
        expect(namedCost(table, dayEnd(day)), table).toEqual(Object.fromEntries(paid));
        for (const [name] of paid) kinds.add(name === labName(lab) ? 'own' : `${name}`.replace(/ \d/, ''));
      }
    }),
    { seed: 1, numRuns: 150 },
  );
  expect([...kinds].sort()).toEqual(['Lab', 'lab grade', 'own', 'slip days']);
});

it('names the score that later labs need after a late repair of a pass/fail lab', () => {
  const record = recordOf({});
  const table = repairTable(course2020, record, 'lab1', repairsOf(course2020, record, 'lab1'), 'push');
  expect(table).toMatch(/35 points of your lab grade \| 61 \| 96 \|$/);
});

it('names a resit with its start and its cap', () => {
  const value = '2020-08-15T23:59 cap 70 from 2020-08-01T00:00';
  const record = recordOf(
    {},
    { adjustments: [adjustment('resit', { lab: 'lab3', value, at: '2020-06-01' })] },
  );
  expect(repairTable(course2020, record, 'lab3', repairsOf(course2020, record, 'lab3'), 'push')).toContain(
    '| Sat 15 August 23:59 | nothing, in the resit after Fri 31 July 23:59, for at most 70 points |',
  );
});
