import type { Body } from '../checks/lab-test.ts';
import type { Property } from '../checks/property.ts';
import { replayChoices } from '../interactive/session.ts';
import { forgetLoops } from '../node/counter.ts';
import { type Failure, mayLackMessages, type Replay } from '../run/failure.ts';
import { RunFailed, type Subject } from '../run/subject.ts';
import { Reigns } from '../sim/faults/reigns.ts';
import { addTrace, explained } from './explain-failure.ts';
import { findHarm } from './find-harm.ts';
import type { CheckJob } from './records.ts';
import { Inconclusive, runExploration } from './run-exploration.ts';
import { type PropertyOptions, runProperty } from './run-property.ts';
import { Runs, type Usage } from './runs.ts';
import { findFailure } from './shrink-failure.ts';

export interface BodyOptions extends PropertyOptions {
  /** A property is run with each seed, until one shows harm. */
  readonly seeds: readonly number[];
  readonly safety?: CheckJob['safety'];
  /** Runs to repeat instead of random ones. */
  readonly replays?: readonly Replay[] | undefined;
}

/**
 * Runs the body of a check and updates `usage`. Returns the wrong steps that did no harm, one for each requirement. Throws `RunFailed`, for
 * a property with the smallest values found, or `Inconclusive`.
 */
export async function runBody(
  body: Body<unknown>,
  subject: Subject,
  options: BodyOptions,
  usage: Usage,
): Promise<readonly Failure[]> {
  const { replays } = options;
  if (options.remembersLoops !== true) forgetLoops();
  if (typeof body === 'object' && body.kind === 'exploration') {
    usage.runs++;
    const paths = replays?.flatMap(({ path }) => (path === undefined ? [] : [path])) ?? [];
    usage.note =
      paths.length > 0
        ? await replayChoices(body, subject, paths, options.runsOnce)
        : await runExploration(body, subject, options.deep === true, usage);
    return [];
  }
  // Rounds without a budget, as in `--deep` and the longer search of grading, wait every stall out.
  const mayHurry = !options.extraRounds || options.maxSteps !== undefined;
  const runs = new Runs(body, subject, usage, mayHurry, options.safety);
  if (typeof body === 'object' && replays?.some(({ values }) => !fits(body, values))) usage.isOutdated = true;
  if (replays !== undefined && usage.isOutdated !== true) {
    for (const replay of replays)
      await (options.runsOnce === true ? runOnce(runs, replay) : runReplay(runs, replay, options));
  } else if (typeof body === 'object' && body.fixedValues !== undefined) {
    const failed = await findHarm(runs, body.fixedValues, undefined, options.defersSearch === true);
    if (failed !== undefined) throw new RunFailed(await explained(runs.repeat, failed, options));
  } else if (typeof body === 'object') {
    const seeds = body.seed === undefined ? options.seeds : [body.seed];
    const failure = await runProperty(body, runs, options, seeds);
    if (failure !== undefined) throw new RunFailed(failure);
  } else {
    // A submission that failed once will probably fail again, and would then run twice.
    const { failure } = await (subject.hasFailed ? runs.logged([]) : runs.attempt([]));
    if (failure !== undefined)
      throw new RunFailed(await explained(runs.repeat, { values: [], failure }, options));
  }
  return options.seeksOnlyHarm === true ? [] : wrongStepsOf(runs, options);
}

/** Whether saved values are still as many as the check draws, and have the fields of its reigns. */
function fits({ arbitraries }: Property<unknown>, values: readonly unknown[]): boolean {
  return arbitraries.every(
    (one, i) => i < values.length && (!(one instanceof Reigns) || one.fits(values[i])),
  );
}

async function runReplay(runs: Runs, replay: Replay, options: BodyOptions): Promise<void> {
  // A shrunk run may lack messages that correct nodes need, so only a whole one can show wrong steps.
  const isWhole = !replay.stopAtViolation && replay.lost.length === 0;
  if (!isWhole) runs.usage.runs++;
  const failure = isWhole
    ? (await runs.logged(replay.values)).failure
    : await findFailure(runs.repeat, replay);
  if (failure !== undefined && options.skipsExplaining === true) throw new RunFailed(failure);
  if (failure !== undefined) throw new RunFailed(await addTrace(runs.repeat, replay, failure, replay.drawn));
}

/** Records the details of all steps, because no earlier run tells which ones are reported. */
async function runOnce(runs: Runs, replay: Replay): Promise<void> {
  runs.usage.runs++;
  const failure = await findFailure(runs.repeat, replay, { tracing: 'places' });
  if (failure === undefined) return;
  if (mayLackMessages(replay, failure))
    throw new Inconclusive(
      'the saved failure is gone, but its shrunk run lacks messages. Replay it without --debug',
    );
  throw new RunFailed({ ...failure, replay });
}

async function wrongStepsOf(runs: Runs, options: BodyOptions): Promise<readonly Failure[]> {
  const failures: Failure[] = [];
  for (const { values, rule, seed } of runs.wrongRuns.values()) {
    const failure = await findFailure(runs.repeat, { values, lost: [], stopAtViolation: true, rule });
    if (failure === undefined)
      throw new Error(
        `a run broke the rule ${rule}, but not when it was repeated: the check is not deterministic`,
      );
    failures.push({
      ...(await explained(runs.repeat, { values, failure }, options)),
      ...(seed !== undefined && { seed }),
    });
  }
  return failures;
}
