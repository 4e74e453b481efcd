import type { Outcome } from 'harness/runtime';
import type { ExpectedCheck } from '../course/catalogue.ts';

/** What outcomes have in common before and after their places are found. */
interface Tally extends Pick<Outcome, 'id' | 'verdict' | 'runs' | 'ms' | 'steps' | 'cause' | 'reason'> {
  readonly failure?: { readonly seed?: number | undefined } | undefined;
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
 * `--check`. So no secret run replaces a public failure, and a failure that ends its process still gets the right seed.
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

  /** Checks that passed with the public seed, and have more seeds to run. */
  const passed = new Map<string, Tally>();
  const amendPublic = <O extends Tally>(outcome: O): O => {
    const seeded = withSeed(outcome, publicSeed);
    passed.delete(outcome.id);
    if (outcome.verdict !== 'pass' || !isRandom(outcome.id) || secretSeeds.length === 0) return seeded;
    passed.set(outcome.id, seeded);
    // If the jail is stopped now, the check must not count as passed.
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

  const ids = checks.filter(({ id, hidden }) => hidden || passed.has(id)).map(({ id }) => id);
  const hasBrokenDown = first?.declared === undefined && first?.outcomes.length === 0;
  if (first !== undefined && (ids.length === 0 || hasBrokenDown)) return first;
  const second = await runPhase({
    isPublic: false,
    ids,
    seeds: [publicSeed, ...secretSeeds],
    seedsOf: Object.fromEntries([...passed.keys()].map((id) => [id, secretSeeds])),
    amend: (outcome) => addRuns(passed.get(outcome.id), withSeed(outcome, secretSeeds[0])),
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

/** The outcome of a check that passed `first`, and then ran with more seeds. */
function addRuns<O extends Tally>(first: Tally | undefined, second: O): O {
  if (first === undefined) return second;
  const wrongSteps = [...(first.wrongSteps ?? []), ...(second.wrongSteps ?? [])];
  return {
    ...second,
    runs: first.runs + second.runs,
    ms: first.ms + second.ms,
    ...(first.steps !== undefined && { steps: first.steps + (second.steps ?? 0) }),
    ...(second.verdict === 'pass' && wrongSteps.length > 0 && { wrongSteps }),
  };
}
