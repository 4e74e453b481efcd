import fc from 'fast-check';
import type { CallLog, RunReporter } from '../checks/call-log.ts';
import { currentRun } from '../checks/current-run.ts';
import type { Body } from '../checks/lab-test.ts';
import { callNumber } from '../node/counter.ts';
import type { Failure } from '../run/failure.ts';
import type { Subject, SubjectBody } from '../run/subject.ts';
import type { Simulation } from '../sim/engine/simulation.ts';
import type { TraceStep } from '../sim/traces/trace.ts';
import { type Evaluation, Flow, type Use } from './flow.ts';
import type { DiagnosisRequest, FailedCheck } from './records.ts';
import type { Site, Sites } from './sites.ts';
import type { Load, Trial, Trials } from './trials.ts';
import type { Values } from './vocabulary.ts';

/** A run of the unchanged submission. */
export interface Observed extends Trial {
  readonly check: string;
  readonly body: SubjectBody;
  /** By site: in how many calls it ran, and the number of the last one. */
  readonly hits: Int32Array;
  readonly lastCalls: Int32Array;
}

export interface Observations {
  /** The run to explain. */
  readonly target: Observed;
  /** The cheapest run that fails in the same way. */
  readonly shortest: Observed;
  readonly failing: readonly Observed[];
  readonly passing: readonly Observed[];
}

/** A failing run with the origin of each value. */
export interface Followed {
  /** Those of the simulation that failed, and all its steps. */
  readonly uses: readonly Use[];
  readonly steps: readonly TraceStep[];
  readonly last: Evaluation | undefined;
  readonly failure: Failure;
  readonly reported: RunReporter | undefined;
  /** It is the run that the report shows. */
  readonly isShown: boolean;
}

interface Tracing {
  /** Other code than the unchanged submission. */
  readonly subject?: Subject;
  /** Gets each site that runs, with its value. */
  readonly see?: (site: Site, value: unknown, simulation: Simulation | undefined) => void;
}

export const MAX_VALUES = 400;
/** The most work for one run, and for all runs of a kind. */
const TARGET = { run: 12_000, all: 15_000 };
const FAILING = { run: 1500, all: 3500 };
const PASSING = { run: 250, all: 6000 };
/** The work for the random runs of one check. */
const MAX_COST_OF_CHECK = 200;
const MAX_SAMPLES = 12;
const MAX_NEW_SEEDS = 200;
/** For a survey: the runs of each check, and the most work for one. */
const SURVEY = { runs: 2, cost: 1500 };

/** Repeats runs with a bundle that notes which sites run, and their values. */
export class Observer {
  readonly #trials: Trials;
  readonly #bodies: ReadonlyMap<string, Body<unknown>>;
  readonly #subject: Subject;
  readonly #hits: Int32Array;
  readonly #lastCalls: Int32Array;
  readonly #sites: Sites;
  #values: unknown[][] | undefined;
  #listener: ((site: Site, value: unknown) => void) | undefined;

  constructor(sites: Sites, trials: Trials, load: Load, bodies: ReadonlyMap<string, Body<unknown>>) {
    this.#sites = sites;
    this.#trials = trials;
    this.#bodies = bodies;
    this.#hits = new Int32Array(sites.all.length);
    this.#lastCalls = new Int32Array(sites.all.length);
    const counter = { ...trials.counter, see: this.#see };
    const code = sites.wrapped(({ id, isStatement, isEntry, locals, parent }) => {
      if (!isStatement) return [`${sites.counter}.see(${id},`, ')'];
      if (!isEntry) return [`${sites.counter}.see(${id});`, ''];
      const self = sites.textOf(parent).includes('super(') ? [] : ['this:this'];
      return [`${sites.counter}.see(${id},{${[...self, ...locals]}});`, ''];
    });
    this.#subject = load(code, counter)();
  }

  readonly #see = (id: number, value: unknown): unknown => {
    const call = callNumber();
    if (this.#lastCalls[id] !== call) this.#hits[id] = (this.#hits[id] ?? 0) + 1;
    this.#lastCalls[id] = call;
    if (this.#values !== undefined) {
      this.#values[id] ??= [];
      if (this.#values[id].length < MAX_VALUES) this.#values[id].push(value);
    }
    const site = this.#listener && this.#sites.all[id];
    if (site !== undefined) this.#listener?.(site, value);
    return value;
  };

  /** Returns `undefined` if the failure can't be repeated within the budget. */
  async repeat(request: DiagnosisRequest, seed: number): Promise<Observed | undefined> {
    const { rule } = request.target;
    // An exploration has no single run, but another check may see the same wrong step.
    const checks = [request.target, ...failingAlike(request)];
    const target = await this.#firstFailure(checks, seed);
    if (target === undefined || target.rule === rule) return target;
    // That wrong step is another mistake.
    this.#trials.strictness = { stopAtViolation: rule !== undefined, rule };
    return this.#firstFailure(checks, seed);
  }

  /** Makes other runs that fail, and runs that pass. */
  async compare(request: DiagnosisRequest, seed: number, target: Observed): Promise<Observations> {
    const { rule } = request.target;
    const failed = [...new Set([request.target, ...failingAlike(request), ...request.alsoFailed])];
    const runs = [
      ...(await this.#sample(failed, seed, FAILING)),
      ...(await this.#sample(
        request.others.map((id) => ({ id })),
        seed,
        PASSING,
      )),
    ].sort((a, b) => a.cost - b.cost);
    const { check, cost } = target;
    const failing = runs.filter(
      (run) => run.verdict === 'fail' && (run.check !== check || run.cost !== cost),
    );
    const shortest =
      failing.find((run) => rule !== undefined && run.rule === rule && 2 * run.cost < cost) ?? target;
    // A run that was cut may be about to fail like the others of its check.
    const passing = runs.filter(
      (run) =>
        run.verdict === 'pass' || (run.verdict === 'cut' && !failed.some(({ id }) => id === run.check)),
    );
    return { target, shortest, failing, passing };
  }

  /** By site: its first values in a run. */
  async valuesIn({ check, body }: Observed): Promise<Values> {
    const values: unknown[][] = [];
    this.#values = values;
    await this.#run(check, body, TARGET.run);
    this.#values = undefined;
    return values;
  }

  /** Repeats the run that the report shows. If that is a path of an exploration, it takes `alike`, without numbers for its steps. */
  async follow({ id, replay }: FailedCheck, alike: Observed): Promise<Followed | undefined> {
    const check = this.#bodies.get(id);
    const isRandom = typeof check === 'object' && check.kind !== 'exploration';
    const shown: SubjectBody | undefined =
      typeof check === 'function'
        ? check
        : isRandom && replay
          ? (student) => check.run(student, ...replay.values)
          : undefined;
    const { lost = [], stopAtViolation = false, rule } = replay ?? {};
    let log: CallLog | undefined;
    const flow = new Flow(this.#sites, () => {
      const simulation = log?.reported?.simulation;
      return { simulation, step: simulation?.steps ?? callNumber() };
    });
    const body: SubjectBody = (student) => {
      ({ log } = currentRun());
      return (shown ?? alike.body)(student);
    };
    this.#listener = (site, value) => flow.see(site, value);
    const options = { tracing: 'steps', ...(shown && { lost, stopAtViolation, rule }) } as const;
    const { verdict, failure } = await this.#trials.run(this.#subject, body, TARGET.run, options);
    this.#listener = undefined;
    if (verdict !== 'fail' || failure === undefined) return undefined;
    const reported = log?.reported;
    return {
      uses: flow.uses.filter(({ simulation }) => simulation === reported?.simulation),
      steps: reported?.simulation.trace?.trace().steps ?? [],
      last: flow.last,
      failure,
      reported,
      isShown: shown !== undefined,
    };
  }

  /** Repeats a run with a trace, and returns its simulation. */
  async trace(
    { body, verdict, cost }: Observed,
    { subject = this.#subject, see }: Tracing = {},
  ): Promise<Simulation | undefined> {
    let log: CallLog | undefined;
    const logged: SubjectBody = (student) => {
      ({ log } = currentRun());
      return body(student);
    };
    this.#listener = see && ((site, value) => see(site, value, log?.reported?.simulation));
    await this.#trials.run(subject, logged, verdict === 'cut' ? cost : TARGET.run, { tracing: 'steps' });
    this.#listener = undefined;
    return log?.reported?.simulation;
  }

  /** Runs with new seeds, of the random checks that failed, or else of the others. The checks take turns. */
  *newRuns(
    { target, alsoFailed, others }: DiagnosisRequest,
    seed: number,
  ): Generator<Pick<Observed, 'check' | 'body'>> {
    const isRandom = ({ id }: FailedCheck): boolean => Object(this.#bodies.get(id)).kind === 'property';
    const failed = [target, ...alsoFailed].filter(isRandom);
    const random = failed.length > 0 ? failed : others.map((id) => ({ id })).filter(isRandom);
    for (let i = 1; i <= MAX_NEW_SEEDS; i++)
      for (const { id } of random)
        for (const body of this.#runsOf({ id }, seed + i, 1)) yield { check: id, body };
  }

  /** Makes a few runs of each check. `values` are by site; one that didn't run has none. */
  async survey(
    ids: readonly string[],
    seed: number,
    effort = SURVEY,
  ): Promise<{ values: Values; runs: readonly Observed[] }> {
    const values: unknown[][] = [];
    const runs: Observed[] = [];
    this.#values = values;
    for (const id of ids)
      for (const body of this.#runsOf({ id }, seed, effort.runs))
        runs.push(await this.#run(id, body, effort.cost));
    return { values, runs };
  }

  async #firstFailure(checks: readonly FailedCheck[], seed: number): Promise<Observed | undefined> {
    const end = this.#trials.spent + TARGET.all;
    for (const check of checks) {
      for (const body of this.#runsOf(check, seed, Number.POSITIVE_INFINITY)) {
        const run = await this.#run(check.id, body, TARGET.run);
        if (run.verdict === 'fail') return run;
        if (this.#trials.spent > end) return undefined;
      }
    }
    return undefined;
  }

  async #sample(checks: readonly FailedCheck[], seed: number, budget: typeof TARGET): Promise<Observed[]> {
    const runs: Observed[] = [];
    const end = this.#trials.spent + budget.all;
    for (const check of checks) {
      const before = this.#trials.spent;
      if (before > end) break;
      for (const body of this.#runsOf(check, seed, MAX_SAMPLES)) {
        runs.push(await this.#run(check.id, body, budget.run));
        if (this.#trials.spent - before > MAX_COST_OF_CHECK) break;
      }
    }
    return runs;
  }

  /** Messages that shrinking removed stay in these runs: correct code may need them. */
  *#runsOf({ id, replay, seed }: FailedCheck, defaultSeed: number, count: number): Generator<SubjectBody> {
    const body = this.#bodies.get(id);
    if (typeof body === 'function') yield body;
    if (typeof body !== 'object' || body.kind === 'exploration') return;
    for (const values of [replay?.values, replay?.drawn])
      if (values !== undefined) yield (student) => body.run(student, ...values);
    const options = { seed: seed ?? defaultSeed, numRuns: Math.min(count, body.runs) };
    for (const values of fc.sample(fc.tuple(...body.arbitraries), options))
      yield (student) => body.run(student, ...values);
  }

  async #run(check: string, body: SubjectBody, maxCost: number): Promise<Observed> {
    this.#hits.fill(0);
    this.#lastCalls.fill(0);
    const trial = await this.#trials.run(this.#subject, body, maxCost);
    return { ...trial, check, body, hits: this.#hits.slice(), lastCalls: this.#lastCalls.slice() };
  }
}

function failingAlike({ target: { rule }, alsoFailed }: DiagnosisRequest): readonly FailedCheck[] {
  return alsoFailed.filter((one) => rule !== undefined && one.rule === rule);
}
