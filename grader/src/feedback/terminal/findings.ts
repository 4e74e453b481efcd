import { gravestChecks } from '../../judging/points/limit.ts';
import { failuresInOrder } from '../../judging/points/next-failure.ts';
import { causesOf } from '../../judging/result/same-cause.ts';
import { nameOfWrongStep } from '../../judging/result/saved-failures.ts';
import type { CheckFailure, CheckResult, Result } from '../../judging/result/schema.ts';
import type { Terminal } from '../../terminal-text.ts';
import { colouredMark } from './overview.ts';

/** A cause of failures, a deduction, or a failure in a run without points. */
export interface Finding {
  readonly name: string;
  readonly check: Pick<CheckResult, 'id' | 'title' | 'hint' | 'output'>;
  readonly failure: CheckFailure | undefined;
  readonly head: string;
  readonly cost: string;
  /** The checks with this cause. The first one explains it. */
  readonly checks: readonly CheckResult[];
}

/** The next failure comes first, then those that limit the score, then the others by stage. */
export function findingsOf(result: Result, next: string | undefined, terminal: Terminal): readonly Finding[] {
  const { bold, dim, yellow } = terminal.colour;
  const failed = failuresInOrder(result).flatMap(({ check, deduction }) => (deduction ? [] : [check]));
  const verdicts = new Map(result.checks.map(({ id, verdict }) => [id, verdict]));
  const causes = causesOf(failed, [next ?? [], gravestChecks(result)].flat()).map(
    ({ check, others }): Finding => ({
      ...{ name: check.id, check, failure: check.failure, cost: lost([check]), checks: [check, ...others] },
      head: `${colouredMark(terminal, check.verdict)} ${bold(check.id)}  ${check.title}${check.hidden ? dim(' (hidden)') : ''}`,
    }),
  );
  const wrongSteps = (result.deductions ?? [])
    .filter(({ check }) => verdicts.get(check) === 'pass')
    .map(
      ({ requirement, points, check: id, failure }): Finding => ({
        ...{ name: nameOfWrongStep(requirement), failure, cost: `−${points}`, checks: [] },
        check: { id, title: '', hint: '', output: '' },
        head: `${yellow('!')} ${bold(`Requirement ${requirement}`)}  a wrong step in ${id}`,
      }),
    );
  const unscored = newFailures(result).map(
    ({ id, title, failure }): Finding => ({
      ...{ name: id, failure, cost: 'not scored', checks: [] },
      check: { id, title, hint: '', output: '' },
      head: `${colouredMark(terminal, 'fail')} ${bold(id)}  ${title}`,
    }),
  );
  return [...causes, ...wrongSteps, ...unscored].sort(
    (a, b) => Number(b.name === next) - Number(a.name === next),
  );
}

/** The failures of unscored runs, without checks that failed anyway. */
export function newFailures({ extra, checks }: Result): NonNullable<Result['extra']>['failures'] {
  const failed = new Set(checks.filter(({ verdict }) => verdict === 'fail').map(({ id }) => id));
  return extra?.failures.filter(({ id }) => !failed.has(id)) ?? [];
}

export function lost(checks: readonly CheckResult[]): string {
  const points = checks.reduce((sum, check) => sum + check.points - check.earned, 0);
  return points === 0 ? '' : `−${points}`;
}
