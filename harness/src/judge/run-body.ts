import fc from 'fast-check';
import { PLAIN } from '../checks/current-run.ts';
import type { Body } from '../checks/lab-test.ts';
import type { Property } from '../checks/property.ts';
import { replayChoices } from '../interactive/session.ts';
import { forgetLoops } from '../node/counter.ts';
import type { Output } from '../run/captured-console.ts';
import type { Replay } from '../run/failure.ts';
import { RunFailed, type Subject } from '../run/subject.ts';
import { runExploration } from './run-exploration.ts';
import {
  addTrace,
  Budget,
  explainFailure,
  type FailedRun,
  findFailure,
  lastStepOf,
  type Run,
} from './shrink-failure.ts';

/** The limits for shrinking the values of a property. */
const MAX_WORK = { runs: 200, steps: 30_000 };

export interface BodyOptions {
  /** A property is run with each seed, until one fails. */
  readonly seeds: readonly number[];
  /** Ignore bounds that only keep explorations short. */
  readonly deep?: boolean | undefined;
  /** The maximum number of runs of a property for each seed. */
  readonly maxRuns?: number | undefined;
  /** Runs to repeat instead of random ones. */
  readonly replays?: readonly Replay[] | undefined;
  /** Stop a loop early if it was endless in an earlier check. */
  readonly remembersLoops?: boolean | undefined;
}

/** What a check has used so far. */
export interface Usage {
  runs: number;
  steps: number;
  worlds: number;
  /** What an exploration searched. */
  note?: string;
  /** The seed of the current property. */
  seed?: number;
}

/**
 * Runs the body of a check and updates `usage`. Throws `RunFailed`, for a property with the smallest values found, or
 * `Inconclusive`.
 */
export async function runBody(
  body: Body<unknown>,
  subject: Subject,
  options: BodyOptions,
  usage: Usage,
): Promise<void> {
  const { replays } = options;
  if (options.remembersLoops !== true) forgetLoops();
  if (typeof body === 'object' && body.kind === 'exploration') {
    usage.runs++;
    const paths = replays?.flatMap(({ path }) => (path === undefined ? [] : [path])) ?? [];
    usage.note =
      paths.length > 0
        ? await replayChoices(body, subject, paths)
        : await runExploration(body, subject, options.deep === true, usage);
    return;
  }
  const run = makeRun(body, subject, usage);
  if (replays !== undefined) {
    for (const replay of replays) {
      usage.runs++;
      const failure = await findFailure(run, replay);
      if (failure !== undefined) throw new RunFailed(await addTrace(run, replay, failure, replay.drawn));
    }
  } else if (typeof body === 'object') {
    for (const seed of options.seeds) {
      usage.seed = seed;
      const passed = await countPassing(body, subject, options, seed, usage);
      if (passed < runCount(body, options)) await runProperty(body, run, subject, options, usage, passed);
    }
  } else {
    usage.runs++;
    subject.console.take();
    // A submission that failed once will probably fail again, and would then run twice.
    const [steps] = subject.hasFailed ? [] : await subject.runWhilePassing([body]);
    if (steps !== undefined) {
      usage.steps += steps;
      return;
    }
    try {
      await run([], PLAIN);
    } catch (error) {
      if (!(error instanceof RunFailed)) throw error;
      const failed = { values: [], failure: error.failure };
      throw new RunFailed(await explainFailure(run, failed, failed));
    }
  }
}

function makeRun(
  body: Exclude<Body<unknown>, { readonly kind: 'exploration' }>,
  subject: Subject,
  usage: Usage,
): Run {
  return async (values, options) => {
    const call = (student: unknown) =>
      typeof body === 'object' ? body.run(student, ...values) : body(student);
    // Only the output of the last run is reported.
    subject.console.take();
    try {
      const steps = await subject.run(call, options);
      usage.steps += steps;
      return steps;
    } catch (error) {
      if (error instanceof RunFailed) usage.steps += error.steps;
      throw error;
    }
  };
}

function runCount({ runs }: Property<unknown>, { maxRuns }: BodyOptions): number {
  return Math.min(runs, maxRuns ?? runs);
}

/** Runs a property until it fails, without explaining the failure. Returns how many runs passed. */
async function countPassing(
  body: Property<unknown>,
  subject: Subject,
  options: BodyOptions,
  seed: number,
  usage: Usage,
): Promise<number> {
  const values = fc.sample(fc.tuple(...body.arbitraries), { seed, numRuns: runCount(body, options) });
  subject.console.take();
  const steps = await subject.runWhilePassing(values.map((some) => (student) => body.run(student, ...some)));
  usage.runs += steps.length;
  usage.steps += steps.reduce((sum, one) => sum + one, 0);
  return steps.length;
}

/** Runs a property from its run number `start` on, and shrinks the values of the first failure. */
async function runProperty(
  body: Property<unknown>,
  run: Run,
  subject: Subject,
  options: BodyOptions,
  usage: Usage,
  start: number,
): Promise<void> {
  const failures: FailedRun[] = [];
  let output: Output | undefined;
  const budget = new Budget(MAX_WORK);
  const holds = fc.asyncProperty(fc.tuple(...body.arbitraries), async (values) => {
    const [first] = failures;
    // Passing ends the shrinking. A loop is not shrunk.
    if (first?.failure.cause === 'loop' || budget.isSpent) return;
    try {
      if (first === undefined) {
        usage.runs++;
        await run(values, PLAIN);
      } else {
        const paidRun: Run = (...args) => budget.pay(() => run(...args));
        const smallest = failures.at(-1)?.failure.run;
        // Runs that stop at a violation are shorter.
        const stopAtViolation = first.failure.run?.firstViolation !== undefined;
        if (smallest === undefined) await paidRun(values, PLAIN);
        else {
          const trial = { tracing: 'off', isTrial: true, lastStep: lastStepOf(smallest) } as const;
          const input = { values, lost: [], stopAtViolation };
          // A trial keeps no log, so a failure is repeated.
          if ((await findFailure(paidRun, input, trial)) !== undefined)
            await run(values, { ...PLAIN, stopAtViolation });
        }
      }
    } catch (error) {
      if (error instanceof RunFailed) {
        // A loop is another bug than the one that is being shrunk.
        if (first !== undefined && error.failure.cause === 'loop') return;
        failures.push({ values, failure: error.failure });
        output = subject.console.take();
      }
      throw error;
    }
  });
  await fc.check(holds, {
    ...(usage.seed === undefined ? {} : { seed: usage.seed }),
    path: String(start),
    numRuns: runCount(body, options) - start,
  });
  const [first] = failures;
  const smallest = failures.at(-1);
  if (first === undefined || smallest === undefined) return;
  const failure = await explainFailure(run, first, smallest);
  if (smallest.failure.run === undefined && output !== undefined) subject.console.restore(output);
  throw new RunFailed(failure);
}
