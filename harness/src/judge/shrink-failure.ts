import { isDeepStrictEqual } from 'node:util';
import { PLAIN, type RunOptions } from '../checks/current-run.ts';
import type { Failure, Replay } from '../run/failure.ts';
import { RunFailed } from '../run/subject.ts';
import type { Loss } from '../sim/network.ts';
import type { RunReport } from '../sim/run-report.ts';
import { isSchedule, lastDeliveries } from '../sim/shrink.ts';

/** Runs the body of a check once, with the values of a property. Returns the number of simulated steps. */
export type Run = (values: readonly unknown[], options: RunOptions) => Promise<number>;

type Recording = Pick<RunOptions, 'tracing' | 'detailedSteps' | 'isTrial' | 'lastStep'>;

/** The input of one run. */
interface Input {
  readonly values: readonly unknown[];
  readonly lost: readonly Loss[];
  readonly stopAtViolation: boolean;
}

/** The limits for removing faults and messages. */
const MAX_WORK = { runs: 200, steps: 60_000 };
/** With fewer faults or messages, a violation can come a little later. */
const SLACK_STEPS = 20;
/** After each success with a trace of up to so many steps, later messages are tried again: it is cheap, and finds shorter traces. */
const SHORT_TRACE = 60;
/** A run that uses up its budget counts as this many runs. */
const LOOP_COST = 60;

/** Limits the work of shrinking by counts, so that the result is the same on every machine. */
export class Budget {
  #runs: number;
  #steps: number;

  constructor({ runs, steps }: { readonly runs: number; readonly steps: number }) {
    this.#runs = runs;
    this.#steps = steps;
  }

  get isSpent(): boolean {
    return this.#runs <= 0 || this.#steps <= 0;
  }

  async pay(run: () => Promise<number>): Promise<number> {
    this.#runs--;
    try {
      const steps = await run();
      this.#steps -= steps;
      return steps;
    } catch (error) {
      if (error instanceof RunFailed) this.#steps -= error.steps;
      if (error instanceof RunFailed && error.failure.cause === 'loop') this.#runs -= LOOP_COST;
      throw error;
    }
  }
}

/** A failed run of a property, before and after shrinking its values. */
export interface FailedRun {
  readonly values: readonly unknown[];
  readonly failure: Failure;
}

/**
 * Prepares a failure for the report. A simulated run is shrunk further, and repeated to record its trace. The message is that of the first
 * failure, the violated rule that of the smallest run.
 */
export async function explainFailure(run: Run, first: FailedRun, smallest: FailedRun): Promise<Failure> {
  const { values } = smallest;
  if (first.failure.run === undefined || smallest.failure.run === undefined) {
    return { ...smallest.failure, ...replayOf({ values, lost: [], stopAtViolation: false }) };
  }
  // A loop is not shrunk: each try could use up the whole budget.
  if (first.failure.cause === 'loop')
    return addTrace(run, { values, lost: [], stopAtViolation: false }, first.failure);
  const hasViolation = first.failure.run.firstViolation !== undefined;
  const shrunk = await shrink(run, { values, lost: [], stopAtViolation: hasViolation });
  // Smaller runs were stopped at a violation. Without that, the check might pass.
  const drawn = hasViolation ? first.values : values;
  const traced = await addTrace(run, shrunk.input, shrunk.failure ?? smallest.failure, drawn);
  if (traced.run === undefined) return traced;
  const { kind, message, property, expected, received, call } = hasViolation ? first.failure : traced;
  return {
    ...traced,
    ...(traced.kind === 'check' ? {} : { kind, message }),
    ...(property === undefined ? {} : { property }),
    ...(expected === undefined ? {} : { expected }),
    ...(received === undefined ? {} : { received }),
    ...(call === undefined ? {} : { call }),
    run: {
      ...traced.run,
      shrunkFrom: first.failure.run.steps,
      ...(await originalRun(run, first, traced.run)),
    },
  };
}

/** Repeats a failed run to record its trace. `drawn`: values with which the check fails, even if no run is stopped early. */
export async function addTrace(
  run: Run,
  input: Input,
  failure: Failure,
  drawn: readonly unknown[] = input.values,
): Promise<Failure> {
  const replay = replayOf(input, drawn);
  if (failure.run === undefined) return { ...failure, ...replay };
  // The first run shows which steps are reported, the second one records their details.
  const outline = failure.run.trace ? failure : await findFailure(run, input, { tracing: 'steps' });
  if (outline !== undefined) {
    const detailedSteps = new Set(outline.run?.shownSteps);
    const traced = await findFailure(run, input, { tracing: 'places', detailedSteps });
    if (traced !== undefined) return { ...traced, ...replay };
  }
  const message = `${failure.message} — but the same run passed when it was repeated: the check is not deterministic`;
  return { ...failure, kind: 'check', message };
}

/** The whole trace of the first failure, if it is longer than the shrunk one. */
async function originalRun(
  run: Run,
  { values, failure }: FailedRun,
  shrunk: RunReport,
): Promise<Pick<RunReport, 'original' | 'originalViolation'>> {
  // A trace ends with the first violation, but the run may take many more steps.
  const stopAtViolation = failure.run?.firstViolation !== undefined;
  const recorded = await findFailure(run, { values, lost: [], stopAtViolation }, { tracing: 'whole' });
  if (recorded === undefined) return {};
  const { trace: original, firstViolation } = recorded.run ?? {};
  if (original === undefined || original.length <= (shrunk.trace?.steps.length ?? 0)) return {};
  if (firstViolation === undefined) return { original };
  const { step, node, text } = firstViolation;
  return { original, originalViolation: { step, node, text } };
}

/** Removes faults and messages while the run still fails in the same way. Returns the smallest input, with its failure. */
async function shrink(
  run: Run,
  input: Input,
): Promise<{ readonly input: Input; readonly failure?: Failure }> {
  const first = await findFailure(run, input, { tracing: 'steps' });
  if (first === undefined) return { input };
  const budget = new Budget(MAX_WORK);
  const paidRun: Run = (...args) => budget.pay(() => run(...args));
  let best = input;
  let failure = first;
  /** Whether a run still fails in the same way without a trace, which is faster. */
  const failsInTrial = async (candidate: Input) => {
    const lastStep = failure.run && lastStepOf(failure.run);
    const other = await findFailure(paidRun, candidate, { tracing: 'off', isTrial: true, lastStep });
    return other !== undefined && isSameFailure(failure, other);
  };
  const canTry = await failsInTrial(input);
  /** Replaces `best` with a candidate that fails in the same way and has at most `maxSteps` steps. */
  const accept = async (candidate: Input, maxSteps: number): Promise<boolean> => {
    if (canTry && !(await failsInTrial(candidate))) return false;
    const other = await findFailure(canTry ? run : paidRun, candidate, { tracing: 'steps' });
    if (other === undefined) return false;
    if (!isSameFailure(failure, other) || traceLength(other) > maxSteps) return false;
    best = candidate;
    failure = other;
    return true;
  };
  const removeFaults = async (): Promise<boolean> => {
    let hasProgress = false;
    for (let i = 0; !budget.isSpent; ) {
      const candidate = withoutFault(best, i);
      if (candidate === undefined) break;
      if (await accept(candidate, traceLength(failure))) hasProgress = true;
      else i++;
    }
    return hasProgress;
  };
  /** Removes `size` messages at once, from the last to the first. Removing a message doesn't change the steps before its delivery. */
  const removeMessages = async (size: number): Promise<boolean> => {
    let hasProgress = false;
    for (let beforeStep = Number.POSITIVE_INFINITY; !budget.isSpent; ) {
      const deliveries = removableDeliveries(best, failure, beforeStep, size);
      const earliest = deliveries.at(-1);
      if (earliest === undefined) break;
      beforeStep = earliest.step;
      const candidate = { ...best, lost: [...best.lost, ...deliveries.map(({ loss }) => loss)] };
      if (!(await accept(candidate, traceLength(failure) - 1))) continue;
      hasProgress = true;
      if (traceLength(failure) <= SHORT_TRACE) beforeStep = Number.POSITIVE_INFINITY;
    }
    return hasProgress;
  };
  // First many messages at once, then single ones (delta debugging, Zeller and Hildebrandt 2002).
  await removeFaults();
  for (let size = failure.run?.trace?.steps.length ?? 0; size > 1; size = Math.ceil(size / 2))
    await removeMessages(size);
  while ((await removeMessages(1)) || (await removeFaults()));
  return { input: best, failure };
}

/** When to end a smaller run than this one: if it breaks no rule until then, it will hardly have a shorter trace. */
export function lastStepOf({ steps, trace, firstViolation }: RunReport): number | undefined {
  if (firstViolation === undefined) return undefined;
  // With a trace, the run ended at the violation.
  return (trace === undefined ? firstViolation.step : steps) + SLACK_STEPS;
}

/** The input without one fault of its schedule. Undefined if there is no fault with this index. */
function withoutFault(input: Input, index: number): Input | undefined {
  const schedule = input.values.find(isSchedule);
  if (schedule?.faults[index] === undefined) return undefined;
  const smaller = { ...schedule, faults: schedule.faults.toSpliced(index, 1) };
  return { ...input, values: input.values.map((value) => (value === schedule ? smaller : value)) };
}

/** The last `count` deliveries before a step of the failed run that may be lost instead. */
function removableDeliveries(
  input: Input,
  { run, liveness }: Failure,
  beforeStep: number,
  count: number,
): ReturnType<typeof lastDeliveries> {
  if (run?.trace === undefined) return [];
  const schedule = input.values.find(isSchedule);
  // Liveness needs a network that delivers messages after the stabilization time. A scripted scenario without a schedule is stable from
  // the start. Safety must hold in any network.
  const needsNetwork = liveness === true || run.firstViolation?.liveness === true;
  const stableAt = schedule === undefined ? 0 : needsNetwork ? schedule.stableAt : Number.POSITIVE_INFINITY;
  const until = input.stopAtViolation && !needsNetwork ? Number.POSITIVE_INFINITY : stableAt;
  return lastDeliveries(run.trace, beforeStep, until, count);
}

function traceLength({ run }: Failure): number {
  return run?.trace?.steps.length ?? Number.POSITIVE_INFINITY;
}

/** Returns the failure of a run, if it fails. */
export async function findFailure(
  run: Run,
  { values, lost, stopAtViolation }: Input,
  recording: Recording = { tracing: 'off' },
): Promise<Failure | undefined> {
  try {
    await run(values, { ...PLAIN, ...recording, lost, stopAtViolation });
  } catch (error) {
    if (!(error instanceof RunFailed)) throw error;
    // Without a violation, the lost messages themselves may be the cause.
    const counts = !stopAtViolation || error.failure.run?.firstViolation !== undefined;
    return counts ? error.failure : undefined;
  }
  return undefined;
}

/** Whether both runs broke the same rule in the same handler or, without a rule, the same property or line. */
function isSameFailure(a: Failure, b: Failure): boolean {
  const identify = ({ kind, property, frames, run }: Failure) =>
    run?.firstViolation === undefined
      ? [kind, property, frames[0]]
      : [run.firstViolation.rule, run.firstViolation.handlers];
  return isDeepStrictEqual(identify(a), identify(b));
}

/** The replay of a run, if its values are plain JSON. */
function replayOf(
  { values, lost, stopAtViolation }: Input,
  drawn: readonly unknown[] = values,
): Pick<Failure, 'replay'> {
  if (values.length === 0 && lost.length === 0) return {};
  const json: Pick<Replay, 'values' | 'drawn'> = JSON.parse(JSON.stringify({ values, drawn }));
  if (!isDeepStrictEqual(json, { values, drawn })) return {};
  return { replay: { ...json, lost, stopAtViolation } };
}
