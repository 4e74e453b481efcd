import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Temporal } from 'temporal-polyfill';
import type { Adjustment, AdjustmentKind } from '../../src/course/policy/adjustments.ts';
import { type DatedCourse, readDatedCourse } from '../../src/course/policy/course.ts';
import type { StudentRecord } from '../../src/course/policy/grades/grades.ts';
import { gradeLabs, type LabGrade, type Work } from '../../src/course/policy/grades/lab-grade.ts';
import { Rational } from '../../src/course/policy/rational.ts';
import { distinctSubmissions, type Push } from '../../src/course/policy/submissions.ts';

/** The course in all tests, as JSON. Teachers can change `labs/course.json`. */
export const POLICY_2020 = readFileSync(join(import.meta.dirname, 'course-2020.json'), 'utf8');
export const course2020 = readDatedCourse(POLICY_2020, 'course-2020.json');

export function inMode(mode: 'lab-grade' | 'lab-score', course: DatedCourse = course2020): DatedCourse {
  return { ...course, slipDays: { ...course.slipDays, mode } };
}

/** An instant in UTC from a local time in Oslo. */
export function oslo(local: string): string {
  return Temporal.PlainDateTime.from(local).toZonedDateTime('Europe/Oslo').toInstant().toString();
}

/** An instant that is `days` days late for a lab. */
export function daysAfter(lab: string, days: number): string {
  const deadline = course2020.labs.find(({ id }) => id === lab)?.deadline ?? '';
  return oslo(Temporal.PlainDateTime.from(deadline).add({ days }).subtract({ minutes: 30 }).toString());
}

/** One lab of a student: points and days late. */
export type Lab = readonly [points: number, days?: number] | 'exempt' | 'nothing';

/** The grade for labs 1 to 5. */
export function gradeOf(course: DatedCourse, ...labs: readonly Lab[]): LabGrade {
  return gradeLabs(course, new Map(labs.map((lab, index) => [`lab${index + 1}`, workOf(lab)])));
}

function workOf(lab: Lab): Work {
  if (lab === 'exempt') return { kind: 'exempt' };
  if (lab === 'nothing') return { kind: 'nothing', score: Rational.ZERO };
  const [points, days = 0] = lab;
  return { kind: 'handed-in', score: Rational.of(points), days };
}

let pushCount = 0;

/** A push of new files. */
export function push(points: number, at: string | undefined, more: Partial<Push> = {}): Push {
  const commit = (++pushCount).toString(16).padStart(40, '0');
  return { commit, files: commit, at, timeSource: 'push', sequence: 0, points, ...more };
}

export function recordOf(
  work: Readonly<Record<string, readonly Push[]>>,
  more: Partial<StudentRecord> = {},
): StudentRecord {
  return {
    login: 'ada',
    work: new Map(
      Object.entries(work).map(([lab, pushes]) => [
        lab,
        { submissions: distinctSubmissions(pushes), choice: undefined },
      ]),
    ),
    extensions: [],
    exemptions: [],
    adjustments: [],
    marks: new Map(),
    ...more,
  };
}

/** A student with at most one submission per lab. */
export function recordWith(...labs: readonly Lab[]): StudentRecord {
  const work: Record<string, Push[]> = {};
  for (const [index, lab] of labs.entries()) {
    const id = `lab${index + 1}`;
    if (typeof lab !== 'string') work[id] = [push(lab[0], daysAfter(id, lab[1] ?? 0))];
  }
  const exemptions = labs.flatMap((lab, index) => (lab === 'exempt' ? exemption(`lab${index + 1}`) : []));
  return recordOf(work, { exemptions });
}

const WHY = { reason: '', source: '' };

export const exemption = (lab: string) => ({ lab, ...WHY });
export const extension = (lab: string, until: string) => ({ lab, until, ...WHY });

export function adjustment(kind: AdjustmentKind, more: Partial<Adjustment> = {}): Adjustment {
  return { id: 'a1', login: 'ada', lab: undefined, kind, value: '', by: '', at: '', ...WHY, ...more };
}
