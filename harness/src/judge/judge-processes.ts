import { setImmediate as nextTurn } from 'node:timers/promises';
import fc from 'fast-check';
import { CallLog } from '../checks/call-log.ts';
import type { Body } from '../checks/lab-test.ts';
import type { Property } from '../checks/property.ts';
import { Students } from '../checks/students.ts';
import { UnknownOption } from '../node/known-options.ts';
import { type Output, truncated } from '../run/captured-console.ts';
import { describeFailure } from '../run/describe-error.ts';
import type { Failure } from '../run/failure.ts';
import { MachineError, StudentError, WaitTimeout } from '../sockets/errors.ts';
import { PingRounds } from '../sockets/pauses.ts';
import type { RunnerProcess } from '../sockets/runner-process.ts';
import { Scope } from '../sockets/scope.ts';
import type { Program } from '../sockets/student-process.ts';
import { wireTime } from '../sockets/wire/clock.ts';
import { isMachineBusy } from '../system/machine-load.ts';
import { explainRun } from './explain-sockets.ts';
import type { CheckJob, JudgeRecord, Outcome } from './records.ts';
import { isSettled, type Task, tasksOf } from './tasks.ts';

/** Checks mostly wait, so several run concurrently. */
const MAX_CONCURRENT = 4;
const MAX_CONCURRENT_ALONE = 2 * MAX_CONCURRENT;
/** The limit of a whole run, as a multiple of the limit of one wait. */
const RUN_PATIENCE = 5;
/** Each smaller run takes real time. */
const MAX_SHRINKS = 25;
/** The limit of a check that can be repeated, as a fraction of the normal one. Correct code rarely needs a tenth of it. */
const FIRST_LIMIT = 0.5;
/** The limit of a repeated check on a busy machine, as a multiple of the normal one. */
const BUSY_PATIENCE = 4;
/** After so many checks that timed out twice, the others are not repeated. */
const MAX_HANGING = 3;
const MAX_VALUES_LENGTH = 300;
/** Processes that respond, but did nothing for this fraction of a wait, are not waiting for the processor. */
const MIN_SILENCE = 0.75;
/** In a printed error. Its places are in Node or in the bundle, which students can't open. */
const STACK_LINE = /\n {4,}at .*(:\d+:\d+\)?|\(<anonymous>\))/g;

interface ProcessOutcome {
  readonly outcome: Outcome;
  /** A wait reached its limit, so the machine may be the cause. */
  readonly timedOut: boolean;
  /** The processes had long stopped doing anything at the timeout, so a faster machine is unlikely to help. */
  readonly isStuck?: boolean;
  /** An earlier check used one of the processes, which may be the cause of a failure. */
  readonly hasUsedProcess: boolean;
}

/**
 * Runs checks of mode `processes`: the submission runs in its own processes, and checks talk to it over sockets. `program` is the file that
 * such a process runs. A check that times out runs again, with more time if the machine is busy. If it is still busy then, there is no
 * verdict, except with `failsSilence`.
 */
export async function judgeProcesses(
  job: CheckJob,
  bodies: ReadonlyMap<string, Body<unknown>>,
  program: string,
  write: (record: JudgeRecord) => void,
  isBusy = isMachineBusy,
): Promise<void> {
  const pool: RunnerProcess[] = [];
  const isDebugged = job.locked === false;
  const options: TaskOptions = isDebugged ? { ...job, pings: new PingRounds() } : job;
  let hangingCount = 0;
  const judge = async (task: Task): Promise<Outcome> => {
    const body = bodies.get(task.check);
    if (body === undefined) throw new Error(`there is no check ${task.check}`);
    // A seeded bug that times out is caught.
    const isTimeoutFinal = isDebugged || job.isAlone === true || job.stopAt?.[task.id] !== undefined;
    const isRepeatable = !isTimeoutFinal && hangingCount < MAX_HANGING;
    const limitMs = job.limitMs * (isRepeatable ? FIRST_LIMIT : 1);
    let { outcome, timedOut, isStuck, hasUsedProcess } = await judgeTask(
      task,
      body,
      options,
      program,
      limitMs,
      pool,
    );
    if (outcome.verdict === 'pass') return outcome;
    const mayBeLate = timedOut && isRepeatable;
    if (hasUsedProcess || mayBeLate) {
      const patience = mayBeLate && !isStuck && isBusy() ? BUSY_PATIENCE : 1;
      ({ outcome, timedOut, isStuck } = await judgeTask(
        task,
        body,
        options,
        program,
        job.limitMs * patience,
      ));
      if (timedOut) hangingCount++;
    }
    if (!timedOut || isStuck || isTimeoutFinal || !isBusy()) return outcome;
    const reason = `${outcome.failure?.message}, but the machine was busy with other programs: run it again`;
    return { ...outcome, verdict: 'inconclusive', cause: 'busy', reason };
  };
  const runGroup = async (group: readonly Task[]) => {
    for (const task of group) {
      write({ type: 'start', id: task.id });
      const outcome = await judge(task);
      write({ type: 'end', outcome });
      if (isSettled(outcome, job)) break;
    }
  };
  const groups = groupTasks(job, bodies);
  const runGroups = async () => {
    for (let group = groups.shift(); group !== undefined; group = groups.shift()) await runGroup(group);
  };
  const concurrent = job.isAlone === true ? MAX_CONCURRENT_ALONE : MAX_CONCURRENT;
  await Promise.all(Array.from({ length: isDebugged ? 1 : concurrent }, runGroups));
  await Promise.all(pool.map((process) => process.kill()));
}

/** With `stopAt`, the checks of each submission must run one after the other. */
function groupTasks(job: CheckJob, bodies: ReadonlyMap<string, unknown>): (readonly Task[])[] {
  const tasks = tasksOf(job).filter(({ check }) => bodies.has(check));
  if (tasks.every(({ id }) => job.stopAt?.[id] === undefined)) return tasks.map((task) => [task]);
  return [...new Set(tasks.map(({ name }) => name))].map((name) =>
    tasks.filter((task) => task.name === name),
  );
}

type TaskOptions = Pick<
  CheckJob,
  | 'exports'
  | 'returns'
  | 'launcher'
  | 'seeds'
  | 'seedsOf'
  | 'replays'
  | 'maxRuns'
  | 'skipsExplaining'
  | 'failsSilence'
> &
  Pick<Program, 'pings'>;

/** Runs one check. `limitMs` is the limit of each wait. Processes are new unless there is a `pool`. Never throws. */
export async function judgeTask(
  task: Omit<Task, 'name'>,
  body: Body<unknown>,
  job: TaskOptions,
  programFile: string,
  limitMs: number,
  pool?: RunnerProcess[],
): Promise<ProcessOutcome> {
  const startedAt = performance.now();
  const program: Program = {
    runner: programFile,
    code: task.code,
    files: job.exports,
    returns: job.returns,
    launcher: job.launcher,
    pool,
    pings: job.pings,
  };
  const runner = new ProcessRunner(program, limitMs);
  let runs = 0;
  let seed: number | undefined;
  let error: unknown;
  try {
    if (typeof body === 'function') {
      runs++;
      await runner.run((students) => body(students));
    } else if (body.kind === 'property') {
      const replays = job.replays?.[task.check] ?? body.fixedValues?.map((values) => ({ values }));
      for (const { values } of replays ?? []) {
        runs++;
        await runner.run((students) => body.run(students, ...values), values);
      }
      for (const next of replays === undefined ? (job.seedsOf?.[task.check] ?? job.seeds) : []) {
        seed = next;
        await runProperty(runner, body, next, job, () => runs++);
      }
    } else throw new Error('explorations need a part with another mode than processes');
  } catch (thrown) {
    error = thrown;
  } finally {
    await runner.close();
  }
  const { text, printed, isTruncated } = runner.output;
  const used = {
    id: task.id,
    runs,
    ...(isTruncated ? { printed } : {}),
    ms: Math.round(performance.now() - startedAt),
    output: text.replace(STACK_LINE, ''),
  };
  const { hasUsedProcess } = runner;
  if (error === undefined) return { outcome: { ...used, verdict: 'pass' }, timedOut: false, hasUsedProcess };
  if (error instanceof MachineError || error instanceof UnknownOption) {
    const outcome: Outcome = { ...used, verdict: 'inconclusive', cause: 'not-run', reason: error.message };
    return { outcome, timedOut: false, hasUsedProcess };
  }
  if (error instanceof ProcessRunFailed) {
    const failure = { ...error.failure, ...(seed === undefined ? {} : { seed }) };
    return {
      outcome: { ...used, verdict: 'fail', failure },
      timedOut: error.timedOut,
      isStuck: error.isStuck && job.failsSilence === true,
      hasUsedProcess,
    };
  }
  const failure = describeFailure(error, new CallLog());
  return { outcome: { ...used, verdict: 'fail', failure }, timedOut: false, hasUsedProcess };
}

/** Runs a property with one seed. `onRun` is called for each run before shrinking. Throws the failure with the smallest values. */
async function runProperty(
  runner: ProcessRunner,
  body: Property<unknown>,
  seed: number,
  { maxRuns, skipsExplaining }: TaskOptions,
  onRun: () => void,
): Promise<void> {
  let shrinksLeft = skipsExplaining === true ? 0 : MAX_SHRINKS;
  let smallest: ProcessRunFailed | undefined;
  const holds = fc.asyncProperty(fc.tuple(...body.arbitraries), async (values) => {
    if (smallest === undefined) onRun();
    // Passing ends the shrinking. Each timeout would take its whole time again.
    else if (shrinksLeft-- <= 0 || smallest.timedOut || smallest.failure.cause === 'loop') return;
    try {
      await runner.run((students) => body.run(students, ...values), values);
    } catch (error) {
      if (!(error instanceof ProcessRunFailed)) throw error;
      // A timeout does not replace a failure that is certain.
      if (smallest !== undefined && error.timedOut) return;
      smallest = error;
      // The property runs again in new processes, or its values don't matter.
      if (runner.hasUsedProcess || error.failure.kind === 'not-implemented') shrinksLeft = 0;
      throw error;
    }
  });
  const result = await fc.check(holds, { seed, numRuns: Math.min(body.runs, maxRuns ?? body.runs) });
  if (smallest !== undefined) throw smallest;
  if (result.failed) throw result.errorInstance;
}

/** Runs the body of one check. Runs of a property can share processes. */
class ProcessRunner {
  output: Output = truncated('', 0);
  hasUsedProcess = false;
  readonly #program: Program;
  readonly #limitMs: number;
  #sharedScope: Scope;
  #shared = new Map<string, Promise<unknown>>();

  constructor(program: Program, limitMs: number) {
    this.#program = program;
    this.#limitMs = limitMs;
    this.#sharedScope = new Scope(limitMs);
  }

  /** Throws `ProcessRunFailed`. */
  async run(
    body: (students: Students<unknown>) => void | Promise<void>,
    values: readonly unknown[] = [],
  ): Promise<void> {
    const scope = new Scope(this.#limitMs, this.#sharedScope);
    const students = new Students<unknown>(scope, this.#sharedScope, this.#program, this.#shared);
    const whole = new Scope(this.#limitMs * RUN_PATIENCE);
    whole.onTimeout(() => scope.diagnose());
    this.#sharedScope.mismatch = undefined;
    const startedAt = wireTime();
    let failed: ProcessRunFailed | undefined;
    let isUnwritten = false;
    try {
      await whole.withTimeout('the check did not end', Promise.resolve(body(students)));
    } catch (error) {
      if (error instanceof MachineError || error instanceof UnknownOption) {
        await scope.close();
        throw error;
      }
      const log = new CallLog();
      for (const line of scope.log) log.add(() => line);
      log.lastCall = scope.about ?? scope.lastExport ?? this.#sharedScope.lastExport;
      const mismatch = scope.mismatch ?? this.#sharedScope.mismatch;
      if (mismatch !== undefined) log.mismatches.add(mismatch);
      const failure = addValues(describeFailure(error, log), values);
      isUnwritten = error instanceof StudentError && failure.kind === 'not-implemented';
      // A process reports a message before it sends it, but the report may still be in its pipe.
      await nextTurn().then(() => nextTurn());
      const hasRun = failure.kind !== 'not-implemented' && failure.kind !== 'missing-export';
      const timedOut = error instanceof WaitTimeout;
      const isStuck = timedOut && scope.wire.isSilentFor(this.#limitMs * MIN_SILENCE);
      const explanation = hasRun && explainRun(error, failure.message, scope.wire, startedAt);
      failed = new ProcessRunFailed({ ...failure, ...explanation }, timedOut, isStuck);
    }
    this.hasUsedProcess ||= scope.hasUsedProcess || this.#sharedScope.hasUsedProcess;
    // A function without a body throws in any process, and leaves it intact.
    if (isUnwritten) this.hasUsedProcess = false;
    await scope.close(failed === undefined || isUnwritten);
    if (failed === undefined) return;
    this.#collectOutput(scope);
    await this.close(isUnwritten);
    throw failed;
  }

  /** Ends the shared processes, or leaves them to later checks. The next run gets others. */
  async close(isReusable = false): Promise<void> {
    // The output is complete only after a process has ended or was reset.
    await this.#sharedScope.close(isReusable);
    this.#collectOutput(this.#sharedScope);
    this.#sharedScope = new Scope(this.#limitMs);
    this.#shared = new Map();
  }

  #collectOutput(scope: Scope): void {
    const outputs = scope.outputs.map((output) => output());
    const printed = outputs.reduce((sum, output) => sum + output.printed, 0);
    if (printed > 0) this.output = truncated(outputs.map(({ beginning }) => beginning).join(''), printed);
  }
}

function addValues(failure: Failure, values: readonly unknown[]): Failure {
  if (values.length === 0) return failure;
  const json = JSON.stringify(values);
  const short = json.length > MAX_VALUES_LENGTH ? `${json.slice(0, MAX_VALUES_LENGTH)}…` : json;
  return { ...failure, counterexample: [`with the random values ${short}`, ...failure.counterexample] };
}

class ProcessRunFailed extends Error {
  override readonly name = 'ProcessRunFailed';

  constructor(
    readonly failure: Failure,
    /** A wait reached its limit, so the machine may be the cause. */
    readonly timedOut: boolean,
    readonly isStuck: boolean,
  ) {
    super(failure.message);
  }
}
