import type { Adjustment } from './adjustments.ts';
import type { Course } from './course.ts';

/** How far a student is with the approval of one lab. */
export interface Approval {
  /** `rejected` means that no attempt is left. */
  readonly state: 'approved' | 'waiting' | 'rejected';
  readonly attempts: readonly Adjustment[];
  /** Rows after the approval, or beyond the allowed attempts. */
  readonly ignored: readonly Adjustment[];
  readonly attemptsLeft: number;
}

export function needsApproval({ approval, labs }: Course, lab: string): boolean {
  if (approval === undefined) return false;
  return approval.labs?.includes(lab) ?? labs.some(({ id, grading }) => id === lab && grading !== 'practice');
}

/** The approvals that one student needs, by lab. `rows` must be in force, and in the order in which they were recorded. */
export function approvalsOf(
  course: Course,
  rows: readonly Adjustment[],
  exemptions: readonly { readonly lab: string }[],
): ReadonlyMap<string, Approval> {
  if (course.approval === undefined) return new Map();
  const perLab = course.approval.attempts;
  let retries = course.approval.retriesPerTerm ?? Number.POSITIVE_INFINITY;
  const isApproved = (attempts: readonly Adjustment[]): boolean => attempts.at(-1)?.kind === 'approved';
  const leftAfter = (attempts: readonly Adjustment[]): number =>
    isApproved(attempts) ? 0 : Math.min(perLab - attempts.length, retries + (attempts.length === 0 ? 1 : 0));
  const labs = new Map<string, { attempts: Adjustment[]; ignored: Adjustment[] }>(
    course.labs
      .filter(({ id }) => needsApproval(course, id) && !exemptions.some(({ lab }) => lab === id))
      .filter(({ id }) => !rows.some(({ lab, kind }) => lab === id && kind === 'carried-over'))
      .map(({ id }) => [id, { attempts: [], ignored: [] }]),
  );
  for (const row of rows) {
    const own = row.lab === undefined ? undefined : labs.get(row.lab);
    if (own === undefined || (row.kind !== 'approved' && row.kind !== 'not-approved')) continue;
    if (leftAfter(own.attempts) === 0) {
      own.ignored.push(row);
      continue;
    }
    if (own.attempts.length > 0) retries--;
    own.attempts.push(row);
  }
  return new Map(
    [...labs].map(([lab, own]): [string, Approval] => {
      const attemptsLeft = leftAfter(own.attempts);
      const state = isApproved(own.attempts) ? 'approved' : attemptsLeft > 0 ? 'waiting' : 'rejected';
      return [lab, { ...own, state, attemptsLeft }];
    }),
  );
}
