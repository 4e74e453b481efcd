import { formatCount } from '../node/format-count.ts';
import { formatSearched, formatWalked } from './format-summary.ts';
import { FreshNodes } from './fresh/fresh-nodes.ts';
import { type Found, type FreshRun, repeat, type Task } from './fresh/fresh-run.ts';
import { RandomWalks, type WalkOptions } from './fresh/random-walks.ts';
import type { Ended, Result, SearchFailure, StartState } from './result.ts';
import { boundsOf, invariantsOf, modelOf, type SearchStage, type Setup, type Stage } from './stage.ts';
import { TableSearch } from './table-search.ts';
import { HandlerFailure, HiddenState, OrderMatters } from './worlds/errors.ts';
import { type HandlerRunner, READINGS } from './worlds/handler-runner.ts';
import { handlerOf, type Step } from './worlds/step.ts';
import type { TableMode } from './worlds/step-table.ts';
import { forNextStage, type World } from './worlds/world.ts';

/** With fewer worlds, the check probably doesn't do what its author wants. */
const SUSPICIOUSLY_FEW_WORLDS = 10;
/** The walks that decide where the tables can't. */
const WALKS: WalkOptions = { walks: 300, length: 80, seed: 1 };

/** How a stage ended. */
interface StageEnd {
  /** The run that found something, or else one that shows how far the nodes get. */
  readonly run: FreshRun;
  /** If nothing was found: why the search ended, and its extent. */
  readonly ended: Ended;
  readonly searched: string;
  readonly hasEnoughWorlds: boolean;
}

/**
 * Runs the stages of a search. Each stage searches in tables first. They can pass a stage alone, but never fail it. Random walks of fresh
 * nodes decide if the tables miss the goal, have too few worlds, reach a limit, or meet hidden state.
 */
export class ExplorationRun {
  readonly #setup: Setup;
  readonly #stages: readonly SearchStage[];
  readonly #nodes: FreshNodes;
  readonly #runners: HandlerRunner[];
  readonly #notes: string[] = [];
  readonly #counts = { worlds: 0, transitions: 0, depth: 0, bytesPerWorld: 0 };
  #mode: TableMode = { order: 'sorted', reusesNodes: true };
  /** Why the mode changed. */
  #modeNote: string | undefined;

  constructor(setup: Setup, stages: readonly SearchStage[]) {
    this.#setup = setup;
    this.#stages = stages;
    const all = stages.map(({ stage }) => stage);
    this.#nodes = new FreshNodes(modelOf(setup, all));
    this.#runners = [this.#nodes.runner];
  }

  /** Throws the errors of invariants and observers. */
  result(): Result {
    try {
      return this.#runFrom(0, this.#nodes.start());
    } catch (error) {
      if (error instanceof HandlerFailure) return this.#threw(error, []);
      throw error;
    }
  }

  #runFrom(index: number, start: World): Result {
    const { goal, stage } = this.#stages[index] as SearchStage;
    const bounds = boundsOf(this.#setup, stage);
    const task = {
      nodes: this.#nodes,
      start,
      bounds,
      invariants: invariantsOf(stage),
      goal,
      within: stage.within,
    };
    const end =
      typeof stage.search === 'object'
        ? this.#walk(task, stage, stage.search, index === 0)
        : this.#search(task, stage, index === 0);
    const { found, world } = end.run;
    if (found === undefined) return this.#foundNothing(task, stage, end);
    if (found.type === 'goal' && index + 1 < this.#stages.length)
      return this.#runFrom(index + 1, forNextStage(world));
    return this.#found(task, found, world);
  }

  #walk(task: Task, { minWorlds = 0 }: Stage, options: WalkOptions, isFirstStage: boolean): StageEnd {
    const walks = new RandomWalks(task, options);
    const run = walks.run(minWorlds - this.#counts.worlds);
    this.#count(walks, 0);
    const searched = formatWalked(walks, isFirstStage);
    return { run, ended: 'walked', searched, hasEnoughWorlds: this.#counts.worlds >= minWorlds };
  }

  #search(task: Task, stage: Stage, isFirstStage: boolean): StageEnd {
    const minWorlds = (stage.minWorlds ?? 0) - this.#counts.worlds;
    const { tables, run } = this.#searchTables(task, stage);
    const { search, ended } = tables;
    const worlds = search.worlds.size;
    this.#count(search, search.bytes);
    const hasHiddenState = !this.#mode.reusesNodes;
    const searched = formatSearched({
      stage,
      ended,
      worlds,
      depth: search.depth,
      isFirstStage,
      hasHiddenState,
    });
    const hasEnoughWorlds = worlds >= minWorlds;
    const isComplete = ended !== 'limit' && !hasHiddenState;
    if (run.found !== undefined || (task.goal === undefined && hasEnoughWorlds && isComplete))
      return { run, ended, searched, hasEnoughWorlds };

    // A goal must be reached within the bound. A violation counts at any depth.
    const options = { ...WALKS, length: (task.goal && stage.bound?.depth) ?? WALKS.length };
    const walks = new RandomWalks(task, options);
    const walk = walks.run(hasEnoughWorlds ? 0 : minWorlds);
    if (walk.found !== undefined) this.#count(walks, 0);
    return {
      run: walk.found === undefined ? run : walk,
      ended,
      searched: `${searched}, or in ${formatWalked(walks)}`,
      hasEnoughWorlds: hasEnoughWorlds || walks.worlds.size >= minWorlds,
    };
  }

  /** Starts again if insertion orders turn out to matter, or if nodes can't be reused. */
  #searchTables(task: Task, stage: Stage): { readonly tables: TableSearch; readonly run: FreshRun } {
    try {
      const tables = new TableSearch(task, stage, this.#mode);
      const run = tables.run() ?? repeat(task, tables.movesToNewest());
      if (run.found === undefined) this.#notes.push(...tables.notes());
      this.#runners.push(tables.system.steps.runner);
      return { tables, run };
    } catch (error) {
      if (error instanceof OrderMatters) {
        this.#mode = { ...this.#mode, order: 'kept' };
        // Hidden state can look like a dependence on the order.
        if (this.#mode.reusesNodes)
          this.#modeNote = `${error.message}, so worlds that differ only in such an order count separately.`;
      } else if (
        this.#mode.reusesNodes &&
        (error instanceof HiddenState || error instanceof HandlerFailure)
      ) {
        this.#mode = { ...this.#mode, reusesNodes: false };
        this.#modeNote =
          'The nodes have state outside their fields, so the search may have missed some worlds.';
      } else throw error;
      return this.#searchTables(task, stage);
    }
  }

  #count({ worlds, transitions, depth }: RandomWalks | TableSearch['search'], bytes: number): void {
    this.#counts.worlds += worlds.size;
    this.#counts.transitions += transitions;
    this.#counts.depth = depth;
    this.#counts.bytesPerWorld = Math.round(bytes / Math.max(1, worlds.size));
  }

  #found({ goal }: Task, found: Found, world: World): Result {
    const { steps } = world;
    const after = `after ${formatCount(steps.length, 'step')}`;
    if (found.type === 'goal')
      return this.#result('pass', 'goal', `reached "${goal?.name}" ${after}`, { path: steps });
    if (found.type === 'failure') return this.#threw(found.error, steps);
    const { name, guarantee } = found.invariant;
    const message = typeof found.outcome === 'string' ? found.outcome : `${name} does not hold`;
    const { views } = this.#describe(world);
    return this.#result('fail', 'violation', `${name}: ${message}, ${after}`, {
      failure: { type: 'invariant', invariant: name, message, steps, views, ...(guarantee && { guarantee }) },
    });
  }

  #threw({ node, event, cause, message }: HandlerFailure, steps: readonly Step[]): Result {
    const failure: SearchFailure = { type: 'error', node, event, error: cause, steps };
    return this.#result('fail', 'failure', `node ${node} failed in ${handlerOf(event)}: ${message}`, {
      failure,
    });
  }

  #foundNothing({ goal, start }: Task, { minWorlds }: Stage, end: StageEnd): Result {
    const { ended, searched } = end;
    const { steps } = end.run.world;
    const { worlds } = this.#counts;
    if (
      ended === 'exhausted' &&
      minWorlds === undefined &&
      worlds < SUSPICIOUSLY_FEW_WORLDS &&
      this.#mode.reusesNodes
    ) {
      const count = formatCount(worlds, 'world');
      this.#notes.push(`Only ${count} can be reached. Check that everything that should happen can happen.`);
    }
    if (goal !== undefined) {
      const failure: SearchFailure = {
        type: 'unreached',
        goal: goal.name,
        start: this.#describe(start),
        steps,
      };
      const verdict = ended === 'exhausted' ? 'fail' : 'inconclusive';
      return this.#result(verdict, ended, `no path to "${goal.name}" in ${searched}`, { failure });
    }
    if (!end.hasEnoughWorlds) {
      const failure: SearchFailure = { type: 'too-few', start: this.#describe(start), steps };
      const summary = `no violation in ${searched}, but there should be at least ${formatCount(minWorlds ?? 0, 'world')}: something that should happen never happens`;
      return this.#result('fail', ended, summary, { failure });
    }
    return this.#result('pass', ended, `no violation in ${searched}${this.#constantReadings()}`);
  }

  /** Code that depends on time or chance was searched for one value only. */
  #constantReadings(): string {
    const readings = new Set(this.#runners.flatMap((runner) => [...runner.readings]));
    const notes = [...readings].sort().map((name) => `${name}() always returned ${READINGS[name]}`);
    return notes.length === 0 ? '' : `; ${notes.join(', and ')}`;
  }

  #describe(world: World): StartState {
    const { nodes, view, inFlight } = this.#nodes.viewOf(world);
    return { views: nodes.map(view), inFlight: inFlight() };
  }

  #result(
    verdict: Result['verdict'],
    ended: Ended,
    summary: string,
    details: Pick<Result, 'failure'> | Pick<Result, 'path'> = {},
  ): Result {
    const handlerRuns = this.#runners.reduce((sum, runner) => sum + runner.handlerRuns, 0);
    const { order } = this.#mode;
    const notes = this.#modeNote === undefined ? this.#notes : [this.#modeNote, ...this.#notes];
    return { verdict, ended, ...this.#counts, handlerRuns, order, summary, notes, ...details };
  }
}
