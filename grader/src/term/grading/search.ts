/** The longer search for harm in a submission that would pass. It changes no points. */
import type { SourceFile } from 'harness/runtime';
import type { ExpectedCheck, Lab } from '../../course/catalogue.ts';
import { modeOf } from '../../course/mode-of.ts';
import type { Sandbox } from '../../jail/sandbox.ts';
import { PATIENCE } from '../../judging/judge/job.ts';
import { blamedPart, canLimit, isUnsafe } from '../../judging/points/limit.ts';
import { withRequirements } from '../../judging/points/score.ts';
import type { ReportedOutcome } from '../../judging/result/judging-records.ts';
import type { Result } from '../../judging/result/schema.ts';
import type { Alone } from './grade.ts';
import { judgeInSandbox } from './judge-in-sandbox.ts';

/** Thrown if the search ended before all its runs were made. */
export class UnfinishedSearch extends Error {
  override readonly name = 'UnfinishedSearch';
}

/** Returns `result` after `factor` times the random runs, with each of its seeds. Throws `UnfinishedSearch`. */
export async function searchForHarm(
  sandbox: Sandbox,
  lab: Lab,
  files: readonly SourceFile[],
  result: Result,
  factor: number,
  alone: Alone,
): Promise<Result> {
  const seeds = result.grading?.seeds ?? [result.seed];
  const harm: ReportedOutcome[] = [];
  let open = checksToSearch(lab, result);
  let reason: string | undefined;
  const search = async (patience: number): Promise<void> => {
    const how = { checks: open, seeds, searchFactor: factor, patience, workers: 1 };
    const { outcomes, cut, isExhausted } = await judgeInSandbox(sandbox, lab, files, how);
    // Any other failure has ended the judge, and with it the runs of its check.
    const ended = outcomes.filter((one) => one.verdict === 'pass' || isUnsafe(one) || one.cause === 'search');
    harm.push(...ended.filter(isUnsafe));
    // The search stops at harm in a required part.
    const isSettled = open.some(
      (check) =>
        canLimit(lab, { ...check, hidden: false }) &&
        harm.some((one) => one.id === check.id && !blamedPart(one)),
    );
    if (isExhausted && !isSettled) throw new UnfinishedSearch(`the longer search was ${cut}`);
    open = isSettled ? [] : open.filter((check) => !ended.some(({ id }) => id === check.id));
    const stopped = outcomes.find(({ id }) => id === open[0]?.id);
    reason = cut ?? stopped?.reason ?? stopped?.failure?.message;
  };
  if (open.length > 0) await search(1);
  if (open.length > 0) await alone(() => search(PATIENCE));
  if (open.length > 0)
    throw new UnfinishedSearch(`the longer search didn't finish: ${reason ?? 'inconclusive'}`);
  const failures = harm.flatMap(({ id, failure }) => {
    const title = lab.expected.find((check) => check.id === id)?.title ?? id;
    return failure === undefined
      ? []
      : [{ id, title, saved: false, failure: withRequirements(failure, [], lab) }];
  });
  const extra = failures.length === 0 ? undefined : { seeds: 0, replayed: 0, unfinished: 0, failures };
  return withSearch(result, { extra, searchFactor: factor });
}

/** What a search has added to a result. It is the same for all results of the same files. */
export interface Search extends Pick<Result, 'extra'> {
  readonly searchFactor: number | undefined;
}

export function searchOf({ extra, grading }: Result): Search {
  return { extra, searchFactor: grading?.searchFactor };
}

export function withSearch({ extra: _, ...result }: Result, { extra, searchFactor }: Search): Result {
  const { grading } = result;
  return {
    ...result,
    ...(extra && { extra }),
    ...(grading && searchFactor && { grading: { ...grading, searchFactor } }),
  };
}

/** Only simulated runs can break a guarantee. A part that earns nothing has nothing to lose. */
function checksToSearch(lab: Lab, { checks, parts }: Result): readonly ExpectedCheck[] {
  return lab.expected.filter(
    ({ id, kind, part, bonus }) =>
      kind === 'property' &&
      !bonus &&
      modeOf(lab, id) === 'simulated' &&
      checks.some((check) => check.id === id && check.steps !== undefined && !isUnsafe(check)) &&
      !parts.some((one) => one.id === part && one.forfeited !== undefined),
  );
}
