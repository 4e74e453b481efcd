import { isWarning } from '../../judging/points/deductions.ts';
import { gravestChecks, harmOfSearch } from '../../judging/points/limit.ts';
import { causesOf } from '../../judging/result/same-cause.ts';
import type { CheckResult, Result } from '../../judging/result/schema.ts';
import { formatCount } from '../../plain-text.ts';
import { anchorOf, unseenViolations } from '../gradebook/gradebook.ts';

type Checks = [CheckResult, ...CheckResult[]];

/** Checks that failed for the same reason, and the points that they cost. */
export interface FailureGroup {
  readonly checks: readonly [CheckResult, ...CheckResult[]];
  readonly lost: number;
  /** The titles of the optional parts that earn nothing because of it. `lost` includes their passed checks. */
  readonly forfeits?: readonly string[];
  readonly isWarning?: boolean;
  readonly anchor: string;
  /** Why it doesn't simply cost the points of its checks. */
  readonly note?: string | undefined;
}

/** The causes of lost points: first those that other places link to, then the most expensive ones. Warnings follow. */
export function groupFailures(result: Result): readonly FailureGroup[] {
  const { checks } = result;
  const linked = [...gravestChecks(result), ...unseenViolations(result).map((one) => anchorOf(result, one))];
  const rank = ({ anchor }: FailureGroup): number => Number(!linked.includes(anchor));
  const groups = causesOf(checks, linked).map(({ check, others }): Checks => [check, ...others]);
  for (const check of checks) {
    if (check.verdict !== 'inconclusive' || check.failure !== undefined) continue;
    const known = groups.find(([first]) => first.failure === undefined && first.reason === check.reason);
    if (known === undefined) groups.push([check]);
    else known.push(check);
  }
  const searched = harmOfSearch(result).map(
    (check): FailureGroup => ({
      checks: [check],
      lost: 0,
      anchor: anchorOf(result, check),
      note: 'The longer search found this run. It changes no points.',
    }),
  );
  return [...groups.map((own) => groupOf(own, result)), ...wrongStepsOf(result), ...searched].sort(
    (a, b) =>
      rank(a) - rank(b) || b.lost - a.lost || Number(a.isWarning ?? false) - Number(b.isWarning ?? false),
  );
}

/** The points that these checks didn't earn. A bonus doesn't count, so it can't be lost. */
export function lostBy(checks: readonly CheckResult[], { parts }: Pick<Result, 'parts'>): number {
  return checks
    .filter(({ part }) => !parts.some(({ id, bonus }) => id === part && bonus))
    .reduce((sum, { points, earned }) => sum + points - earned, 0);
}

/** The checks that didn't run, and are in no group of failures. */
export function skippedChecks({ checks }: Pick<Result, 'checks'>): CheckResult[] {
  return checks.filter(({ verdict, failure }) => verdict === 'not-run' && !failure);
}

function groupOf(own: Checks, result: Result): FailureGroup {
  const parts = result.parts.filter(({ forfeited }) => own.some(({ id }) => id === forfeited?.check));
  const passed = result.checks.filter(
    ({ part, verdict }) => verdict === 'pass' && parts.some(({ id }) => id === part),
  );
  const group = { checks: own, lost: lostBy([...own, ...passed], result), anchor: own[0].id };
  if (parts.length > 0) {
    const forfeits = parts.map(({ title }) => title);
    const points = lostBy(passed, result);
    const more = points === 0 ? '' : `, including ${formatCount(points, 'point')} of checks that passed`;
    return {
      ...group,
      forfeits,
      note: `This failure costs all points of “${forfeits.join('” and “')}”${more}.`,
    };
  }
  return own.some(({ earned }) => earned > 0)
    ? { ...group, note: 'A broken requirement is charged once, however many checks fail.' }
    : group;
}

function wrongStepsOf({ checks, deductions = [] }: Result): FailureGroup[] {
  return deductions.flatMap((deduction): FailureGroup[] => {
    const { requirement, points, check: id, failure } = deduction;
    const check = checks.find((one) => one.id === id);
    if (check === undefined || failure === undefined) return [];
    return [
      {
        checks: [{ ...check, failure }],
        lost: points,
        isWarning: isWarning(deduction, { checks }),
        anchor: `requirement-${requirement}`,
        note: `The check passed, but a step broke requirement ${requirement}.`,
      },
    ];
  });
}
