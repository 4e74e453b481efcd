import type { Outcome } from 'harness/core';
import type { ExpectedCheck } from '../../course/catalogue.ts';
import { isUnsafe } from '../points/limit.ts';
import type { CheckFailure } from '../result/schema.ts';

/** What outcomes have in common before and after their places are found. */
interface Tally
  extends Pick<
    Outcome,
    'id' | 'verdict' | 'runs' | 'ms' | 'steps' | 'cause' | 'reason' | 'needsSearch' | 'failsWithoutPart'
  > {
  readonly failure?:
    | (Pick<CheckFailure, 'seed' | 'guarantee' | 'cause'> & { readonly run?: unknown })
    | undefined;
  readonly wrongSteps?: readonly { readonly seed?: number | undefined }[] | undefined;
}

/** The result of running some checks. `declared` is undefined if they were stopped early. */
interface Report {
  readonly outcomes: readonly Tally[];
  readonly declared: readonly string[] | undefined;
  readonly starts: number;
}

/** One of the two phases of official grading. */
export interface Phase {
  /** It needs neither hidden checks nor secret seeds. */
  readonly isPublic: boolean;
  readonly ids: string[];
  readonly seeds: number[];
  readonly seedsOf: Record<string, number[]>;
  /** Turns an outcome of this phase into that of the check so far. */
  readonly amend: <O extends Tally>(outcome: O) => O;
}

/**
 * Runs the public checks with the public seed, and then everything else in other processes. Only the first phase can limit a score, as in
 * `--check`. So a failure that ends its process still gets the right seed. Of the secret runs, only harm replaces a public failure.
 */
export async function publicFirst<R extends Report>(
  checks: readonly ExpectedCheck[],
  [publicSeed = 0, ...secretSeeds]: readonly number[],
  run: (phase: Phase) => Promise<R>,
): Promise<R> {
  const isRandom = (id: string): boolean => checks.some((one) => one.id === id && one.kind === 'property');
  const withSeed = <O extends Tally>(outcome: O, seed: number | undefined): O =>
    isRandom(outcome.id)
      ? {
          ...outcome,
          ...(outcome.failure && { failure: { seed, ...outcome.failure } }),
          ...(outcome.wrongSteps && { wrongSteps: outcome.wrongSteps.map((step) => ({ seed, ...step })) }),
        }
      : outcome;
  const runPhase = async (phase: Phase): Promise<R> => {
    const report = await run(phase);
    return { ...report, outcomes: report.outcomes.map(phase.amend) };
  };

  /** A basic scenario must keep its public failure, which limits the score. A search that is still put off is not needed. */
  const mayHideHarm = (outcome: Tally): boolean =>
    outcome.failure?.run !== undefined &&
    outcome.failure.cause === undefined &&
    !isUnsafe(outcome) &&
    outcome.needsSearch !== true &&
    !checks.some(({ id, isBasic }) => id === outcome.id && isBasic);
  /** The public outcomes of the checks that have more seeds to run. */
  const open = new Map<string, Tally>();
  const amendPublic = <O extends Tally>(outcome: O): O => {
    const seeded = withSeed(outcome, publicSeed);
    open.delete(outcome.id);
    const goesOn = outcome.verdict === 'pass' || mayHideHarm(outcome);
    if (!goesOn || !isRandom(outcome.id) || secretSeeds.length === 0) return seeded;
    open.set(outcome.id, seeded);
    // If the jail is stopped now, the check must run again.
    return { ...outcome, verdict: 'inconclusive', cause: 'not-run', reason: 'not run with all seeds' };
  };
  const publicIds = checks.filter(({ hidden }) => !hidden).map(({ id }) => id);
  const first =
    publicIds.length === 0
      ? undefined
      : await runPhase({
          isPublic: true,
          ids: publicIds,
          seeds: [publicSeed],
          seedsOf: {},
          amend: amendPublic,
        });

  const ids = checks.filter(({ id, hidden }) => hidden || open.has(id)).map(({ id }) => id);
  const hasBrokenDown = first?.declared === undefined && first?.outcomes.length === 0;
  if (first !== undefined && (ids.length === 0 || hasBrokenDown)) return first;
  const second = await runPhase({
    isPublic: false,
    ids,
    seeds: [publicSeed, ...secretSeeds],
    seedsOf: Object.fromEntries([...open.keys()].map((id) => [id, secretSeeds])),
    amend: (outcome) => addRuns(open.get(outcome.id), withSeed(outcome, secretSeeds[0])),
  });
  if (first === undefined) return second;
  // Only the second phase may know the hidden check files.
  return { ...merge(first, second), declared: first.declared && second.declared };
}

/** Combines two reports. The second one wins where both have an outcome or another field. */
export function merge<R extends Report>(first: R, second: R): R {
  const latest = new Map([...first.outcomes, ...second.outcomes].map((one) => [one.id, one]));
  return { ...first, ...second, outcomes: [...latest.values()], starts: first.starts + second.starts };
}

/** The outcome of a check that showed no harm in `first`, and then ran with more seeds. */
function addRuns<O extends Tally>(first: Tally | undefined, second: O): O {
  if (first === undefined) return second;
  const wrongSteps = [...(first.wrongSteps ?? []), ...(second.wrongSteps ?? [])];
  const hasEnded = second.verdict !== 'inconclusive' || second.cause === 'search';
  // Both are outcomes of the same judge.
  const shown = first.verdict === 'fail' && hasEnded && !isUnsafe(second) ? (first as O) : second;
  return {
    ...shown,
    ...(first.failsWithoutPart && { failsWithoutPart: true }),
    runs: first.runs + second.runs,
    ms: first.ms + second.ms,
    ...(first.steps !== undefined && { steps: first.steps + (second.steps ?? 0) }),
    ...(shown.verdict === 'pass' && wrongSteps.length > 0 && { wrongSteps }),
  };
}
