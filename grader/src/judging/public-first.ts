/**
 * Only public checks with the public seed can limit a score. These two functions make `--check` and official grading agree
 * on their outcomes.
 */
import type { Job, Judgement, Outcome, SupervisorOptions } from 'harness/runtime';
import type { ExpectedCheck } from '../course/catalogue.ts';
import { blamedPart, isUnsafe } from './points/limit.ts';

export type Judge = (job: Job, options: SupervisorOptions) => Promise<Judgement>;

/**
 * Runs the public checks with the public seed, and then everything else in other processes. So no secret run replaces a public
 * failure, and a failure that ends its process still gets the right seed.
 */
export function publicFirst(judge: Judge, checks: readonly ExpectedCheck[], seed: number): Judge {
  const checkOf = new Map(checks.map((check) => [check.id, check]));
  const isRandom = (id: string): boolean => checkOf.get(id)?.kind === 'property';
  const withSeed = (outcome: Outcome, seed: number | undefined): Outcome =>
    isRandom(outcome.id)
      ? {
          ...outcome,
          ...(outcome.failure && { failure: { seed, ...outcome.failure } }),
          ...(outcome.wrongSteps && { wrongSteps: outcome.wrongSteps.map((step) => ({ seed, ...step })) }),
        }
      : outcome;

  return async (job, options) => {
    const seedsOf = (id: string): number[] => job.seedsOf?.[id] ?? job.seeds;
    const secretsOf = (id: string): number[] => seedsOf(id).filter((one) => one !== seed);
    const isOpen = ({ id, verdict }: Outcome): boolean =>
      verdict === 'pass' && isRandom(id) && secretsOf(id).length > 0;
    const run = async (part: Job, report: (outcome: Outcome) => Outcome): Promise<Judgement> =>
      part.ids.length === 0
        ? { outcomes: [], declared: [], starts: 0 }
        : judge(part, {
            ...options,
            onProgress: (progress) =>
              options.onProgress?.(
                progress.type === 'end' ? { ...progress, outcome: report(progress.outcome) } : progress,
              ),
          });

    const publicIds = job.ids.filter((id) => checkOf.get(id)?.hidden === false && seedsOf(id).includes(seed));
    // If the jail is stopped now, the check must not count as passed.
    const interim = (outcome: Outcome): Outcome =>
      isOpen(outcome)
        ? { ...outcome, verdict: 'inconclusive', cause: 'not-run', reason: 'not run with all seeds' }
        : withSeed(outcome, seed);
    const first = await run({ ...job, ids: publicIds, seeds: [seed], seedsOf: {} }, interim);

    const open = new Map(first.outcomes.filter(isOpen).map((one) => [one.id, withSeed(one, seed)]));
    const complete = (outcome: Outcome): Outcome => {
      const before = open.get(outcome.id);
      const after = withSeed(outcome, secretsOf(outcome.id)[0]);
      return before === undefined ? after : combine(before, after);
    };
    const second = await run(
      {
        ...job,
        ids: job.ids.filter((id) => open.has(id) || !publicIds.includes(id)),
        seedsOf: { ...job.seedsOf, ...Object.fromEntries([...open.keys()].map((id) => [id, secretsOf(id)])) },
      },
      complete,
    );
    return {
      outcomes: latest([...first.outcomes.map(interim), ...second.outcomes.map(complete)]),
      declared: publicIds.length > 0 ? first.declared : second.declared,
      starts: first.starts + second.starts,
    };
  };
}

/**
 * After several checks have ended their process, the rest is skipped to save time. Official grading runs it later. This runs
 * the skipped ones of `deciding`, the checks that can limit the score, until one of them does.
 */
export function untilLimitIsKnown(judge: Judge, deciding: readonly ExpectedCheck[]): Judge {
  return async (job, options) => {
    let { outcomes, declared, starts } = await judge(job, options);
    const outcomeOf = (id: string): Outcome | undefined => outcomes.find((outcome) => outcome.id === id);
    const limits = ({ id, isBasic }: ExpectedCheck): boolean => {
      const outcome = outcomeOf(id);
      return (
        outcome?.verdict === 'fail' &&
        (isBasic === true || isUnsafe(outcome)) &&
        blamedPart(outcome) === undefined
      );
    };
    for (const { id } of deciding.toSorted(
      (a, b) => Number(b.isBasic === true) - Number(a.isBasic === true),
    )) {
      const cause = outcomeOf(id)?.cause;
      if (cause !== 'not-run' && cause !== 'unconfirmed') continue;
      if (deciding.some(limits)) break;
      const again = await judge({ ...job, ids: [id] }, { ...options, lanes: 1 });
      outcomes = latest([...outcomes, ...again.outcomes]);
      starts += again.starts;
    }
    return { outcomes, declared, starts };
  };
}

function latest(outcomes: readonly Outcome[]): Outcome[] {
  return [...new Map(outcomes.map((outcome) => [outcome.id, outcome])).values()];
}

/** The outcome of a check that passed `first`, and then ran with more seeds. */
function combine(first: Outcome, second: Outcome): Outcome {
  const wrongSteps = [...(first.wrongSteps ?? []), ...(second.wrongSteps ?? [])];
  return {
    ...second,
    runs: first.runs + second.runs,
    ms: first.ms + second.ms,
    ...(first.steps !== undefined && { steps: first.steps + (second.steps ?? 0) }),
    ...(second.verdict === 'pass' && wrongSteps.length > 0 && { wrongSteps }),
  };
}
