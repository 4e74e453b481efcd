import fc from 'fast-check';
import { readDatedCourse } from '../../../src/course/policy/course.ts';
import type { Push } from '../../../src/course/policy/submissions.ts';
import { course2020, daysAfter, push } from '../../gradebook/records.ts';
import { policiesOf } from './policies.ts';

export const LABS = course2020.labs.map(({ id }) => id);

export const mode = fc.constantFrom('lab-grade' as const, 'lab-score' as const);
/** The settings as written, and as the grader reads them. */
export const policies = policiesOf(
  course2020,
  fc.constantFrom(
    ['pass-fail', 'pass-fail', 'points', 'points', 'points'],
    ['practice', 'points', 'pass-fail', 'points', 'points'],
    ['points', 'points', 'points', 'points', 'pass-fail'],
    ['practice', 'pass-fail', 'pass-fail', 'pass-fail', 'pass-fail'],
  ),
).map((written) => ({ written, course: readDatedCourse(JSON.stringify(written), 'course.json') }));
/** The position of a lab in the course. */
export const labIndex = fc.nat(LABS.length - 1);
export const points = fc.oneof(fc.constantFrom(0, 59, 60, 61, 100), fc.nat(100));

/** A submission some hours after the deadline. */
export interface Submitted {
  readonly hours: number;
  readonly points: number;
}

export function pushOf(lab: string, { hours, points }: Submitted): Push {
  const at = Date.parse(daysAfter(lab, 0)) + hours * 3_600_000;
  return push(points, new Date(at).toISOString());
}

/** Pushes by lab from the submissions for each lab. */
export function pushesOf(labs: readonly (readonly Submitted[])[]): Record<string, Push[]> {
  return Object.fromEntries(
    LABS.map((lab, index) => [lab, (labs[index] ?? []).map((one) => pushOf(lab, one))]),
  );
}

/** All pushes of one student, by lab. */
export const pushes = fc
  .array(fc.array(fc.record({ hours: fc.integer({ min: -200, max: 400 }), points }), { maxLength: 3 }), {
    minLength: LABS.length,
    maxLength: LABS.length,
  })
  .map(pushesOf);
