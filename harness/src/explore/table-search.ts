import { markProgress } from '../node/progress.ts';
import { formatGrowth, formatUnusedEvents } from './format-summary.ts';
import { type FreshRun, repeat, shorten, type Task } from './fresh/fresh-run.ts';
import { type Move, moveOf } from './fresh/moves.ts';
import { RandomWalks } from './fresh/random-walks.ts';
import { isFull, maxHandlerRuns, maxWorlds } from './limits.ts';
import { stepsAlong } from './path.ts';
import { Search, type Stop, type WorldFilter } from './search/search.ts';
import type { Stage } from './stage.ts';
import { HandlerFailure, HiddenState } from './worlds/errors.ts';
import { NodeSystem } from './worlds/node-system.ts';
import { Property } from './worlds/property.ts';
import type { TableMode } from './worlds/step-table.ts';

/** A search can go on for long without running a handler, so it marks its own progress. */
const WORLDS_PER_MARK = 2000;
/** After so many runs that fresh nodes didn't repeat, the tables are of no more use. */
const MAX_UNREPEATED = 200;
/** The walks with which the tables are compared before they pass a stage. */
const SAMPLE = { walks: 10, length: 40, seed: 2 };
/** The note on growing fields looks at so many worlds of a path. */
const MAX_GROWTH_WORLDS = 100;

/**
 * Visits all worlds of a stage, and takes two states of a node for one if their fields are equal. That is a guess: a closure can make them
 * differ. So the tables only suggest runs, and a run counts only if fresh nodes repeat it.
 */
export class TableSearch {
  readonly system: NodeSystem;
  readonly search: Search;
  readonly #task: Task;
  readonly #mode: TableMode;
  readonly #maxHandlerRuns: number;
  readonly #maxDepth: number;

  constructor(task: Task, stage: Stage, mode: TableMode) {
    const { model } = task.nodes;
    this.#task = task;
    this.#mode = mode;
    this.#maxHandlerRuns = maxHandlerRuns(model, stage);
    this.#maxDepth = stage.bound?.depth ?? Number.POSITIVE_INFINITY;
    this.system = new NodeSystem(model, task.bounds, task.start, mode);
    this.search = new Search(this.system, {
      ...this.#filter(),
      order: stage.search === 'depth-first' ? 'depth-first' : 'breadth-first',
      worlds: maxWorlds(model, stage),
      ...stage.bound,
    });
  }

  /** Why the search ended without a run. */
  get ended(): Exclude<Stop, 'found'> {
    const { stop } = this.search;
    return stop === 'exhausted' || stop === 'bound' ? stop : 'limit';
  }

  /** Returns the first run in which fresh nodes find something. Throws `OrderMatters` or `HiddenState` if the mode doesn't suit the code. */
  run(): FreshRun | undefined {
    for (let unrepeated = 0; unrepeated < MAX_UNREPEATED; unrepeated++) {
      const moves = this.#suggest();
      if (moves === undefined) break;
      const run = repeat(this.#task, moves);
      if (run.found !== undefined) return run;
      if (this.#mode.reusesNodes) throw new HiddenState();
      this.search.resume();
    }
    return this.#mode.reusesNodes ? this.#compareWithFreshNodes() : undefined;
  }

  /** The moves to the newest world, which is one of the farthest from the start. */
  movesToNewest(): readonly Move[] {
    return this.#movesTo(this.search.worlds.size - 1);
  }

  /** Explains why there are so few worlds, or so many. */
  notes(): readonly string[] {
    const path = this.#pathTo(this.search.worlds.size - 1).slice(0, MAX_GROWTH_WORLDS);
    if (this.ended === 'limit') return formatGrowth(this.system, path);
    // With hidden state, an event can change a node unnoticed.
    return this.#mode.reusesNodes ? formatUnusedEvents(this.system) : [];
  }

  /** Throws `HiddenState` if a few random walks contradict the tables. Returns a walk that finds what they missed. */
  #compareWithFreshNodes(): FreshRun | undefined {
    const {
      nodes,
      steps: table,
      starts: [start],
    } = this.system;
    const walks = new RandomWalks(this.#task, SAMPLE);
    for (let i = 0; i < SAMPLE.walks; i++) {
      const run = walks.walk();
      if (run.found !== undefined && run.moves.length <= this.#maxDepth) return shorten(this.#task, run);
      const steps = run.world.steps.slice(this.#task.start.steps.length);
      for (const id of nodes) {
        const own = steps.filter(({ node }) => node === id);
        if (!table.agreesWith(start?.[id] as number, own)) throw new HiddenState();
      }
    }
    return undefined;
  }

  /** Continues the search, and returns the moves to the next violation, goal or exception. */
  #suggest(): readonly Move[] | undefined {
    const { search } = this;
    const { steps } = this.system;
    let expanded = 0;
    try {
      search.run(() => {
        if (expanded++ % WORLDS_PER_MARK === 0) markProgress();
        return steps.runner.handlerRuns > this.#maxHandlerRuns || isFull(steps, search);
      });
    } catch (error) {
      if (!(error instanceof HandlerFailure)) throw error;
      const { node, event } = error;
      return event === 'inspect'
        ? this.movesToNewest()
        : [...this.#movesTo(search.expanding), { node, event }];
    }
    return search.stop === 'found' ? this.movesToNewest() : undefined;
  }

  #filter(): WorldFilter {
    const { invariants, goal, within } = this.#task;
    const required = invariants.map(({ holds }) => new Property(holds, this.system));
    const wanted = goal && new Property(goal.holds, this.system);
    const allowed = within && new Property(within, this.system);
    const isFound = (world: Int32Array): boolean => {
      for (let i = 0; i < required.length; i++) if (required[i]?.evaluate(world) !== true) return true;
      return wanted?.evaluate(world) === true;
    };
    return { isFound, ...(allowed && { within: (world) => allowed.evaluate(world) === true }) };
  }

  #movesTo(world: number): readonly Move[] {
    return stepsAlong(this.system, this.#pathTo(world)).map(moveOf);
  }

  #pathTo(world: number): readonly Int32Array[] {
    return this.search.path(world).map((each) => this.search.world(each));
  }
}
