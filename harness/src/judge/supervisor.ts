import { NotExamined } from '../load/problem.ts';
import { formatSilence } from '../load/stall.ts';
import { CheckQueue, MAX_BREAKDOWNS } from './check-queue.ts';
import { type JudgeProcessOptions, runJudgeProcess, type StoppedCheck } from './judge-process.ts';
import type { KeptJudge } from './kept-judge.ts';
import type { CheckJob, InconclusiveCause, Outcome } from './records.ts';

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
  /** Given the outcomes so far: the checks that must not stay interrupted or skipped, whatever `confirm` says. */
  readonly needed?: (outcomes: readonly Outcome[]) => readonly string[];
  /** Give each check its own judge process from the start. Checks with real processes mostly wait, so they share a first one. */
  readonly isSeparate?: boolean;
  /** The number of judge processes at a time. Checks with real processes always share one. */
  readonly workers?: number;
  /** The checks that other processes than the first may take. By default, all. */
  readonly sharedIds?: readonly string[] | undefined;
  /** Keeps the first process for the next call. The caller must close it. */
  readonly kept?: KeptJudge;
}

/** With `some`, only this many checks are repeated that are stopped again. */
const MAX_STOPPED_AGAIN = 3;

/**
 * Runs the checks of `job` in judge processes. A check that hangs or ends its process affects no other check: a new process runs the
 * rest. Only the records of a judge count, not its output or exit code, and wall-clock time never makes a check fail. Throws
 * `NotExamined` if no judge starts.
 */
export async function runChecks(job: CheckJob, options: SupervisorOptions): Promise<Judgement> {
  const supervisor = new Supervisor(job, options);
  if (options.isSeparate !== true) await supervisor.runTogether();
  else if (job.mode === 'processes' && job.ids.length > 1) await supervisor.run(job, options);
  await supervisor.runRestAlone();
  return supervisor.judgement;
}

class Supervisor {
  readonly #job: CheckJob;
  readonly #options: SupervisorOptions;
  readonly #outcomes = new Map<string, Outcome>();
  /** Checks that were stopped, and whose end hasn't been reported yet. */
  readonly #stopped = new Set<string>();
  #declared: readonly string[] | undefined;
  #starts = 0;

  constructor(job: CheckJob, options: SupervisorOptions) {
    this.#job = job;
    this.#options = options;
  }

  get judgement(): Judgement {
    const outcomes = this.#job.ids.flatMap((id) => this.#outcomes.get(id) ?? []);
    return { outcomes, declared: this.#declared ?? [], starts: this.#starts };
  }

  /** Runs one judge process, and keeps its outcomes. */
  async run(
    job: CheckJob,
    options: SupervisorOptions,
    nextId?: () => string | undefined,
    kept?: KeptJudge,
  ): ReturnType<typeof runJudgeProcess> {
    if (kept?.hasProcess !== true) this.#starts++;
    const result = await runJudgeProcess(job, options, options.guardMs, nextId, kept);
    this.#declared ??= result.declared;
    for (const outcome of result.outcomes) this.#outcomes.set(outcome.id, outcome);
    return result;
  }

  /** Runs the checks in shared processes, and replaces those that break down. */
  async runTogether(): Promise<void> {
    const job = this.#job;
    const queue = new CheckQueue(job.ids);
    const workers = job.mode === 'processes' || job.others !== undefined ? 1 : (this.#options.workers ?? 1);
    const unshared = job.ids.filter((id) => workers === 1 || this.#options.sharedIds?.includes(id) === false);
    const stoppedChecks: StoppedCheck[] = [];
    let problem = 'it wrote nothing';
    // Breakdowns outside of checks, for which no check is to blame.
    let failedStarts = 0;
    // Two processes take checks from opposite ends. Neighbors use the same code, which each process has to compile.
    const work = async (worker: number) => {
      const from = worker % 2 === 0 ? 'start' : 'end';
      const allowed = worker === 0 ? undefined : this.#options.sharedIds;
      while (queue.has(allowed) && failedStarts < MAX_BREAKDOWNS) {
        // The first process gets at once all checks that no other may take, so that it never waits for this one.
        const taken = worker === 0 ? queue.takeAll(unshared) : [];
        const take = () => {
          const id = queue.take(from, allowed);
          if (id !== undefined) taken.push(id);
          return id;
        };
        const takesMore = taken.length === 0;
        if (takesMore) take();
        const result = await this.run(
          { ...job, ids: [...taken] },
          this.#options,
          takesMore ? take : undefined,
          worker === 0 ? this.#options.kept : undefined,
        );
        if (result.breakdown === undefined) continue;
        problem = result.breakdown.message;
        stoppedChecks.push(...result.stoppedChecks);
        const interrupted = result.stoppedChecks.map(({ outcome }) => outcome.id);
        if (interrupted[0] === undefined) failedStarts++;
        else queue.breakDown(interrupted[0]);
        queue.putBack(taken.filter((id) => !this.#outcomes.has(id) && !interrupted.includes(id)));
      }
    };
    await Promise.all(Array.from({ length: workers }, (_, worker) => work(worker)));
    if (this.#declared === undefined && job.ids.length > 0)
      throw new NotExamined(`The judge did not start: ${problem}.`);

    // A virtual machine that stands still charges that time to the running process. So stalls count once one of them has repeated.
    let hasRepeated = job.mode === 'processes';
    for (const { outcome, cause } of queue.inOrder(stoppedChecks, ({ outcome }) => outcome.id)) {
      const reason = `${outcome.failure.message}; it was not run again`;
      const again: Outcome | undefined =
        cause === 'loop' && !hasRepeated ? await this.#runAlone(outcome.id) : undefined;
      hasRepeated ||= again?.failure?.cause !== undefined;
      const stalled = hasRepeated ? outcome : (again ?? outcome);
      this.#outcomes.set(
        outcome.id,
        cause === 'loop' ? stalled : inconclusive(outcome, 'unconfirmed', reason),
      );
      this.#stopped.add(outcome.id);
    }
    const blamed = `earlier checks stopped the judge ${MAX_BREAKDOWNS} times`;
    for (const id of job.ids) {
      if (this.#declared?.includes(id) && (queue.isSkipped(id) || !this.#outcomes.has(id)))
        this.#outcomes.set(
          id,
          notRun(id, queue.isSkipped(id) || failedStarts < MAX_BREAKDOWNS ? blamed : problem),
        );
    }
  }

  /** Runs checks that have no verdict yet one after the other, each at most once, as far as the options ask for it. */
  async runRestAlone(): Promise<void> {
    const { confirm = 'some', needed, isSeparate, onProgress } = this.#options;
    const tried = new Set<string>();
    let stoppedAgain = 0;
    const causeOf = (id: string) => this.#outcomes.get(id)?.cause;
    const next = (): string | undefined => {
      const confirms = confirm === 'all' || (confirm === 'some' && stoppedAgain < MAX_STOPPED_AGAIN);
      return [
        ...this.#job.ids.filter((id) =>
          isSeparate ? !this.#outcomes.has(id) : confirms && causeOf(id) === 'unconfirmed',
        ),
        ...(needed?.(this.judgement.outcomes) ?? []).filter(
          (id) => causeOf(id) === 'unconfirmed' || causeOf(id) === 'not-run',
        ),
      ].find((id) => !tried.has(id));
    };
    for (let id = next(); id !== undefined; id = next()) {
      tried.add(id);
      if (!this.#stopped.has(id)) onProgress?.({ type: 'start', id });
      const outcome = await this.#runAlone(id);
      if (outcome === undefined) continue;
      if (outcome.verdict === 'inconclusive' || outcome.failure?.cause !== undefined) stoppedAgain++;
      this.#outcomes.set(id, outcome);
      this.#stopped.delete(id);
      onProgress?.({ type: 'end', outcome });
    }
    for (const outcome of this.judgement.outcomes)
      if (this.#stopped.has(outcome.id)) onProgress?.({ type: 'end', outcome });
  }

  /** Runs one check in its own judge process, which finds the line that uses up the memory. Undefined if no file declares it. */
  async #runAlone(id: string): Promise<Outcome | undefined> {
    const { onProgress: _, ...options } = this.#options;
    // The memory of a process that waits would add to that of the new one.
    await options.kept?.close(options.guardMs);
    const alone: CheckJob = { ...this.#job, ids: [id], locate: { heapMiB: options.heapMiB } };
    const { outcomes, stoppedChecks, breakdown } = await this.run(alone, options);
    const [stopped] = stoppedChecks;
    if (stopped === undefined) return outcomes[0] ?? (breakdown && notRun(id, breakdown.message));
    if (stopped.cause !== 'silence') return stopped.outcome;
    return inconclusive(stopped.outcome, 'busy', formatSilence(options.guardMs));
  }
}

function notRun(id: string, why: string): Outcome {
  return inconclusive({ id, runs: 0, ms: 0, output: '' }, 'not-run', `not run: ${why}`);
}

function inconclusive(outcome: Omit<Outcome, 'verdict'>, cause: InconclusiveCause, reason: string): Outcome {
  return { ...outcome, verdict: 'inconclusive', cause, reason };
}
