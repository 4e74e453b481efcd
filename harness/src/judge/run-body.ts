import fc from 'fast-check';
import type { Body } from '../checks/lab-test.ts';
import type { Property } from '../checks/property.ts';
import { replayChoices } from '../interactive/session.ts';
import { forgetLoops } from '../node/counter.ts';
import { type Failure, mayLackMessages, type Replay } from '../run/failure.ts';
import { RunFailed, type Subject } from '../run/subject.ts';
import { withoutAdversary } from '../sim/random-adversaries.ts';
import { Reigns } from '../sim/reigns.ts';
import { hasAdversary, isSchedule } from '../sim/shrink.ts';
import { addTrace, explainFailure } from './explain-failure.ts';
import { findHarm } from './find-harm.ts';
import { branchAdversary, branchReigns, HarmSearch } from './harm-search.ts';
import type { Effort } from './records.ts';
import { Inconclusive, runExploration } from './run-exploration.ts';
import { Runs, type Usage } from './runs.ts';
import { type FailedRun, findFailure } from './shrink-failure.ts';
import { shrinkValues } from './shrink-values.ts';

/** With `deep`, an adversary and reigns get so many times more runs. */
const DEEP_EFFORT = 10;

export interface BodyOptions extends Effort {
  /** A property is run with each seed, until one fails. */
  readonly seeds: readonly number[];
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
  const runs = new Runs(body, subject, usage);
  if (typeof body === 'object' && replays?.some(({ values }) => !fits(body, values))) usage.isOutdated = true;
  if (replays !== undefined && usage.isOutdated !== true) {
    for (const replay of replays)
      await (options.runsOnce === true ? runOnce(runs, replay) : runReplay(runs, replay, options));
  } else if (typeof body === 'object') {
    for (const seed of body.seed === undefined ? options.seeds : [body.seed])
      await runProperty(body, runs, options, seed);
  } else {
    // A submission that failed once will probably fail again, and would then run twice.
    const { failure } = await (subject.hasFailed ? runs.logged([]) : runs.attempt([]));
    if (failure !== undefined) throw new RunFailed(await explained(runs, { values: [], failure }, options));
  }
  return wrongStepsOf(runs, options);
}

/** Whether saved values still have the fields that the check's reigns draw. */
function fits({ arbitraries }: Property<unknown>, values: readonly unknown[]): boolean {
  return arbitraries.every((one, i) => !(one instanceof Reigns) || one.fits(values[i]));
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

async function runProperty(
  body: Property<unknown>,
  runs: Runs,
  options: BodyOptions,
  seed: number,
): Promise<void> {
  runs.usage.seed = seed;
  const arbitraries = body.arbitraries.map((one) =>
    one instanceof Reigns ? one.forCode(runs.subject.numbers) : one,
  );
  const arbitrary = fc.tuple(...arbitraries);
  const sample = (count: number): (readonly unknown[])[] =>
    fc.sample(arbitrary, { seed, numRuns: Math.min(count, options.maxRuns ?? count) });
  const reigns = arbitraries.find((one) => one instanceof Reigns);
  let samples = sample(body.runs);
  let found: FailedRun | undefined;
  if (reigns !== undefined || samples.some(hasAdversary)) {
    if (options.deep === true) samples = sample(body.runs * DEEP_EFFORT);
    const branch = reigns === undefined ? branchAdversary : branchReigns(reigns, arbitraries.indexOf(reigns));
    found = await findHarm(
      runs,
      options.plainSchedules ? samples.map(withPlainSchedule) : samples,
      new HarmSearch(seed, branch),
      options.defersSearch === true ? 0 : samples.length / body.runs,
    );
  } else {
    found = await firstFailure(runs, samples);
  }
  if (found === undefined) return;
  const { values } = found;
  const isPutOff =
    options.skipsExplaining === true || (options.defersShrinking === true && found.failure.run);
  // With other values, an adversary would make other moves.
  if (isPutOff || hasAdversary(values) || !(reigns || samples.includes(values)))
    throw new RunFailed(await explained(runs, found, options));
  // A branch is no sample, so only its reigns can shrink.
  const smallest = await (reigns === undefined
    ? shrinkValues(runs, found, arbitrary, { seed, path: String(samples.indexOf(values)) })
    : shrinkValues(runs, found, onlyShrinking(reigns, arbitraries, values), { examples: [[[...values]]] }));
  throw new RunFailed(await explainFailure(runs.repeat, found, smallest));
}

function onlyShrinking(
  one: fc.Arbitrary<unknown>,
  all: readonly fc.Arbitrary<unknown>[],
  values: readonly unknown[],
): fc.Arbitrary<unknown[]> {
  return fc.tuple(...all.map((other, i) => (other === one ? one : fc.constant(values[i]))));
}

function withPlainSchedule(values: readonly unknown[]): readonly unknown[] {
  return values.map((value) => (isSchedule(value) ? withoutAdversary(value) : value));
}

async function firstFailure(
  runs: Runs,
  samples: readonly (readonly unknown[])[],
): Promise<FailedRun | undefined> {
  const passed = await runs.whilePassing(samples);
  for (const values of samples.slice(passed.length)) {
    const { failure } = await runs.logged(values);
    if (failure !== undefined) return { values, failure };
  }
  return undefined;
}

async function explained(
  runs: Runs,
  failed: FailedRun,
  { skipsExplaining, defersShrinking }: BodyOptions,
): Promise<Failure> {
  return skipsExplaining === true
    ? failed.failure
    : explainFailure(runs.repeat, failed, failed, defersShrinking);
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
      ...(await explained(runs, { values, failure }, options)),
      ...(seed !== undefined && { seed }),
    });
  }
  return failures;
}
