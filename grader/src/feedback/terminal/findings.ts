import { isWarning } from '../../judging/points/deductions.ts';
import { gravestChecks, isPremature, isUnfinished, isUnsafe } from '../../judging/points/limit.ts';
import { failuresInOrder, nextFailure } from '../../judging/points/next-failure.ts';
import { nameOfWrongStep } from '../../judging/result/failure-record.ts';
import { causesOf } from '../../judging/result/same-cause.ts';
import type { CheckFailure, CheckResult, Result } from '../../judging/result/schema.ts';
import { plainText } from '../../plain-text.ts';

/** A cause of failures, a deduction, or a failure in a run without points. */
export interface ReportItem {
  readonly name: string;
  readonly check: Pick<CheckResult, 'id' | 'title' | 'output'>;
  readonly failure: CheckFailure | undefined;
  /** The check passed, but a step in it is wrong. */
  readonly isWrongStep?: boolean;
  readonly isWarning?: boolean;
  /** The run earns no points: it had a new seed, or was saved. */
  readonly isUnscored?: boolean;
  /** The checks with this cause. The first one explains it. */
  readonly checks: readonly CheckResult[];
}

/** The one that a plain report explains. There is none if the next step is to write code, or to make it compile. */
export function currentFinding(result: Result): ReportItem | undefined {
  const next = nextFailure(result);
  if (next !== undefined) return findingsOf(result, next.name)[0];
  const hasOnlyUnscored =
    result.problems.length === 0 && failuresInOrder(result).every((one) => one.isWarning);
  return hasOnlyUnscored ? findingsOf(result, undefined).find((one) => !one.isWarning) : undefined;
}

/** The next failure comes first, then those that limit the score, then the others by stage, and warnings last. */
export function findingsOf(result: Result, next: string | undefined): readonly ReportItem[] {
  const failed = failuresInOrder(result).flatMap(({ check, deduction }) => (deduction ? [] : [check]));
  const verdicts = new Map(result.checks.map(({ id, verdict }) => [id, verdict]));
  const grave = gravestChecks(result).filter((id) =>
    failed.some((one) => one.id === id && !isUnfinished(one.part, result)),
  );
  const causes = causesOf(failed, [next ?? [], grave].flat()).map(
    ({ check, others }): ReportItem => ({
      name: check.id,
      check,
      failure: check.failure,
      checks: [check, ...others],
    }),
  );
  const wrongSteps = (result.deductions ?? [])
    .filter(({ check }) => verdicts.get(check) === 'pass')
    .map((deduction): ReportItem => {
      const { requirement, check: id, failure } = deduction;
      return {
        name: nameOfWrongStep(requirement),
        failure,
        checks: [],
        check: { id, title: '', output: '' },
        isWrongStep: true,
        isWarning: isWarning(deduction, result),
      };
    });
  const unscored = newFailures(result).map(
    ({ id, title, failure }): ReportItem => ({
      ...{ name: id, failure, isUnscored: true, checks: [] },
      check: { id, title, output: '' },
    }),
  );
  return [...causes, ...wrongSteps, ...unscored].sort(
    (a, b) =>
      Number(b.name === next) - Number(a.name === next) ||
      Number(a.isWarning ?? false) - Number(b.isWarning ?? false),
  );
}

/** The failures of unscored runs, without checks that failed as badly anyway. */
export function newFailures({
  extra,
  checks,
}: Pick<Result, 'extra' | 'checks'>): NonNullable<Result['extra']>['failures'] {
  return (extra?.failures ?? []).filter(({ id, failure }) => {
    const scored = checks.find((check) => check.id === id && check.verdict === 'fail');
    return scored === undefined || (isUnsafe({ ...scored, failure }) && !isUnsafe(scored));
  });
}

/** The check that shows that the code is unsafe, in any run. A part that wasn't begun accuses no code. */
export function unsafeCheck(result: Result): CheckResult | undefined {
  const unscored = newFailures(result).filter(({ failure }) => isUnsafe({ verdict: 'fail', failure }));
  const unsafe = result.checks.filter(
    (check) => (isUnsafe(check) || unscored.some(({ id }) => id === check.id)) && !isPremature(check, result),
  );
  return unsafe.find(({ id }) => id === result.limit?.check) ?? unsafe[0];
}

/** A check can fail for any reason, so its own title could blame code that is right. */
export function titleOf({ check, isWrongStep }: ReportItem): string {
  return `${isWrongStep ? 'A wrong step' : 'A failure'} in ${check.id}`;
}

/** Says so if a finding doesn't change the score; otherwise ''. */
export function costOf({ isWarning, isUnscored }: ReportItem, { only }: Result): string {
  // The same step may fail a check that has not run.
  const cost = only === undefined ? 'costs no points' : 'costs no points here';
  return isWarning ? cost : isUnscored ? 'not scored' : '';
}

/** The title of its check says what a run was about. Direct calls and a wrong step speak for themselves. */
export function situationOf({ run, wire }: CheckFailure, title: string): string | undefined {
  const isRun = run !== undefined || wire !== undefined;
  return isRun && run?.firstViolation === undefined ? `The check: ${plainText(title)}.` : undefined;
}

/** A failure for each function that has no body yet, in the order of the checks. */
export function unwrittenOf({ checks }: Result): readonly CheckFailure[] {
  const failures = checks.flatMap(({ failure }) => (failure?.kind === 'not-implemented' ? [failure] : []));
  return [...new Map(failures.map((failure) => [failure.message, failure])).values()];
}
