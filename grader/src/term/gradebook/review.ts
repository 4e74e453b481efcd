import type { Course } from '../../course/policy/course.ts';
import { passMarkOf } from '../../course/policy/pass-mark.ts';
import type { LabStanding, Standing } from '../../course/policy/standing.ts';
import { wasJudged } from '../../judging/result/final.ts';
import type { CheckResult } from '../../judging/result/schema.ts';
import type { OwnerWork } from './book.ts';
import type { RegradeRequest } from './regrades.ts';
import { type Graded, unreadableReason } from './results.ts';
import { hasOtherRules } from './safety-review.ts';

/** One lab of one student, with the submission that counts. */
export interface CountedLab {
  readonly standing: LabStanding;
  readonly work: OwnerWork | undefined;
  /** The result of the submission that counts. */
  readonly graded: Graded | undefined;
}

/** A remark for staff. Unlike a blocker, it doesn't prevent a release. */
export interface Flag {
  /** `identical` flags contain names of other students, so this student must not see them. */
  readonly kind: 'regrade' | 'anomaly' | 'changed' | 'identical' | 'late' | 'limit' | 'note';
  readonly text: string;
  /** Without details that differ between students, so that reports can group students by it. */
  readonly summary: string;
  /** All students or groups that an `identical` flag is about. */
  readonly owners?: readonly string[];
  /** What a student asks for in a regrade request. */
  readonly request?: OpenRequest;
}

export interface OpenRequest extends RegradeRequest {
  /** Undefined if no check matches the request. */
  readonly result: CheckResult | undefined;
}

/** Open misconduct cases. They block all releases to a student until they are revoked. */
export function openMisconduct({ labs, general }: Standing): string[] {
  const rows = [...labs.flatMap(({ adjustment }) => adjustment.rows), ...general];
  return rows
    .filter(({ kind, value }) => kind === 'misconduct' && value === '')
    .map(({ id, source }) => `open misconduct case (${source}); to close it, revoke ${id}`);
}

/** Results of one lab are comparable only if all of this is equal. */
type Conditions = Readonly<Record<'checks' | 'tool' | 'version of Node' | 'seeds', string>>;

function conditionsOf({ grading, result }: Graded): Conditions {
  return {
    checks: grading.hashes.checks,
    tool: grading.hashes.tool,
    'version of Node': result.tool.node.replace(/^v?(\d+).*$/, '$1'),
    seeds: grading.seeds.join(', '),
  };
}

/** The conditions under which most results of a lab were graded. */
export function usualConditions(graded: readonly Graded[]): Conditions | undefined {
  const counts = new Map<string, { conditions: Conditions; count: number }>();
  for (const one of new Set(graded)) {
    const conditions = conditionsOf(one);
    const key = JSON.stringify(conditions);
    counts.set(key, { conditions, count: (counts.get(key)?.count ?? 0) + 1 });
  }
  const sorted = [...counts].sort(([a, m], [b, n]) => n.count - m.count || (a < b ? -1 : 1));
  return sorted[0]?.[1].conditions;
}

/** The reasons why a result can't be released yet. */
export function findBlockers(
  { standing, graded }: CountedLab,
  usual: Conditions | undefined,
  course: Course,
): string[] {
  const { counted } = standing;
  const blockers: string[] = [];
  if (graded !== undefined) {
    const { result, grading } = graded;
    const unreadable = unreadableReason(graded);
    // Staff can decide that an unreadable submission counts, with 0 points.
    if (unreadable !== undefined && counted.because !== 'chosen')
      blockers.push(
        `the submission can't be read (${unreadable.replace(/\.$/, '')}); choose it or another one in choices.csv`,
      );
    if (result.provisional)
      blockers.push('provisional result: some checks are inconclusive; grade the submission again');
    if (result.scope !== 'all') blockers.push('hidden checks were not run; grade the submission again');
    const own = conditionsOf(graded);
    const differences = (['checks', 'tool', 'version of Node', 'seeds'] as const).filter(
      (name) => usual !== undefined && own[name] !== usual[name],
    );
    if (differences.length > 0)
      blockers.push(
        `graded differently from most submissions (${differences.join(', ')}); grade the lab again`,
      );
    if (hasOtherRules(result, { ...passMarkOf(course, standing.lab), safetyLimit: course.safetyLimit }))
      blockers.push(
        'graded before `safetyLimit` or the pass mark changed in course.json; run `npm run grade -- batch`',
      );
    if (grading.sandbox === 'none') blockers.push('graded without the jail; grade the submission again');
    blockers.push(...result.unofficial.map((reason) => `unofficial result: ${reason}`));
  }
  return blockers;
}

export function findFlags({ graded }: CountedLab): string[] {
  const flags: string[] = [];
  if (graded !== undefined) {
    const effect = wasJudged(graded.result) ? 'an error blocks checks' : 'not graded';
    const searched = graded.result.checks.filter(({ cause }) => cause === 'search');
    flags.push(
      ...searched.map(({ title, reason }) => `no points for “${title}”, which has no verdict: ${reason}`),
      ...graded.result.problems.map(({ path, line, message }) => `${effect}: ${path}:${line} ${message}`),
      ...graded.result.flags,
    );
  }
  return flags;
}
