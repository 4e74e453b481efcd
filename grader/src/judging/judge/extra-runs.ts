import { type CheckJob, type Judgement, type Outcome, runChecks, type SupervisorOptions } from 'harness/core';
import type { ExpectedCheck } from '../../course/catalogue.ts';
import { isUnsafe } from '../points/limit.ts';
import { isViolation, type SavedFailure } from '../result/failure-record.ts';
import { asDrawn, shownReplay } from '../result/saved-runs.ts';
import { confirmPassed } from './changed-checks.ts';

/** The results of unscored runs: repeated failures and new seeds. */
export interface Extra {
  /** The number of new seeds. */
  readonly seeds: number;
  /** The number of saved failures that were repeated. */
  readonly replayed: number;
  /** The checks that searched again for a saved violation. */
  readonly searched?: readonly string[];
  /** The checks whose search is left to the next `--check`. */
  readonly postponed?: readonly string[];
  readonly outcomes: readonly { readonly outcome: Outcome; readonly saved: boolean }[];
}

export const NOTHING: Extra = { seeds: 0, replayed: 0, outcomes: [] };

export function together(extras: readonly Extra[]): Extra {
  return {
    seeds: Math.max(...extras.map(({ seeds }) => seeds)),
    replayed: extras.reduce((count, { replayed }) => count + replayed, 0),
    searched: extras.flatMap(({ searched }) => searched ?? []),
    postponed: extras.flatMap(({ postponed }) => postponed ?? []),
    outcomes: extras.flatMap(({ outcomes }) => outcomes),
  };
}

/** Repeats a saved failure. If it passes and the checks have changed, its whole check must pass too. */
export async function repeat(
  job: CheckJob,
  supervisor: SupervisorOptions,
  saved: SavedFailure,
): Promise<Judgement> {
  return confirmPassed(await repeatRuns(job, supervisor, [saved]), job, supervisor, [saved]);
}

/**
 * Repeats saved runs. The original run decides whether a failure still occurs. If it does, the shrunk run
 * explains it. The shrunk run can't decide that, because it may lack messages that a correct node needs.
 */
async function repeatRuns(
  job: CheckJob,
  supervisor: SupervisorOptions,
  saved: readonly SavedFailure[],
): Promise<Judgement> {
  const judged = await runChecks(replayJob(job, saved.map(asDrawn)), supervisor);
  const failed = new Set(judged.outcomes.flatMap(({ id, verdict }) => (verdict === 'fail' ? [id] : [])));
  if (failed.size === 0 || saved.some(({ wrongStep }) => wrongStep !== undefined)) return judged;
  const { onProgress: _, ...quiet } = supervisor;
  const shown = saved.filter(({ check }) => failed.has(check)).flatMap((one) => asShown(one) ?? []);
  const explained = await runChecks(replayJob(job, shown), quiet);
  const outcomes = judged.outcomes.map((whole) => {
    const shrunk = explained.outcomes.find(({ id, verdict }) => id === whole.id && verdict === 'fail');
    // After an edit, the shrunk run may end before the harm.
    const hidesHarm = isUnsafe(whole) && shrunk !== undefined && !isUnsafe(shrunk);
    return shrunk === undefined || hidesHarm ? whole : shrunk;
  });
  return { ...judged, outcomes };
}

/** Makes only the run that the report showed, once, for a debugger. Changed checks confirm a pass without it. */
export async function repeatOnce(
  job: CheckJob,
  supervisor: SupervisorOptions,
  saved: SavedFailure,
  kind: ExpectedCheck['kind'] | undefined,
): Promise<Judgement> {
  const replay = shownReplay(saved, kind);
  const once = replay === undefined ? saved : { ...saved, failure: { ...saved.failure, replay } };
  const judged = await runChecks({ ...replayJob(job, [once]), runsOnce: true }, supervisor);
  const isCutShort = saved.wrongStep !== undefined && replay?.stopAtViolation === true;
  // A second process would wait for another debugger.
  const { inspect: _, ...unattended } = supervisor;
  return confirmPassed(isCutShort ? asWrongStep(judged) : judged, job, unattended, [saved]);
}

/** Corrects the verdict of a run that was ended at a wrong step that doesn't fail its check. */
function asWrongStep(judged: Judgement): Judgement {
  const outcomes = judged.outcomes.map(
    ({ failure, ...rest }): Outcome =>
      failure?.kind === 'property' && failure.guarantee === undefined
        ? { ...rest, verdict: 'pass', wrongSteps: [failure] }
        : { ...rest, ...(failure && { failure }) },
  );
  return { ...judged, outcomes };
}

/** Like `repeat`, but only for the verdict. */
export async function verdictOn(
  job: CheckJob,
  supervisor: SupervisorOptions,
  saved: SavedFailure,
): Promise<Outcome | undefined> {
  const quick = { ...job, skipsExplaining: true };
  const judged = await runChecks(replayJob(quick, [asDrawn(saved)]), supervisor);
  return (await confirmPassed(judged, quick, supervisor, [saved])).outcomes[0];
}

/** A failure that was saved unshrunk is found again with its seed, which shrinks it. Undefined if `asDrawn` does that already. */
function asShown(saved: SavedFailure): SavedFailure | undefined {
  const { replay: _, ...failure } = saved.failure;
  if (failure.run?.isUnshrunk !== true) return saved;
  return asDrawn(saved).failure.replay === undefined ? undefined : { ...saved, failure };
}

function replayJob(job: CheckJob, saved: readonly SavedFailure[]): CheckJob {
  return { ...job, ...replayOf(saved) };
}

/** The fields of a job that repeats saved failures with their values, or with their seeds if there are no values that fit. */
export function replayOf(saved: readonly SavedFailure[]): Pick<CheckJob, 'ids' | 'replays' | 'seedsOf'> {
  const replays = Object.fromEntries(
    saved.flatMap(({ check, failure: { replay } }) => (replay === undefined ? [] : [[check, [replay]]])),
  );
  const seedsOf = Object.fromEntries(
    saved.flatMap(({ check, failure: { seed } }) => (seed === undefined ? [] : [[check, [seed]]])),
  );
  return { ids: saved.map(({ check }) => check), replays, seedsOf };
}

/** Repeats saved failures, except for those of scripted checks, which always run the same way. */
export async function trySaved(
  job: CheckJob,
  supervisor: SupervisorOptions,
  saved: readonly SavedFailure[],
): Promise<Extra> {
  const tried = saved.filter((one) => {
    const { replay, seed } = one.failure;
    if (!job.ids.includes(one.check) || one.wrongStep !== undefined) return false;
    // The violation may lie beyond the bounds of the exploration, if --deep found it.
    if (replay?.path !== undefined) return isViolation(one);
    return replay === undefined ? seed !== undefined : replay.values.length > 0;
  });
  if (tried.length === 0) return NOTHING;
  const alone = { ...supervisor, workers: 1 };
  // The whole checks have just run with the seed of the job.
  const ofOtherSeeds = tried.filter(({ failure: { seed } }) => seed !== undefined && seed !== job.seeds[0]);
  const { outcomes } = await confirmPassed(await repeatRuns(job, alone, tried), job, alone, ofOtherSeeds);
  return {
    seeds: 0,
    replayed: tried.length,
    outcomes: outcomes.map((outcome) => ({ outcome, saved: true })),
  };
}

/** The checks that search again share so many other seeds. */
const SEARCH_SEEDS = 12;
/** They may use this share of the steps of the scored checks, so that fixing a bug that failed many of them doesn't take minutes. */
const SEARCH_SHARE = 0.4;
/** The budget if only a few checks were scored. */
const MIN_SEARCH_STEPS = 50_000;
/** A run counts as at least so many steps, because starting it takes time too. */
const MIN_RUN_STEPS = 20;
/** A large prime, so that the seeds are far apart. */
const SEED_STRIDE = 179_424_673;

/**
 * The seeds with which the checks of `gone` search again: the saved seed first, unless `scored` has just used it. They take turns within
 * the budget, and a seed is expected to cost as much as in `scored`. Some may get none, but the first one always does.
 */
export function planSearch(
  gone: readonly SavedFailure[],
  scored: readonly Outcome[],
  scoredSeed: number,
): Record<string, number[]> {
  const costOf = ({ steps = 0, runs }: Outcome): number => Math.max(steps, runs * MIN_RUN_STEPS);
  const allSteps = scored.reduce((sum, { steps = 0 }) => sum + steps, 0);
  let stepsLeft = Math.max(MIN_SEARCH_STEPS, allSteps * SEARCH_SHARE);
  const seedsOf: Record<string, number[]> = {};
  for (let turn = 0; turn <= Math.ceil(SEARCH_SEEDS / gone.length); turn++) {
    for (const { check, failure } of gone) {
      const outcome = scored.find(({ id }) => id === check);
      const seed = ((failure.seed ?? scoredSeed) + turn * SEED_STRIDE) % 2 ** 31;
      if (outcome !== undefined && seed === scoredSeed) continue;
      const cost = outcome === undefined ? 0 : costOf(outcome);
      if (cost > stepsLeft && Object.keys(seedsOf).length > 0) continue;
      stepsLeft -= cost;
      seedsOf[check] = [...(seedsOf[check] ?? []), seed];
    }
  }
  return seedsOf;
}

/**
 * Searches again for saved violations of guarantees whose checks passed in all of `scored` and `others`, until it finds a failure. Any edit
 * can change the schedule of a saved run, which then passes although the bug is still there.
 */
export async function searchAgain(
  job: CheckJob,
  supervisor: SupervisorOptions,
  saved: readonly SavedFailure[],
  checks: readonly ExpectedCheck[],
  { scored, others }: Readonly<Record<'scored' | 'others', readonly Outcome[]>>,
): Promise<Extra> {
  const gone = saved.filter(
    (one) =>
      isViolation(one) &&
      checks.some(({ id }) => id === one.check) &&
      [...scored, ...others].every(({ id, verdict }) => id !== one.check || verdict === 'pass'),
  );
  if (gone.length === 0) return NOTHING;
  const seedsOf = planSearch(gone, scored, job.seeds[0] ?? 0);
  const ids = Object.keys(seedsOf);
  const stopAt = Object.fromEntries(ids.map((id) => [id, 'failure' as const]));
  const search = { ...job, ids, seedsOf, stopAt, deep: false, stopsAtFailedSeed: true };
  const found = await runChecks(search, { ...supervisor, workers: 1 });
  const end = found.outcomes.findIndex(({ verdict }) => verdict === 'fail');
  const outcomes = found.outcomes.slice(0, end < 0 ? undefined : end + 1);
  const searched = outcomes.map(({ id }) => id);
  return {
    ...NOTHING,
    searched,
    postponed: gone.map(({ check }) => check).filter((id) => !searched.includes(id)),
    outcomes: outcomes.map((outcome) => ({ outcome, saved: true })),
  };
}

/** Runs the random checks of `job` with `seeds` new seeds. Each check stops at the first seed that fails. */
export async function tryFresh(job: CheckJob, supervisor: SupervisorOptions, seeds: number): Promise<Extra> {
  if (seeds === 0 || job.ids.length === 0) return NOTHING;
  const fresh = Array.from({ length: seeds }, () => Math.floor(Math.random() * 2 ** 31));
  const { outcomes } = await runChecks({ ...job, seeds: fresh, stopsAtFailedSeed: true }, supervisor);
  return { seeds, replayed: 0, outcomes: outcomes.map((outcome) => ({ outcome, saved: false })) };
}
