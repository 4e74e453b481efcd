import type { Guarantee } from '../node/guarantee.ts';
import { markProgress } from '../node/progress.ts';
import { formatCount, formatGrowth, formatSearched, formatUnusedEvents } from './format-summary.ts';
import { stepsAlong } from './path.ts';
import type { Ended, Result, SearchFailure, StartState } from './result.ts';
import { RandomWalks } from './search/random-walks.ts';
import { Search, type WorldFilter } from './search/search.ts';
import {
  boundsOf,
  type Goal,
  invariantsOf,
  type Setup,
  type Stage,
  systemOptionsOf,
  worldLimit,
} from './stage.ts';
import { HandlerFailure, NonDeterminism, OrderMatters } from './worlds/errors.ts';
import { READINGS } from './worlds/handler-runner.ts';
import type { StateOrder } from './worlds/node-states.ts';
import { NodeSystem } from './worlds/node-system.ts';
import { Property } from './worlds/property.ts';
import { handlerOf, type Step } from './worlds/step.ts';

/** A stage that searches for `goal`, or for violations only. */
export interface SearchStage {
  readonly goal?: Goal;
  readonly stage: Stage;
}

export interface RunOptions {
  readonly order: StateOrder;
  readonly notes: readonly string[];
}

/** With fewer worlds, the check probably doesn't do what its author wants. */
const SUSPICIOUSLY_FEW_WORLDS = 10;
/** A search can go on for long without running a handler, so it marks its own progress. */
const WORLDS_PER_MARK = 2000;

/** Runs all stages of a search once. */
export class ExplorationRun {
  readonly #setup: Setup;
  readonly #stages: readonly SearchStage[];
  readonly #options: RunOptions;
  readonly #notes: string[];
  readonly #system: NodeSystem;
  /** The steps to the start of the current stage. */
  #prefix: readonly Step[] = [];
  #search: Search | RandomWalks | undefined;
  /** Counts of the previous stages. */
  #previousWorlds = 0;
  #previousTransitions = 0;
  #violation:
    | { readonly guarantee: Guarantee | undefined; readonly name: string; readonly outcome: boolean | string }
    | undefined;

  constructor(setup: Setup, stages: readonly SearchStage[], options: RunOptions) {
    this.#setup = setup;
    this.#stages = stages;
    this.#options = options;
    this.#notes = [...options.notes];
    const all = stages.map(({ stage }) => stage);
    const system = { ...systemOptionsOf(setup, all), order: options.order };
    this.#system = new NodeSystem(system, boundsOf(setup, all[0] ?? {}));
  }

  /** Throws `OrderMatters`, and errors of invariants and observers. */
  result(): Result {
    const result = this.#run();
    if (result.verdict === 'fail') this.#checkSkippedOrders();
    return result;
  }

  #run(): Result {
    try {
      this.#prefix = this.#system.startNodes();
      for (const [i, stage] of this.#stages.entries()) {
        const ended = this.#searchStage(stage);
        const next = this.#stages[i + 1];
        // A pass relies on the results of the handlers.
        if (next === undefined && ended !== 'violation') this.#system.steps.recheck();
        if (next === undefined || ended !== 'goal') return this.#conclude(stage, ended);
        this.#continueWith(next);
      }
      throw new Error('Internal error: a search has no stages');
    } catch (error) {
      return this.#failed(error);
    }
  }

  #searchStage(searchStage: SearchStage): Ended {
    const { stage } = searchStage;
    const filter = this.#filterFor(searchStage);
    const search =
      typeof stage.search === 'object'
        ? new RandomWalks(this.#system, { ...stage.search, ...filter })
        : new Search(this.#system, {
            ...filter,
            order: stage.search ?? 'breadth-first',
            worlds: worldLimit(stage),
            ...stage.bound,
          });
    this.#search = search;
    while (search.stop === undefined) {
      markProgress();
      let worlds = 0;
      search.run(() => worlds++ === WORLDS_PER_MARK);
    }
    if (search.stop !== 'found') return search.stop;
    return this.#violation === undefined ? 'goal' : 'violation';
  }

  #filterFor({ goal, stage }: SearchStage): WorldFilter {
    const invariants = invariantsOf(stage).map(({ name, holds, guarantee }) => ({
      name,
      guarantee,
      property: new Property(holds, this.#system),
    }));
    const wanted = goal === undefined ? undefined : new Property(goal.holds, this.#system);
    const within = stage.within === undefined ? undefined : new Property(stage.within, this.#system);
    const isFound = (world: Int32Array): boolean => {
      for (let i = 0; i < invariants.length; i++) {
        const { name, property, guarantee } = invariants[i] as (typeof invariants)[number];
        const outcome = property.evaluate(world);
        if (outcome === true) continue;
        this.#violation = { name, outcome, guarantee };
        return true;
      }
      return wanted?.evaluate(world) === true;
    };
    return {
      ...(within === undefined ? {} : { within: (world) => within.evaluate(world) === true }),
      ...(invariants.length === 0 && wanted === undefined ? {} : { isFound }),
    };
  }

  /** A failure must be certain, so it relies on all insertion orders, and not only on a few of each state. */
  #checkSkippedOrders(): void {
    try {
      this.#system.steps.checkSkipped();
    } catch (error) {
      const isFailure = error instanceof HandlerFailure && error.event !== 'inspect';
      throw isFailure ? new OrderMatters(error.node, error.event) : error;
    }
  }

  /** Makes the goal of this stage the start of the next. */
  #continueWith({ stage }: SearchStage): void {
    const path = this.#pathTo('last');
    this.#prefix = [...this.#prefix, ...stepsAlong(this.#system, path)];
    this.#previousWorlds += this.#search?.worlds.size ?? 0;
    this.#previousTransitions += this.#search?.transitions ?? 0;
    this.#system.restartFrom(path.slice(-1), boundsOf(this.#setup, stage));
  }

  /** Returns the worlds from the start of the stage to the last new one, or to the one that was being expanded. */
  #pathTo(world: 'last' | 'expanding'): readonly Int32Array[] {
    const search = this.#search;
    if (search === undefined) return [];
    if (search instanceof RandomWalks) return search.path;
    const number = world === 'last' ? search.worlds.size - 1 : search.expanding;
    return search.path(number).map((each) => search.world(each));
  }

  #conclude({ goal, stage }: SearchStage, ended: Ended): Result {
    const path = this.#pathTo('last');
    const steps = [...this.#prefix, ...stepsAlong(this.#system, path)];
    if (ended === 'violation') return this.#violated(steps, path.at(-1) as Int32Array);
    if (ended === 'goal') {
      const summary = `reached "${goal?.name}" after ${formatCount(steps.length, 'step')}`;
      return this.#result('pass', ended, summary, { path: steps });
    }
    this.#addNotes(stage, ended, path);
    const searched = formatSearched({
      stage,
      ended,
      worlds: this.#search?.worlds.size ?? 0,
      depth: this.#search?.depth ?? 0,
      isFirstStage: this.#stages.length === 1,
    });
    if (goal !== undefined) {
      const failure: SearchFailure = { type: 'unreached', goal: goal.name, start: this.#startState(), steps };
      const verdict = ended === 'exhausted' ? 'fail' : 'inconclusive';
      return this.#result(verdict, ended, `no path to "${goal.name}" in ${searched}`, { failure });
    }
    if (ended !== 'limit' && this.#worldCount < (stage.minWorlds ?? 0)) {
      const failure: SearchFailure = { type: 'too-few', start: this.#startState(), steps };
      const summary = `no violation in ${searched}, but there should be at least ${formatCount(stage.minWorlds ?? 0, 'world')}: something that should happen never happens`;
      return this.#result('fail', ended, summary, { failure });
    }
    const summary = `no violation in ${searched}${this.#constantReadings()}`;
    return this.#result(ended === 'limit' ? 'inconclusive' : 'pass', ended, summary);
  }

  /** Code that depends on time or chance was searched for one value only. */
  #constantReadings(): string {
    const { readings } = this.#system.steps.runner;
    const notes = [...readings].sort().map((name) => `${name}() always returned ${READINGS[name]}`);
    return notes.length === 0 ? '' : `; ${notes.join(', and ')}`;
  }

  #violated(steps: readonly Step[], world: Int32Array): Result {
    const { name, outcome, guarantee } = this.#violation ?? { name: '', outcome: false };
    const message = typeof outcome === 'string' ? outcome : `${name} does not hold`;
    const views = this.#viewsOf(world);
    const summary = `${name}: ${message}, after ${formatCount(steps.length, 'step')}`;
    return this.#result('fail', 'violation', summary, {
      failure: { type: 'invariant', invariant: name, message, steps, views, ...(guarantee && { guarantee }) },
    });
  }

  #failed(error: unknown): Result {
    if (!(error instanceof HandlerFailure || error instanceof NonDeterminism)) throw error;
    // The steps to the world in which the handler ran. `inspect()` runs in the newest world.
    const path = this.#pathTo(error.event === 'inspect' ? 'last' : 'expanding');
    const steps = [...this.#prefix, ...stepsAlong(this.#system, path)];
    if (error instanceof HandlerFailure) {
      const { node, event, cause } = error;
      const failure: SearchFailure = { type: 'error', node, event, error: cause, steps };
      const summary = `node ${node} failed in ${handlerOf(event)}: ${error.message}`;
      return this.#result('fail', 'failure', summary, { failure });
    }
    const failure: SearchFailure = { type: 'non-determinism', node: error.node, event: error.event, steps };
    return this.#result('fail', 'failure', error.message, { failure });
  }

  #startState(): StartState {
    const start = this.#system.starts[0] as Int32Array;
    return { views: this.#viewsOf(start), inFlight: this.#system.inFlight(start) };
  }

  #viewsOf(world: Int32Array): readonly unknown[] {
    return this.#system.nodes.map((node) => this.#system.value(world, node));
  }

  get #worldCount(): number {
    return this.#previousWorlds + (this.#search?.worlds.size ?? 0);
  }

  #addNotes(stage: Stage, ended: Ended, path: readonly Int32Array[]): void {
    this.#notes.push(...formatUnusedEvents(this.#system));
    if (
      ended === 'exhausted' &&
      stage.minWorlds === undefined &&
      this.#worldCount < SUSPICIOUSLY_FEW_WORLDS
    ) {
      const count = formatCount(this.#worldCount, 'world');
      this.#notes.push(`Only ${count} can be reached. Check that everything that should happen can happen.`);
    }
    if (ended === 'limit') this.#notes.push(...formatGrowth(this.#system, path));
  }

  #result(
    verdict: Result['verdict'],
    ended: Ended,
    summary: string,
    details: Pick<Result, 'failure'> | Pick<Result, 'path'> = {},
  ): Result {
    const search = this.#search;
    const bytes = search instanceof Search ? search.bytes : (search?.worlds.bytes ?? 0);
    return {
      verdict,
      ended,
      worlds: this.#worldCount,
      transitions: this.#previousTransitions + (search?.transitions ?? 0),
      depth: search?.depth ?? 0,
      handlerRuns: this.#system.steps.runner.handlerRuns,
      bytesPerWorld: Math.round(bytes / Math.max(1, search?.worlds.size ?? 0)),
      order: this.#options.order,
      summary,
      notes: this.#notes,
      ...details,
    };
  }
}
