import { type ChildProcess, spawn } from 'node:child_process';
import type { Readable } from 'node:stream';
import type { Diagnosis } from '../diagnose/records.ts';
import type { Frame } from '../load/stack.ts';
import { formatStall, type Stall } from '../load/watchdog.ts';
import type { Failure, StopCause } from '../run/failure.ts';
import { cleanUpAtExit } from '../system/interrupts.ts';
import { killTree } from '../system/process-tree.ts';
import { nodeOptions } from './node-options.ts';
import { type Job, JudgeRecord, type Outcome } from './records.ts';

/** How to start a judge process and when to stop it. */
export interface JudgeProcessOptions {
  /** The path of the judge program. */
  readonly program: string;
  readonly heapMiB: number;
  /** Inspector address for debugging. There are no time limits then. */
  readonly inspect?: string;
  /** Stops the process and rejects with the signal's reason. */
  readonly signal?: AbortSignal;
  readonly onProgress?: (progress: { type: 'start'; id: string } | { type: 'end'; outcome: Outcome }) => void;
}

/** Before the first check, a judge may be silent for this many times longer: nothing of the submission can block it then. */
const START_PATIENCE = 6;
/** Error output beyond this length is ignored. */
const MAX_COMPLAINT = 4000;

/** The result of one judge process. */
export interface JudgeProcessResult {
  /** Absent if the process ended earlier. */
  readonly declared?: readonly string[];
  readonly outcomes: readonly Outcome[];
  readonly stoppedChecks: readonly StoppedCheck[];
  readonly diagnosis?: Diagnosis;
  /** Set if the process did not finish its job. */
  readonly breakdown?: Breakdown;
}

/** Why a judge process did not finish. */
export interface Breakdown {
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
 * the job; it is called whenever a check ends, and once before, so that the process never waits.
 */
export async function runJudgeProcess(
  job: Job,
  options: JudgeProcessOptions,
  guardMs: number,
  nextId: () => string | undefined = () => undefined,
): Promise<JudgeProcessResult> {
  const { child, ended } = prepared.shift() ?? start(options);
  const stop = () => killTree(child);
  options.signal?.addEventListener('abort', stop);
  if (options.signal?.aborted) stop();
  let complaint = '';
  child.stderr?.setEncoding('utf8').on('data', (text: string) => {
    if (complaint.length < MAX_COMPLAINT) complaint += text;
  });
  child.stdin?.on('error', () => {});
  child.stdin?.write(`${JSON.stringify(job)}\n`);
  const handOut = () => {
    if (child.stdin?.writable !== true) return;
    const id = nextId();
    if (id === undefined) child.stdin.end();
    else child.stdin.write(`${id}\n`);
  };
  handOut();

  const reader = new RecordReader(options.onProgress, handOut, stop);
  let silentMs: number | undefined;
  let timer: NodeJS.Timeout | undefined;
  const restartGuard = () => {
    clearTimeout(timer);
    if (options.inspect !== undefined) return;
    const ms = guardMs * (reader.hasStarted ? 1 : START_PATIENCE);
    timer = setTimeout(() => {
      silentMs = ms;
      stop();
    }, ms);
  };
  restartGuard();
  const records = child.stdio[3] as Readable;
  records.setEncoding('utf8').on('data', (chunk: string) => {
    reader.read(chunk);
    restartGuard();
  });
  const closed = new Promise<void>((resolve) => records.once('close', resolve));
  const exit = await ended;
  // A descendant that is still alive would keep the pipe open.
  stop();
  await closed;
  clearTimeout(timer);
  options.signal?.removeEventListener('abort', stop);
  options.signal?.throwIfAborted();
  if (reader.isFinished) return reader.result();
  if (reader.stall !== undefined) {
    const { cause, frames } = reader.stall;
    const message = cause === 'loop' ? formatStall(job.limitMs) : formatOutOfMemory(options.heapMiB);
    return reader.result({ cause, message, frames });
  }
  return reader.result(
    silentMs === undefined
      ? explainExit(exit, complaint, options.heapMiB)
      : { cause: 'silence', message: `the judge did not respond for ${silentMs / 1000} s` },
  );
}

interface Started {
  readonly child: ChildProcess;
  /** How the process ended. */
  readonly ended: Promise<string>;
}

/** Processes that wait for a job. */
const prepared: Started[] = [];

/**
 * Starts processes for the next calls of `runJudgeProcess`, so that they load while the submission is bundled. Returns a function that stops
 * those that weren't used. All calls in between must have the same options.
 */
export function prepareJudgeProcesses(count: number, options: JudgeProcessOptions): () => void {
  for (let i = 0; i < count; i++) prepared.push(start(options));
  return () => {
    for (const { child } of prepared.splice(0)) killTree(child);
  };
}

function start(options: JudgeProcessOptions): Started {
  const child = spawn(process.execPath, nodeArguments(options), {
    detached: process.platform !== 'win32',
    stdio: ['pipe', 'ignore', options.inspect === undefined ? 'pipe' : 'inherit', 'pipe'],
    // Windows can't start a process without SystemRoot.
    env: { TZ: 'UTC', SystemRoot: process.env.SystemRoot },
    windowsHide: true,
  });
  // Judges have their own process groups, which Ctrl+C does not reach.
  const cancelCleanup = cleanUpAtExit(() => killTree(child));
  const ended = new Promise<string>((resolve) => {
    child.once('error', (error) => resolve(`could not be started: ${error.message}`));
    child.once('exit', (code, signal) => resolve(signal ?? `exit code ${code}`));
  });
  void ended.then(cancelCleanup);
  return { child, ended };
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
  #partialLine = '';

  constructor(onProgress: JudgeProcessOptions['onProgress'], onEnd: () => void, stop: () => void) {
    this.#onProgress = onProgress;
    this.#onEnd = onEnd;
    this.#stop = stop;
  }

  read(chunk: string): void {
    // Unlike readline, this does not split at U+2028, which a text of the submission may contain.
    const lines = (this.#partialLine + chunk).split('\n');
    this.#partialLine = lines.pop() ?? '';
    for (const line of lines) {
      const record = JudgeRecord.safeParse(parseJson(line));
      if (record.success) this.#take(record.data);
    }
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
      ...(breakdown === undefined ? {} : { breakdown }),
    };
  }

  #take(record: JudgeRecord): void {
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
      case 'stalled':
        this.stall = record;
        break;
      case 'alive':
        break;
      case 'finished':
        this.isFinished = true;
        // An attached debugger would keep the process alive.
        this.#stop();
        break;
    }
  }
}

function nodeArguments(options: JudgeProcessOptions): string[] {
  return [
    ...(options.inspect === undefined ? [] : [`--inspect-brk=${options.inspect}`]),
    ...nodeOptions(options.heapMiB),
    options.program,
  ];
}

function explainExit(exit: string, complaint: string, heapMiB: number): Breakdown {
  // V8 reports this only on standard error. The submission can't write there.
  if (/heap out of memory|Allocation failed|Array buffer allocation failed/.test(complaint)) {
    return { cause: 'memory', message: formatOutOfMemory(heapMiB) };
  }
  const lastLine = complaint.trim().split('\n').at(-1) ?? '';
  const details = lastLine === '' ? '' : `: ${lastLine}`;
  return { cause: 'crash', message: `ended the judge process (${exit})${details}` };
}

function formatOutOfMemory(heapMiB: number): string {
  return `ran out of memory (the limit is ${heapMiB} MiB)`;
}

function parseJson(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}
