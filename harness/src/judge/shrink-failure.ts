import { isDeepStrictEqual } from '#host/values';
import { PLAIN, type RunOptions } from '../checks/current-run.ts';
import { type Failure, isUnsafe } from '../run/failure.ts';
import { RunFailed } from '../run/subject.ts';
import { branchAt } from '../sim/faults/adversary-plan.ts';
import { hasAdversary, isSchedule, lastDeliveries, withSchedule } from '../sim/faults/shrink.ts';
import type { Loss } from '../sim/network/network.ts';

/** Runs the body of a check once, with the values of a property. Returns the number of simulated steps. */
export type Run = (values: readonly unknown[], options: RunOptions) => Promise<number>;

type Recording = Pick<RunOptions, 'tracing' | 'detailedSteps' | 'isTrial' | 'lastStep'>;

/** The input of one run. */
export interface Input {
  readonly values: readonly unknown[];
  readonly lost: readonly Loss[];
  readonly stopAtViolation: boolean;
  readonly rule?: string | undefined;
}

/** The limits for removing faults and messages. */
const MAX_WORK = { runs: 200, steps: 60_000 };
/** The runs of an adversary are short, and most of its moves don't matter. */
const MAX_WORK_FOR_HARM = { runs: 800, steps: 60_000 };
/** The share of this for trying other moves. */
const MAX_BRANCH_WORK = { runs: 200, steps: 15_000 };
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

/** How to repeat a failure with these values. An unsafe run goes on to the harm; any other ends at its wrong step. */
export function inputOf(values: readonly unknown[], failure: Failure): Input {
  const wrong = isUnsafe(failure) ? undefined : failure.run?.firstViolation;
  return {
    values,
    lost: [],
    stopAtViolation: wrong !== undefined,
    ...(wrong?.explains && { rule: wrong.rule }),
  };
}

/**
 * Removes faults while the run still fails in the same way. Returns the smallest input, with its failure. To the nodes, a removed message
 * is lost, so messages are only removed if the original run `isLossy`: shrinking adds no new kind of fault.
 */
export async function shrink(
  run: Run,
  input: Input,
  isLossy: boolean,
): Promise<{ readonly input: Input; readonly failure?: Failure }> {
  const first = await findFailure(run, input, { tracing: 'steps' });
  if (first === undefined) return { input };
  const budget = new Budget(isUnsafe(first) && hasAdversary(input.values) ? MAX_WORK_FOR_HARM : MAX_WORK);
  const paidRun: Run = (...args) => budget.pay(() => run(...args));
  let best = input;
  let failure = first;
  /** Whether a run still fails in the same way without a trace, which is faster. */
  const failsInTrial = async (candidate: Input) => {
    const lastStep = lastStepOf(failure);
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
  /** Lets the adversary continue differently from earlier steps: it may reach the same harm sooner. */
  const tryBranches = async (): Promise<void> => {
    for (
      let i = 0, steps = 0;
      i < MAX_BRANCH_WORK.runs && steps < MAX_BRANCH_WORK.steps && !budget.isSpent;
      i++
    ) {
      const length = failure.run?.steps ?? 0;
      steps += length;
      const step = Math.floor((length * (i % 5)) / 5);
      const values = withSchedule(best.values, ({ adversary }) => ({
        ...(adversary && { adversary: branchAt(adversary, step, i) }),
      }));
      await accept({ ...best, values }, traceLength(failure) - 1);
    }
  };
  const removeFaults = async (size = 1): Promise<boolean> => {
    let hasProgress = false;
    for (let i = 0; !budget.isSpent; ) {
      const candidate = withoutFaults(best, i, size);
      if (candidate === undefined) break;
      if (await accept(candidate, traceLength(failure))) hasProgress = true;
      else i += size;
    }
    return hasProgress;
  };
  /** Removes `size` messages at once, from the last to the first. Removing a message doesn't change the steps before its delivery. */
  const removeMessages = async (size: number): Promise<boolean> => {
    let hasProgress = false;
    for (let beforeStep = Number.POSITIVE_INFINITY; isLossy && !budget.isSpent; ) {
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
  if (hasAdversary(input.values)) {
    if (isUnsafe(first)) await tryBranches();
    const moves = failure.run?.moves ?? [];
    const values = withSchedule(best.values, ({ adversary }) => ({
      ...(adversary && { adversary: { ...adversary, seeds: [], moves } }),
    }));
    await accept({ ...best, values }, traceLength(failure));
    for (let size = moves.length; size > 1; size = Math.floor(size / 3)) await removeFaults(size);
  }
  // First many messages at once, then single ones (delta debugging, Zeller and Hildebrandt 2002).
  await removeFaults();
  for (let size = failure.run?.trace?.steps.length ?? 0; size > 1; size = Math.ceil(size / 2))
    await removeMessages(size);
  while ((await removeMessages(1)) || (await removeFaults()));
  return { input: best, failure };
}

/** When to end a smaller run than this one: if it breaks no rule until then, it will hardly have a shorter trace. */
export function lastStepOf(failure: Failure): number | undefined {
  if (failure.run === undefined) return undefined;
  const { steps, trace, firstViolation } = failure.run;
  if (isUnsafe(failure)) return steps + SLACK_STEPS;
  if (firstViolation === undefined) return undefined;
  // With a trace, the run ended at the violation.
  return (trace === undefined ? firstViolation.step : steps) + SLACK_STEPS;
}

/** The input without `count` faults of its schedule, or moves of its adversary. Undefined if there is none with this index. */
function withoutFaults(input: Input, index: number, count: number): Input | undefined {
  const { faults = [], adversary } = input.values.find(isSchedule) ?? {};
  if (index >= (adversary?.moves ?? faults).length) return undefined;
  const change =
    adversary?.moves === undefined
      ? { faults: faults.toSpliced(index, count) }
      : { adversary: { ...adversary, moves: adversary.moves.toSpliced(index, count) } };
  return { ...input, values: withSchedule(input.values, () => change) };
}

/** The last `count` deliveries before a step of the failed run that may be lost instead. */
function removableDeliveries(
  input: Input,
  { run, liveness, guarantee }: Failure,
  beforeStep: number,
  count: number,
): ReturnType<typeof lastDeliveries> {
  if (run?.trace === undefined) return [];
  if (isUnsafe({ guarantee }) && liveness !== true)
    return lastDeliveries(run.trace, beforeStep, Number.POSITIVE_INFINITY, count);
  const schedule = input.values.find(isSchedule);
  // Liveness needs a network that delivers messages after the stabilization time. A scripted scenario without a schedule is stable from
  // the start. Safety must hold in any network.
  const needsNetwork =
    liveness === true || guarantee?.kind === 'progress' || run.firstViolation?.liveness === true;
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
  { values, lost, stopAtViolation, rule }: Input,
  recording: Recording = { tracing: 'off' },
): Promise<Failure | undefined> {
  try {
    await run(values, { ...PLAIN, ...recording, lost, stopAtViolation, rule });
  } catch (error) {
    if (!(error instanceof RunFailed)) throw error;
    // Without a violation, the lost messages themselves may be the cause.
    const wrong = error.failure.run?.firstViolation;
    const counts = !stopAtViolation || (wrong !== undefined && (rule === undefined || wrong.rule === rule));
    return counts ? error.failure : undefined;
  }
  return undefined;
}

/** Whether both runs broke a safety guarantee, or the same rule in the same handler or, without a rule, the same property or line. */
function isSameFailure(a: Failure, b: Failure): boolean {
  if (a.guarantee?.part !== b.guarantee?.part || requirementOf(a) !== requirementOf(b)) return false;
  if (isUnsafe(a) || isUnsafe(b)) return isUnsafe(a) && isUnsafe(b);
  const identify = ({ kind, property, frames, run }: Failure) =>
    run?.firstViolation === undefined
      ? [kind, property, frames[0]]
      : [run.firstViolation.rule, run.firstViolation.handlers];
  return isDeepStrictEqual(identify(a), identify(b));
}

/** Points depend on it, and they are known before a failure is shrunk. */
export function requirementOf({ requirement, run }: Failure): string | undefined {
  return requirement ?? run?.firstViolation?.requirement;
}
