/** Runs a check with random values: its usual runs, and then further rounds of as many. */
import fc from 'fast-check';
import type { RunSummary } from '../checks/call-log.ts';
import { OptionalFeature } from '../checks/optional-feature.ts';
import type { Property } from '../checks/property.ts';
import { type Failure, isUnsafe } from '../run/failure.ts';
import { Reigns } from '../sim/faults/reigns.ts';
import { hasAdversary } from '../sim/faults/shrink.ts';
import { stream } from '../sim/random/random.ts';
import { explained, explainFailure } from './explain-failure.ts';
import { findHarm, findHarmInRound, graver, isFinal } from './find-harm.ts';
import { branchAdversary, branchReigns, HarmSearch } from './harm-search.ts';
import type { Effort } from './records.ts';
import type { Runs } from './runs.ts';
import type { FailedRun } from './shrink-failure.ts';
import { shrinkValues } from './shrink-values.ts';

type Values = readonly unknown[];

export interface PropertyOptions extends Effort {
  /** The further rounds end when the check has made so many `newSteps`. */
  readonly maxSteps?: number | undefined;
  /** Set if a later job of this process may make the searches that are put off. */
  readonly putOff?: PutOffRuns | undefined;
}

/** The usual runs of each check whose search was put off, so that the search need not repeat those that passed. */
export type PutOffRuns = Map<Property<unknown>, UsualRuns>;

interface UsualRuns {
  readonly round: Round;
  readonly passed: Map<Values, RunSummary>;
}

/** The values of one round. */
interface Round {
  readonly seed: number;
  readonly samples: readonly Values[];
}

type Found = FailedRun & { readonly round: Round };

/** Returns the gravest failure with any of the seeds, with the smallest values found. The usage has its seed. */
export async function runProperty(
  body: Property<unknown>,
  runs: Runs,
  options: PropertyOptions,
  seeds: readonly number[],
): Promise<Failure | undefined> {
  const { maxSteps = Number.POSITIVE_INFINITY, defersSearch, stopsAtFailedSeed } = options;
  const isSpent = (): boolean => (runs.usage.newSteps ?? 0) >= maxSteps;
  let gravest: (Found & { readonly seed: number }) | undefined;
  for (const seed of seeds) {
    runs.usage.seed = seed;
    const found = await new PropertyRun(body, runs, options, seed).search(isSpent);
    if (found === undefined) continue;
    gravest = graver(gravest, { ...found, seed });
    if (isFinal(found.failure) || defersSearch || stopsAtFailedSeed) break;
  }
  if (gravest === undefined) return undefined;
  runs.usage.seed = gravest.seed;
  return new PropertyRun(body, runs, options, gravest.seed).failureOf(gravest);
}

/** Returns a run that breaks a safety guarantee, if one of the first `maxSteps` steps does. */
export function searchForHarm(
  body: Property<unknown>,
  runs: Runs,
  seed: number,
  maxSteps: number,
): Promise<FailedRun | undefined> {
  const run = new PropertyRun(body, runs, { seeksOnlyHarm: true, extraRounds: 1 }, seed);
  return run.search(() => runs.usage.steps >= maxSteps);
}

class PropertyRun {
  readonly #arbitraries: readonly fc.Arbitrary<unknown>[];
  readonly #reigns: Reigns | undefined;

  constructor(
    private readonly body: Property<unknown>,
    private readonly runs: Runs,
    private readonly options: PropertyOptions,
    private readonly seed: number,
  ) {
    this.#arbitraries = body.arbitraries.map((one) =>
      one instanceof Reigns ? one.forCode(runs.subject.numbers) : one,
    );
    this.#reigns = this.#arbitraries.find((one) => one instanceof Reigns);
  }

  async failureOf(found: Found): Promise<Failure> {
    const plain = isUnsafe(found.failure) ? await this.#withoutFeature(found) : undefined;
    if (plain === undefined) return this.#explain(found);
    return { ...(await this.#explain({ ...found, ...plain })), isWithoutPart: true };
  }

  async search(isSpent: () => boolean): Promise<Found | undefined> {
    const { extraRounds = 0, seeksOnlyHarm = false } = this.options;
    let found = seeksOnlyHarm ? undefined : await this.#usualRuns();
    if (found !== undefined && isFinal(found.failure)) return found;
    // It knows nothing of the usual runs, so the rounds are the same with and without these.
    const search = this.#newSearch();
    for (let index = 1; index <= extraRounds && !isSpent(); index++) {
      const round = this.#draw(index);
      const steering = this.#isSteered(round.samples) ? search : undefined;
      const failed = await findHarmInRound(this.runs, round.samples, steering, isSpent);
      if (failed === undefined || (seeksOnlyHarm && !isUnsafe(failed.failure))) continue;
      found = graver(found, { ...failed, round });
      if (isFinal(failed.failure)) break;
    }
    return found;
  }

  async #usualRuns(): Promise<Found | undefined> {
    const { body, runs } = this;
    const { putOff, defersSearch = false } = this.options;
    const earlier = putOff?.get(body);
    const usual = earlier?.round.seed === this.seed ? earlier : { round: this.#draw(0), passed: new Map() };
    const { round, passed } = usual;
    runs.passed = putOff && passed;
    const failed = await this.#findHarm(round.samples, defersSearch);
    runs.passed = undefined;
    // The outcome has the prints of the last run, so that one is always made.
    passed.delete(round.samples.at(-1) ?? []);
    if (defersSearch && runs.usage.needsSearch) putOff?.set(body, usual);
    else putOff?.delete(body);
    return failed && { ...failed, round };
  }

  #findHarm(samples: readonly Values[], isDeferred: boolean): Promise<FailedRun | undefined> {
    return findHarm(this.runs, samples, this.#isSteered(samples) ? this.#newSearch() : undefined, isDeferred);
  }

  /** Tries the run with the harm, and then the others of its round, without the feature of an optional part. */
  async #withoutFeature({ values, round }: Found): Promise<FailedRun | undefined> {
    if (!this.#arbitraries.some((one) => one instanceof OptionalFeature)) return undefined;
    const samples = [values, ...round.samples.filter((one) => one !== values)].map((sample) =>
      this.#arbitraries.map((one, i) => (one instanceof OptionalFeature ? one.unused : sample[i])),
    );
    const output = this.runs.subject.console.take();
    const failed = await this.#findHarm(samples, false);
    if (failed !== undefined && isUnsafe(failed.failure) && failed.failure.guarantee?.part === undefined)
      return failed;
    this.runs.subject.console.restore(output);
    return undefined;
  }

  #draw(index: number): Round {
    const { maxRuns = this.body.runs } = this.options;
    const seed = index === 0 ? this.seed : stream(this.seed, `round ${index}`).next() % 2 ** 31;
    const samples = fc.sample(fc.tuple(...this.#arbitraries), {
      seed,
      numRuns: Math.min(this.body.runs, maxRuns),
    });
    return { seed, samples };
  }

  /** Whether a run can be continued in other ways. */
  #isSteered(samples: readonly Values[]): boolean {
    return this.#reigns !== undefined || samples.some(hasAdversary);
  }

  #newSearch(): HarmSearch {
    const reigns = this.#reigns;
    return new HarmSearch(
      this.seed,
      reigns === undefined ? branchAdversary : branchReigns(reigns, this.#arbitraries.indexOf(reigns)),
    );
  }

  async #explain({ round: { seed, samples }, ...found }: Found): Promise<Failure> {
    const { runs, options } = this;
    const { values } = found;
    const reigns = this.#reigns;
    const isPutOff =
      options.skipsExplaining === true || (options.defersShrinking === true && found.failure.run);
    // With other values, an adversary would make other moves.
    if (isPutOff || hasAdversary(values) || !(reigns || samples.includes(values)))
      return explained(runs.repeat, found, options);
    // A branch is no sample, so only its reigns can shrink.
    const shrinking = this.#arbitraries.map((one, i) =>
      reigns === undefined || one === reigns ? one : fc.constant(values[i]),
    );
    const origin = reigns
      ? { examples: [[[...values]]] as [unknown[]][] }
      : { seed, path: String(samples.indexOf(values)) };
    return explainFailure(
      runs.repeat,
      found,
      await shrinkValues(runs, found, fc.tuple(...shrinking), origin),
    );
  }
}
