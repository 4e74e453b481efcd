import * as z from 'zod';
import type { Course } from './course.ts';

/** The settings about late work that apply to one lab. They are for texts; `labLine` computes the score. */
export const LateRule = z.object({
  /** For the whole term. */
  freeDays: z.int(),
  /** Of each day that isn't free. */
  cost: z.object({ amount: z.number(), unit: z.enum(['percent', 'lab-score', 'lab-grade']) }).optional(),
  /** Whether such a day fails the lab: `always`, or only if the `reduced` score is too low. */
  fails: z.enum(['always', 'reduced', 'never']),
  maxLateDays: z.int().optional(),
  counts: z.enum(['last', 'best']),
});
export type LateRule = z.infer<typeof LateRule>;

function costOfExtraDay({ slipDays }: Course): LateRule['cost'] {
  const { percentPerExtraDay, pointsPerExtraDay, mode } = slipDays;
  if (percentPerExtraDay) return { amount: percentPerExtraDay, unit: 'percent' };
  return pointsPerExtraDay === 0 ? undefined : { amount: pointsPerExtraDay, unit: mode };
}

/** Undefined for a practice lab, where late days have no effect. */
export function lateRuleOf(course: Course, lab: string): LateRule | undefined {
  const grading = course.labs.find(({ id }) => id === lab)?.grading;
  if (grading === undefined || grading === 'practice') return undefined;
  const { free, mode, passFail, passing, maxLateDays } = course.slipDays;
  const hasPoints = grading === 'points';
  const cost =
    hasPoints || mode === 'lab-grade' || passFail === 'deduct' ? costOfExtraDay(course) : undefined;
  const isReduced = cost !== undefined && (hasPoints ? passing === 'after-deduction' : passFail === 'deduct');
  const hasEffect = course.labs.some(({ weight }) => weight !== undefined) || mode === 'lab-score';
  return {
    freeDays: free,
    ...(cost !== undefined && hasEffect ? { cost } : {}),
    fails: !hasPoints && passFail === 'fail' ? 'always' : isReduced ? 'reduced' : 'never',
    ...(maxLateDays === undefined ? {} : { maxLateDays }),
    counts: course.counts ?? 'last',
  };
}

function canFailByDays(course: Course, lab: string): boolean {
  return (lateRuleOf(course, lab)?.fails ?? 'never') !== 'never';
}

/** Whether the score or verdict of a late lab depends on the free days that the earlier labs leave. */
export function dependsOnEarlierLabs(course: Course, lab: string): boolean {
  const { free, mode } = course.slipDays;
  const costsScore = mode === 'lab-score' && costOfExtraDay(course) !== undefined;
  return free > 0 && (costsScore || canFailByDays(course, lab));
}
