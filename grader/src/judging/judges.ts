import { availableParallelism } from 'node:os';
import {
  type Bundles,
  type Job,
  type Judgement,
  Mode,
  type Outcome,
  prepareJudgeProcesses,
  runChecks,
  type SupervisorOptions,
} from 'harness/runtime';
import { type ExpectedCheck, type JudgedLab, modeOf } from '../course/catalogue.ts';
import {
  type Extra,
  NOTHING,
  repeat,
  repeatOnce,
  searchAgain,
  together,
  tryFresh,
  trySaved,
  verdictOn,
} from './extra-runs.ts';
import { createJob, GUARD_MS, supervision, WAIT_MS } from './job.ts';
import { inJudgingOrder } from './judging-order.ts';
import type { Judging, JudgingOptions } from './options.ts';
import { exporting } from './own-lab.ts';
import type { SavedFailure } from './result/saved-failures.ts';
import { runScored } from './scored-runs.ts';

/** The combined results of all judge processes for a submission. */
export interface Judged extends Judgement {
  /** The results of unscored runs, if there were any. */
  readonly extra?: Extra;
  /** Runs one check again in a new process, with shrinking and with these changes to its job. */
  readonly rerun?: (id: string, changes?: Partial<Job>) => Promise<Outcome | undefined>;
}

/** A complete exploration can collect garbage for seconds. */
const DEEP_CPU_LIMIT_MS = 60_000;
/** A complete exploration keeps many worlds in memory. */
const DEEP_HEAP_MIB = 8192;
const MAX_WORKERS = 2;
/** For fewer checks, a second judge process costs more than it saves. */
const MIN_CHECKS_PER_WORKER = 3;
/** During a check of a few seconds, V8 keeps a second core busy with compiling. */
const CORES_PER_WORKER = 2;

/**
 * Runs the checks of a bundled submission: the chosen checks in two judge processes, then saved failures, then new seeds. Each mode has its
 * own processes, so with two modes each has one. `signal` stops everything.
 */
export async function runJudges(judging: Judging, bundles: Bundles, signal: AbortSignal): Promise<Judged> {
  const judge = ({ mode, checks, workers }: ModeChecks) =>
    judgeMode({ ...judging, checks, workers }, mode, bundles, signal);
  const all = byMode(judging.lab, judging.checks, judging);
  const judged: Judged[] = [];
  if (isSequential(judging)) for (const one of all) judged.push(await judge(one));
  else judged.push(...(await Promise.all(all.map(judge))));
  const extras = judged.flatMap(({ extra }) => extra ?? []);
  return {
    outcomes: judged.flatMap(({ outcomes }) => outcomes),
    rerun: async (id, changes) =>
      judged[all.findIndex(({ mode }) => mode === modeOf(judging.lab, id))]?.rerun?.(id, changes),
    // The judge processes of each mode load all check files.
    declared: judged[0]?.declared ?? [],
    starts: judged.reduce((starts, one) => starts + one.starts, 0),
    ...(extras.length === 0 ? {} : { extra: together(extras) }),
  };
}

/** The checks of one mode, and the number of judge processes that share them. */
interface ModeChecks {
  readonly mode: Mode;
  readonly checks: readonly ExpectedCheck[];
  readonly workers: number;
}

function byMode(lab: JudgedLab, chosen: readonly ExpectedCheck[], options: JudgingOptions): ModeChecks[] {
  const modes = Mode.options.filter((mode) => chosen.some(({ id }) => modeOf(lab, id) === mode));
  return modes.map((mode) => {
    const checks = chosen.filter(({ id }) => modeOf(lab, id) === mode);
    const max = Math.floor((options.workers ?? MAX_WORKERS) / modes.length);
    const isShared =
      mode !== 'processes' && options.inspect === undefined && sharedIds(checks, options)?.length !== 0;
    const workers = isShared ? Math.min(max, Math.floor(checks.length / MIN_CHECKS_PER_WORKER)) : 1;
    return { mode, checks, workers: Math.max(1, workers) };
  });
}

/**
 * The checks that a second judge process may take, if not all. It has to compile the simulator and the lab's rules again, which costs more
 * than it saves on a small machine. Explorations use other code.
 */
function sharedIds(
  checks: readonly ExpectedCheck[],
  { deep, runs = 0 }: JudgingOptions,
): readonly string[] | undefined {
  if (deep === true || runs > 0 || availableParallelism() >= MAX_WORKERS * CORES_PER_WORKER) return undefined;
  return checks.filter(({ kind }) => kind === 'exploration').map(({ id }) => id);
}

/** Only one judge process at a time can wait for the debugger. */
function isSequential({ inspect, official }: JudgingOptions): boolean {
  return inspect !== undefined || official === 'retry';
}

/** Starts the judge processes early. Returns a function that stops those that `runJudges` didn't use. */
export function prepareJudges(
  lab: JudgedLab,
  chosen: readonly ExpectedCheck[],
  options: JudgingOptions,
): () => void {
  if (isSequential(options)) return () => {};
  const count = byMode(lab, chosen, options).reduce((sum, { workers }) => sum + workers, 0);
  return prepareJudgeProcesses(count, supervisionFor(options));
}

export function supervisionFor(options: JudgingOptions): SupervisorOptions {
  const { deep, inspect, workers = 1, patience = 1, official, signal } = options;
  const heapMiB = deep === true ? DEEP_HEAP_MIB : options.heapMiB;
  return supervision({
    workers,
    guardMs: GUARD_MS * patience,
    isSeparate: official === 'retry',
    // A second process would wait for another debugger.
    ...((official ?? inspect) !== undefined && { confirm: 'none' }),
    ...(heapMiB !== undefined && { heapMiB }),
    ...(inspect !== undefined && { inspect }),
    ...(signal !== undefined && { signal }),
  });
}

function jobFor(judging: Judging, mode: Mode, submission: string): Job {
  const { lab, checks, seeds, seedsOf, launcher, deep, inspect, official, patience = 1 } = judging;
  return createJob({ ...lab, manifest: exporting(lab, judging.own) }, mode, submission, {
    ids: inJudgingOrder(checks, mode, lab.manifest).map(({ id }) => id),
    ...{ seeds: [...seeds], seedsOf, launcher, deep, isAlone: official === 'retry' },
    ...(deep === true && { limitMs: DEEP_CPU_LIMIT_MS }),
    ...(mode === 'processes' && { limitMs: WAIT_MS * patience }),
    // Only while a user is waiting.
    ...(official === undefined && {
      remembersLoops: true,
      failsSilence: true,
      prints: judging.showsPrints ? 'all' : 'failures',
    }),
    ...(inspect !== undefined && { locked: false, prints: undefined }),
  });
}

async function judgeMode(judging: Judging, mode: Mode, bundles: Bundles, stop: AbortSignal): Promise<Judged> {
  const { checks: chosen, saved, gate, ...options } = judging;
  const job = jobFor(judging, mode, bundles.get(mode)?.code ?? '');
  const signal = AbortSignal.any([stop, options.signal ?? stop]);
  const supervisor = { ...supervisionFor({ ...options, signal }), sharedIds: sharedIds(chosen, options) };
  const byId = new Map(chosen.map((check) => [check.id, check]));
  const onProgress: NonNullable<SupervisorOptions['onProgress']> = (progress) => {
    const check = byId.get(progress.type === 'start' ? progress.id : progress.outcome.id);
    if (check === undefined) return;
    if (progress.type === 'start') gate.tell({ type: 'started', check });
    else gate.tell({ type: 'ended', check, outcome: progress.outcome });
  };
  const rerun: Judged['rerun'] = async (id, changes) =>
    (await runChecks({ ...job, ids: [id], ...changes }, supervisor)).outcomes[0];
  if (options.replay !== undefined && options.inspect !== undefined && chosen[0] !== undefined)
    return repeatOnce(job, { ...supervisor, onProgress }, options.replay, chosen[0]);
  if (options.replay !== undefined) {
    const repeated = await repeat(job, { ...supervisor, onProgress }, [options.replay]);
    // A scripted check has only one run.
    const searching = chosen.filter(({ kind }) => kind !== 'example');
    const search = await searchAgain(job, supervisor, [options.replay], searching, {
      scored: [],
      others: repeated.outcomes,
    });
    if (search === NOTHING) return { ...repeated, rerun };
    // Unless the search found another run, the prints of the saved one are of interest.
    const output = repeated.outcomes[0]?.output ?? '';
    const outcomes = search.outcomes.map(({ outcome }) =>
      outcome.verdict === 'pass' ? { ...outcome, output } : outcome,
    );
    return { ...repeated, rerun, outcomes, extra: search };
  }
  const { first, shrinksOnlyNext = false } = options;
  const check = first && byId.get(first.check);
  const outcome = check && (await verdictOn(job, supervisor, first));
  if (outcome !== undefined && check !== undefined) gate.tell({ type: 'repeated', check, outcome });
  const scored = { ...job, defersShrinking: shrinksOnlyNext };
  const judged = { ...(await runScored(judging, scored, { ...supervisor, onProgress })), rerun };
  // A new failure replaces the saved one, which the report then doesn't show.
  const isReplaced = ({ check }: SavedFailure): boolean =>
    shrinksOnlyNext && judged.outcomes.some(({ id, verdict }) => id === check && verdict === 'fail');
  const replayed = await trySaved(
    job,
    supervisor,
    saved.filter((one) => !isReplaced(one)),
  );
  const random = chosen.filter(({ kind }) => kind === 'property');
  const fresh = await tryFresh(
    { ...job, ids: random.map((check) => check.id) },
    supervisor,
    options.runs ?? 0,
  );
  const others = [...replayed.outcomes, ...fresh.outcomes].map(({ outcome }) => outcome);
  const soFar = { scored: judged.outcomes, others };
  const extras = [replayed, fresh, await searchAgain(job, supervisor, saved, random, soFar)];
  return extras.every((extra) => extra === NOTHING) ? judged : { ...judged, extra: together(extras) };
}
