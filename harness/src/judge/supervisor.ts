import { NotExamined } from '../load/problem.ts';
import { formatSilence } from '../system/machine-load.ts';
import { CheckQueue, MAX_BREAKDOWNS } from './check-queue.ts';
import {
  type JudgeProcessOptions,
  type JudgeProcessResult,
  runJudgeProcess,
  type StoppedCheck,
} from './judge-process.ts';
import type { InconclusiveCause, Job, Outcome } from './records.ts';

export interface Judgement {
  readonly outcomes: readonly Outcome[];
  /** The checks that the files declare, in order. A duplicate declaration is listed twice. */
  readonly declared: readonly string[];
  /** The number of judge processes that were started. */
  readonly starts: number;
}

export interface SupervisorOptions extends JudgeProcessOptions {
  /** A judge that writes nothing for this long (ms) is killed. */
  readonly guardMs: number;
  /**
   * Which checks to repeat on their own after their judge process died, because an earlier check or the machine may be the cause. `some`
   * (the default) keeps the waiting time short. With `none` they are inconclusive, and the caller repeats them.
   */
  readonly confirm?: 'some' | 'all' | 'none';
  /** The number of judge processes at a time. Checks with real processes always share one. */
  readonly lanes?: number;
}

/** With `some`, only this many checks are repeated that are stopped again. */
const MAX_STOPPED_AGAIN = 3;

/**
 * Runs the checks of `job` in judge processes. A check that hangs or ends its process affects no other check: a new process runs the
 * rest. Only the records of a judge count, not its output or exit code, and wall-clock time never makes a check fail. Throws
 * `NotExamined` if no judge starts.
 */
export async function supervise(job: Job, options: SupervisorOptions): Promise<Judgement> {
  const confirmed = options.confirm ?? 'some';
  const outcomes = new Map<string, Outcome>();
  const stoppedChecks: StoppedCheck[] = [];
  let declared: readonly string[] | undefined;
  let breakdown: JudgeProcessResult['breakdown'];
  let starts = 0;
  const queue = new CheckQueue(job.ids);
  const lanes = job.mode === 'processes' || job.others !== undefined ? 1 : (options.lanes ?? 1);
  // Breakdowns outside of checks, for which no check is to blame.
  let failedStarts = 0;
  // Two processes take checks from opposite ends. Neighbors use the same code, which each process has to compile.
  const runLane = async (from: 'start' | 'end') => {
    while (!queue.isEmpty && failedStarts < MAX_BREAKDOWNS) {
      starts++;
      const taken: string[] = [];
      const take = () => {
        const id = queue.take(from);
        if (id !== undefined) taken.push(id);
        return id;
      };
      // A single process gets all checks at once.
      for (let count = lanes === 1 ? job.ids.length : 1; count > 0 && take() !== undefined; count--);
      const result = await runJudgeProcess({ ...job, ids: [...taken] }, options, options.guardMs, take);
      declared ??= result.declared;
      for (const outcome of result.outcomes) outcomes.set(outcome.id, outcome);
      stoppedChecks.push(...result.stoppedChecks);
      if (result.breakdown === undefined) continue;
      breakdown = result.breakdown;
      const [interrupted] = result.stoppedChecks;
      if (interrupted === undefined) failedStarts++;
      else queue.breakDown(interrupted.outcome.id);
      const known = new Set([...outcomes.keys(), ...stoppedChecks.map(({ outcome }) => outcome.id)]);
      queue.putBack(taken.filter((id) => !known.has(id)));
    }
  };
  await Promise.all(Array.from({ length: lanes }, (_, lane) => runLane(lane % 2 === 0 ? 'start' : 'end')));
  if (declared === undefined && job.ids.length > 0)
    throw new NotExamined(`The judge did not start: ${breakdown?.message ?? 'it wrote nothing'}.`);
  for (const id of outcomes.keys()) if (queue.isSkipped(id)) outcomes.delete(id);
  const confirmable = queue.inOrder(stoppedChecks, ({ outcome }) => outcome.id);

  let stoppedAgain = 0;
  for (const stopped of confirmable) {
    // Processor time doesn't depend on other checks or programs.
    const isCertain = stopped.cause === 'loop';
    let outcome = isCertain ? stopped.outcome : unconfirmed(stopped);
    if (!isCertain && (confirmed === 'all' || (confirmed === 'some' && stoppedAgain < MAX_STOPPED_AGAIN))) {
      starts++;
      outcome = (await runAlone(outcome.id, job, options)).outcome ?? outcome;
      if (outcome.verdict === 'inconclusive' || outcome.failure?.cause !== undefined) stoppedAgain++;
    }
    outcomes.set(outcome.id, outcome);
    options.onProgress?.({ type: 'end', outcome });
  }

  for (const id of job.ids) {
    if (outcomes.has(id) || !declared?.includes(id)) continue;
    const reason = `not run: earlier checks stopped the judge ${MAX_BREAKDOWNS} times`;
    outcomes.set(id, inconclusive(nothingOf(id), 'not-run', reason));
  }
  return {
    outcomes: job.ids.flatMap((id) => outcomes.get(id) ?? []),
    declared: declared ?? [],
    starts,
  };
}

/**
 * Runs each check of `job` in its own judge process, one after the other, while nothing else runs on the machine. A check that hangs now
 * has failed. Checks with processes mostly wait, so they share a first judge process.
 */
export async function superviseAlone(job: Job, options: SupervisorOptions): Promise<Judgement> {
  const whole: Job = { ...job, isAlone: true };
  const outcomes = new Map<string, Outcome>();
  let declared: readonly string[] = [];
  let starts = 0;
  if (job.mode === 'processes' && job.ids.length > 1) {
    starts++;
    const shared = await runJudgeProcess(whole, options, options.guardMs);
    declared = shared.declared ?? [];
    for (const outcome of shared.outcomes) outcomes.set(outcome.id, outcome);
  }
  for (const id of job.ids) {
    if (outcomes.has(id)) continue;
    options.onProgress?.({ type: 'start', id });
    starts++;
    const result = await runAlone(id, whole, options);
    if (declared.length === 0) declared = result.declared;
    if (result.outcome === undefined) continue;
    outcomes.set(id, result.outcome);
    options.onProgress?.({ type: 'end', outcome: result.outcome });
  }
  return {
    outcomes: job.ids.flatMap((id) => outcomes.get(id) ?? []),
    declared,
    starts,
  };
}

/** Runs one check in its own judge process, which finds the line that uses up the memory. */
async function runAlone(
  id: string,
  job: Job,
  { onProgress: _, ...options }: SupervisorOptions,
): Promise<{ readonly outcome?: Outcome; readonly declared: readonly string[] }> {
  const alone: Job = { ...job, ids: [id], locate: { heapMiB: options.heapMiB } };
  const result = await runJudgeProcess(alone, options, options.guardMs);
  const { declared = [], breakdown } = result;
  const [outcome] = result.outcomes;
  if (outcome !== undefined) return { outcome, declared };
  const [again] = result.stoppedChecks;
  if (again === undefined) {
    // No file declares the check, or the judge broke down before it.
    if (breakdown === undefined) return { declared };
    const reason = `not run: ${breakdown.message}`;
    return { outcome: inconclusive(nothingOf(id), 'not-run', reason), declared };
  }
  if (again.cause !== 'silence') return { outcome: again.outcome, declared };
  return { outcome: inconclusive(again.outcome, 'busy', formatSilence(options.guardMs)), declared };
}

function nothingOf(id: string): Omit<Outcome, 'verdict'> {
  return { id, runs: 0, ms: 0, output: '' };
}

function inconclusive(outcome: Omit<Outcome, 'verdict'>, cause: InconclusiveCause, reason: string): Outcome {
  return { ...outcome, verdict: 'inconclusive', cause, reason };
}

function unconfirmed({ outcome }: StoppedCheck): Outcome {
  return inconclusive(outcome, 'unconfirmed', `${outcome.failure.message}; it was not run again`);
}
