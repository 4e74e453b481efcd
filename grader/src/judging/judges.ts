import {
  type Bundles,
  builtFile,
  CPU_LIMIT_MS,
  exportsFor,
  type Job,
  JUDGE_HEAP_MIB,
  type JudgeProcessOptions,
  Mode,
  type Outcome,
  prepareJudgeProcesses,
  type SupervisorOptions,
  supervise,
  superviseAlone,
} from 'harness/runtime';
import { type ExpectedCheck, type JudgedLab, modeOf } from '../course/catalogue.ts';
import { type Extra, NOTHING, repeat, searchAgain, tryFresh, trySaved, verdictOn } from './extra-runs.ts';
import type { JudgingOptions } from './options.ts';
import { exporting } from './own-lab.ts';
import { hasGuarantees } from './points/score.ts';
import type { Gate } from './progress-gate.ts';
import { type Judge, publicFirst, untilLimitIsKnown } from './public-first.ts';
import type { SavedFailure } from './result/saved-failures.ts';

/** The combined results of all judge processes for a submission. */
export interface Judged {
  readonly outcomes: readonly Outcome[];
  readonly declared: readonly string[];
  /** The number of judge processes that were started. */
  readonly starts: number;
  /** The results of unscored runs, if there were any. */
  readonly extra?: Extra;
  /** Runs one check again in a new process, with shrinking and with these changes to its job. */
  readonly rerun?: (id: string, changes?: Partial<Job>) => Promise<Outcome | undefined>;
}

/** How long a check with real processes waits for each event. */
const WAIT_MS = 3000;
/** A judge process that reports nothing for this long is replaced. This never fails a check. */
export const GUARD_MS = 100_000;
/** A complete exploration can collect garbage for seconds. */
const DEEP_CPU_LIMIT_MS = 60_000;
/** A complete exploration keeps many worlds in memory. */
const DEEP_HEAP_MIB = 8192;
const MAX_LANES = 2;
/** For fewer checks, a second judge process costs more than it saves. */
const MIN_CHECKS_IN_LANE = 3;

/**
 * Runs the checks of a bundled submission: the chosen checks in two lanes, then saved failures, then
 * new seeds. Each mode has its own lanes, so with two modes each has one. `gate` receives the progress of
 * each check; `signal` stops everything.
 */
export async function runJudges(
  lab: JudgedLab,
  chosen: readonly ExpectedCheck[],
  bundles: Bundles,
  seeds: readonly number[],
  options: JudgingOptions,
  saved: readonly SavedFailure[],
  signal: AbortSignal,
  gate: Gate,
): Promise<Judged> {
  const judge = ({ mode, checks, lanes }: Lanes) =>
    judgeMode(lab, mode, checks, bundles, seeds, { ...options, lanes }, saved, signal, gate);
  const all = lanesOf(lab, chosen, options);
  const judged: Judged[] = [];
  if (isSequential(options)) for (const lanes of all) judged.push(await judge(lanes));
  else judged.push(...(await Promise.all(all.map(judge))));
  const extras = judged.flatMap(({ extra }) => extra ?? []);
  return {
    outcomes: judged.flatMap(({ outcomes }) => outcomes),
    rerun: async (id, changes) =>
      judged[all.findIndex(({ mode }) => mode === modeOf(lab, id))]?.rerun?.(id, changes),
    // The judge processes of each mode load all check files.
    declared: judged[0]?.declared ?? [],
    starts: judged.reduce((starts, one) => starts + one.starts, 0),
    ...(extras.length === 0 ? {} : { extra: together(extras) }),
  };
}

/** The checks of one mode, and the number of judge processes that share them. */
interface Lanes {
  readonly mode: Mode;
  readonly checks: readonly ExpectedCheck[];
  readonly lanes: number;
}

function lanesOf(lab: JudgedLab, chosen: readonly ExpectedCheck[], options: JudgingOptions): Lanes[] {
  const modes = Mode.options.filter((mode) => chosen.some(({ id }) => modeOf(lab, id) === mode));
  return modes.map((mode) => {
    const checks = chosen.filter(({ id }) => modeOf(lab, id) === mode);
    const maxLanes = Math.floor((options.lanes ?? MAX_LANES) / modes.length);
    const isShared = mode !== 'processes' && options.inspect === undefined;
    const lanes = isShared ? Math.min(maxLanes, Math.floor(checks.length / MIN_CHECKS_IN_LANE)) : 1;
    return { mode, checks, lanes: Math.max(1, lanes) };
  });
}

/** Only one judge process at a time can wait for the debugger. */
function isSequential({ inspect, guarded }: JudgingOptions): boolean {
  return inspect !== undefined || guarded === 'alone';
}

/** Starts the judge processes early. Returns a function that stops those that `runJudges` didn't use. */
export function prepareJudges(
  lab: JudgedLab,
  chosen: readonly ExpectedCheck[],
  options: JudgingOptions,
): () => void {
  if (isSequential(options)) return () => {};
  const count = lanesOf(lab, chosen, options).reduce((sum, { lanes }) => sum + lanes, 0);
  return prepareJudgeProcesses(count, processOptions(options));
}

export function processOptions({
  deep,
  inspect,
  heapMiB = JUDGE_HEAP_MIB,
}: JudgingOptions): JudgeProcessOptions {
  return {
    program: builtFile('judge.cjs'),
    heapMiB: deep === true ? DEEP_HEAP_MIB : heapMiB,
    ...(inspect === undefined ? {} : { inspect }),
  };
}

function together(extras: readonly Extra[]): Extra {
  return {
    seeds: Math.max(...extras.map(({ seeds }) => seeds)),
    replayed: extras.reduce((count, { replayed }) => count + replayed, 0),
    searched: extras.flatMap(({ searched }) => searched ?? []),
    outcomes: extras.flatMap(({ outcomes }) => outcomes),
  };
}

const JUDGING_ORDER: readonly ExpectedCheck['kind'][] = ['property', 'example', 'exploration'];

/**
 * Two judge processes take checks from opposite ends. The longest ones are at the ends, so that both processes finish at about the same
 * time: properties of later parts, and explorations. Checks with processes have only one judge process. Those that wait for long mostly
 * have many points.
 */
function inJudgingOrder(checks: readonly ExpectedCheck[], mode: Mode): readonly ExpectedCheck[] {
  if (mode === 'processes') {
    return checks.toSorted((a, b) => b.points - a.points || Number(b.hidden) - Number(a.hidden));
  }
  const parts = [...new Set(checks.map(({ part }) => part))];
  return checks.toSorted(
    (a, b) =>
      JUDGING_ORDER.indexOf(a.kind) - JUDGING_ORDER.indexOf(b.kind) ||
      Number(b.hidden) - Number(a.hidden) ||
      parts.indexOf(b.part) - parts.indexOf(a.part),
  );
}

async function judgeMode(
  lab: JudgedLab,
  mode: Mode,
  chosen: readonly ExpectedCheck[],
  bundles: Bundles,
  seeds: readonly number[],
  options: JudgingOptions,
  saved: readonly SavedFailure[],
  signal: AbortSignal,
  gate: Gate,
): Promise<Judged> {
  const patience = options.patience ?? 1;
  const cpuLimitMs = options.deep === true ? DEEP_CPU_LIMIT_MS : CPU_LIMIT_MS;
  const job: Job = {
    submission: bundles.get(mode)?.code ?? '',
    exports: exportsFor(exporting(lab, options.own), mode),
    checks: [...lab.checks],
    ids: inJudgingOrder(chosen, mode).map(({ id }) => id),
    seeds: [...seeds],
    ...(options.seedsOf === undefined ? {} : { seedsOf: options.seedsOf }),
    limitMs:
      options.inspect === undefined ? (mode === 'processes' ? WAIT_MS * patience : cpuLimitMs) : 2 ** 31 - 1,
    // Only while a user is waiting.
    remembersLoops: options.guarded === undefined,
    ...(options.guarded === undefined &&
      options.inspect === undefined && { prints: options.showsPrints ? 'all' : 'failures' }),
    locked: options.inspect === undefined,
    mode,
    ...(options.deep === true ? { deep: true } : {}),
    ...(options.launcher === undefined ? {} : { launcher: options.launcher }),
  };
  const supervisor = {
    ...processOptions(options),
    lanes: options.lanes ?? 1,
    guardMs: GUARD_MS * patience,
    signal: options.signal === undefined ? signal : AbortSignal.any([signal, options.signal]),
    ...(options.guarded === 'open' ? { confirm: 'none' as const } : {}),
  };
  const byId = new Map(chosen.map((check) => [check.id, check]));
  const onProgress: NonNullable<SupervisorOptions['onProgress']> = (progress) => {
    const check = byId.get(progress.type === 'start' ? progress.id : progress.outcome.id);
    if (check === undefined) return;
    if (progress.type === 'start') gate.tell({ type: 'started', check });
    else gate.tell({ type: 'ended', check, outcome: progress.outcome });
  };
  const rerun: Judged['rerun'] = async (id, changes) =>
    (await supervise({ ...job, ids: [id], ...changes }, supervisor)).outcomes[0];
  if (options.replay !== undefined) {
    const repeated = await repeat(job, { ...supervisor, onProgress }, [options.replay]);
    // A scripted check has only one run, and a debugger should stop only in the saved one.
    const searching = chosen.filter(({ kind }) => kind !== 'example' && options.inspect === undefined);
    const search = await searchAgain(job, supervisor, [options.replay], searching, repeated.outcomes);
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
  const judge = judgeOf(lab, chosen, options);
  const judged = {
    ...(await judge({ ...job, defersShrinking: shrinksOnlyNext }, { ...supervisor, onProgress })),
    rerun,
  };
  // A new failure replaces the saved one, which the sheet then doesn't show.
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
  const soFar = [
    ...judged.outcomes,
    ...[...replayed.outcomes, ...fresh.outcomes].map(({ outcome }) => outcome),
  ];
  const extras = [replayed, fresh, await searchAgain(job, supervisor, saved, random, soFar)];
  return extras.every((extra) => extra === NOTHING) ? judged : { ...judged, extra: together(extras) };
}

function judgeOf(lab: JudgedLab, chosen: readonly ExpectedCheck[], { guarded }: JudgingOptions): Judge {
  const judge = guarded === 'alone' ? superviseAlone : supervise;
  if (!hasGuarantees(lab)) return judge;
  if (guarded !== undefined) return publicFirst(judge, chosen, lab.manifest.seed);
  const required = lab.manifest.parts.filter(({ bonus, isOptional }) => !bonus && !isOptional);
  return untilLimitIsKnown(
    judge,
    chosen.filter(({ hidden, part }) => !hidden && required.some(({ id }) => id === part)),
  );
}
