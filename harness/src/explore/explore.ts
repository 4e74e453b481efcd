import { ExplorationRun } from './exploration-run.ts';
import type { Result } from './result.ts';
import {
  type Exploration,
  type Goal,
  requireKnownStage,
  type SearchStage,
  type Setup,
  type Stage,
} from './stage.ts';
import type { InspectableNode } from './worlds/setup.ts';

/**
 * Searches all worlds that nodes can reach for a violation of an invariant. The nodes run unchanged, but `now()` is always 0
 * and `random()` always 0.5. A breadth-first search finds a shortest counterexample.
 *
 * Errors of nodes are part of the result. Errors of invariants and observers are thrown.
 */
export function explore<N extends InspectableNode>(exploration: Exploration<N>): Result {
  return new Stages(exploration, []).explore(exploration);
}

/** Searches for a path to a world in which `goal` holds. Fails if there is none. */
export function canReach<N extends InspectableNode>(goal: Goal, exploration: Exploration<N>): Result {
  return new Stages(exploration, []).canReach(goal, exploration);
}

/**
 * Starts a staged search. The first stage ends in a nearby world in which `goal` holds, and the next stage continues
 * there with its own links and bounds. This reaches worlds that are too deep for a single search. Limits on timers, crashes and
 * drops apply to each stage separately.
 */
export function reach<N extends InspectableNode>(goal: Goal, exploration: Exploration<N>): Stages {
  return new Stages(exploration, []).reach(goal, exploration);
}

/** A staged search, which runs once its last stage is given. */
export class Stages {
  readonly #setup: Setup;
  readonly #previous: readonly SearchStage[];

  constructor(setup: Setup, previous: readonly SearchStage[]) {
    this.#setup = setup;
    this.#previous = previous;
  }

  /** Adds a stage that ends at `goal`. */
  reach(goal: Goal, stage: Stage): Stages {
    requireKnownStage(stage);
    return new Stages(this.#setup, [...this.#previous, { goal, stage }]);
  }

  /** Runs the search. The last stage searches for a violation, like `explore`. */
  explore(stage: Stage): Result {
    requireKnownStage(stage);
    return new ExplorationRun(this.#setup, [...this.#previous, { stage }]).result();
  }

  /** Runs the search. The last stage searches for a path, like `canReach`. */
  canReach(goal: Goal, stage: Stage): Result {
    requireKnownStage(stage);
    return new ExplorationRun(this.#setup, [...this.#previous, { goal, stage }]).result();
  }
}
