import { startJudge } from '#host/judges';
import type { Diagnosis, Mutation, Planting } from '../diagnose/records.ts';
import type { JudgeChannel, JudgeEnd, JudgeStart } from '../host/contract.ts';
import type { Frame } from '../load/stack.ts';
import { formatStall, type Stall } from '../load/stall.ts';
import type { Failure, StopCause } from '../run/failure.ts';
import type { KeptJudge } from './kept-judge.ts';
import { type Job, JudgeRecord, type Outcome } from './records.ts';

/** How to start a judge process and when to stop it. */
export interface JudgeProcessOptions extends JudgeStart {
  /** Stops the process and rejects with the signal's reason. */
  readonly signal?: AbortSignal;
  readonly onProgress?: (progress: { type: 'start'; id: string } | { type: 'end'; outcome: Outcome }) => void;
}

/** The memory limit of a judge process in `--check` and in grading. */
export const JUDGE_HEAP_MIB = 512;

/** Before the first check, a judge may be silent for this many times longer: nothing of the submission can block it then. */
const START_PATIENCE = 6;

/** The result of one judge process. */
export interface JudgeProcessResult {
  /** Absent if the process ended earlier. */
  readonly declared?: readonly string[];
  readonly outcomes: readonly Outcome[];
  readonly stoppedChecks: readonly StoppedCheck[];
  readonly diagnosis?: Diagnosis;
  readonly mutations?: readonly Mutation[];
  readonly planted?: Planting;
  /** Set if the process did not finish its job. */
  readonly breakdown?: Breakdown;
}

/** Why a judge process did not finish. */
export interface Breakdown {
  /** `silence` says nothing about the submission: the process did not start, or did not respond. */
  readonly cause: 'silence' | StopCause;
  readonly message: string;
  /** Where the submission was, if that is known. */
  readonly frames?: readonly Frame[];
}

/** A check during which its process broke down. */
export interface StoppedCheck {
  readonly outcome: Outcome & { readonly failure: Failure };
  readonly cause: Breakdown['cause'];
}

/**
 * Runs one judge process. If it writes nothing for `guardMs`, its process group is killed. `nextId` returns further checks to run after those of
 * the job; it is called whenever a check ends, and once before, so that the process never waits. With `kept`, the job goes to the
 * process in there, and the process is kept again unless it breaks down.
 */
export async function runJudgeProcess(
  job: Job,
  options: JudgeProcessOptions,
  guardMs: number,
  nextId: () => string | undefined = () => undefined,
  kept?: KeptJudge,
): Promise<JudgeProcessResult> {
  const child = kept?.take() ?? prepared.shift() ?? startJudge(options);
  child.stopOn(options.signal);
  child.sendJob({ ...job, isKept: kept !== undefined });
  let hasSentAll = false;
  const sendNextId = () => {
    if (hasSentAll || !child.isListening) return;
    const id = nextId();
    hasSentAll = id === undefined;
    if (hasSentAll && kept === undefined) child.endInput();
    else child.sendId(id);
  };
  sendNextId();

  const reader = new RecordReader(options.onProgress, sendNextId, () => child.stop());
  const maxSilenceMs = () => guardMs * (reader.hasStarted ? 1 : START_PATIENCE);
  const guard = () => child.guard(options.inspect === undefined ? maxSilenceMs() : undefined);
  guard();
  const end = await new Promise<JudgeEnd | 'waiting'>((resolve) => {
    child.onRecord = (line) => {
      const record = JudgeRecord.safeParse(line);
      if (record.success) reader.take(record.data);
      guard();
      if (record.data?.type === 'waiting') resolve('waiting');
    };
    void child.ended.then(resolve);
  });
  options.signal?.throwIfAborted();
  if (end === 'waiting') {
    child.guard(undefined);
    kept?.keep(child);
    return reader.result();
  }
  if (reader.isFinished) return reader.result();
  if (reader.stall !== undefined) {
    const { cause, frames } = reader.stall;
    const message = cause === 'loop' ? formatStall(job.limitMs) : formatOutOfMemory(options.heapMiB);
    return reader.result({ cause, message, frames });
  }
  return reader.result(
    end.ending === 'silent'
      ? { cause: 'silence', message: `the judge did not respond for ${maxSilenceMs() / 1000} s` }
      : explainExit(end, options.heapMiB),
  );
}

/** Processes that wait for a job. */
const prepared: JudgeChannel[] = [];

/**
 * Starts processes for the next calls of `runJudgeProcess`, so that they load while the submission is bundled. Returns a function that stops
 * those that weren't used. All calls in between must have the same options.
 */
export function prepareJudgeProcesses(count: number, options: JudgeProcessOptions): () => void {
  for (let i = 0; i < count; i++) prepared.push(startJudge(options));
  return () => {
    for (const child of prepared.splice(0)) child.stop();
  };
}

/** Collects the records of one judge process. */
class RecordReader {
  hasStarted = false;
  isFinished = false;
  stall: Stall | undefined;
  readonly #onProgress: JudgeProcessOptions['onProgress'];
  readonly #onEnd: () => void;
  readonly #stop: () => void;
  #declared: readonly string[] | undefined;
  readonly #outcomes: Outcome[] = [];
  /** Checks with processes run concurrently. */
  readonly #current = new Set<string>();
  #diagnosis: Diagnosis | undefined;
  #planted: Planting | undefined;
  readonly #mutations: Mutation[] = [];

  constructor(onProgress: JudgeProcessOptions['onProgress'], onEnd: () => void, stop: () => void) {
    this.#onProgress = onProgress;
    this.#onEnd = onEnd;
    this.#stop = stop;
  }

  result(breakdown?: Breakdown): JudgeProcessResult {
    const interrupted = [...this.#current].flatMap((id): StoppedCheck[] => {
      if (breakdown === undefined) return [];
      const { cause, message, frames = [] } = breakdown;
      const failure: Failure = {
        kind: 'thrown',
        message,
        ...(cause === 'silence' ? {} : { cause }),
        frames,
        counterexample: [],
      };
      return [{ cause, outcome: { id, verdict: 'fail', runs: 0, ms: 0, output: '', failure } }];
    });
    return {
      ...(this.#declared === undefined ? {} : { declared: this.#declared }),
      outcomes: this.#outcomes,
      stoppedChecks: interrupted,
      ...(this.#diagnosis && { diagnosis: this.#diagnosis }),
      ...(this.#planted && { planted: this.#planted }),
      ...(this.#mutations.length > 0 && { mutations: this.#mutations }),
      ...(breakdown === undefined ? {} : { breakdown }),
    };
  }

  take(record: JudgeRecord): void {
    switch (record.type) {
      case 'declared':
        this.#declared ??= record.checks;
        break;
      case 'start':
        this.hasStarted = true;
        this.#current.add(record.id);
        this.#onProgress?.({ type: 'start', id: record.id });
        break;
      case 'end':
        // A check can end only once.
        if (!this.#current.delete(record.outcome.id)) break;
        this.#onEnd();
        this.#outcomes.push(record.outcome);
        this.#onProgress?.({ type: 'end', outcome: record.outcome });
        break;
      case 'diagnosed':
        this.#diagnosis = record.diagnosis;
        break;
      case 'planted':
        this.#planted = record.planting;
        break;
      case 'mutation':
        this.#mutations.push(record.mutation);
        break;
      case 'stalled':
        this.stall = record;
        break;
      case 'alive':
      case 'waiting':
        break;
      case 'finished':
        this.isFinished = true;
        // An attached debugger would keep the process alive.
        this.#stop();
        break;
    }
  }
}

function explainExit({ hasStarted, exit, stderr, isOutOfMemory }: JudgeEnd, heapMiB: number): Breakdown {
  if (!hasStarted) return { cause: 'silence', message: `the judge process ${exit}` };
  // The submission can't write to standard error, so it can't fake this.
  if (isOutOfMemory) return { cause: 'memory', message: formatOutOfMemory(heapMiB) };
  const lastLine = stderr.trim().split('\n').at(-1) ?? '';
  const details = lastLine === '' ? '' : `: ${lastLine}`;
  return { cause: 'crash', message: `ended the judge process (${exit})${details}` };
}

function formatOutOfMemory(heapMiB: number): string {
  return `ran out of memory (the limit is ${heapMiB} MiB)`;
}
