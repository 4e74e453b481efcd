import * as explorer from '../explore/explore.ts';
import type { Result } from '../explore/result.ts';
import type { Goal, Exploration as SearchSetup, Setup, Stage } from '../explore/stage.ts';
import type { InspectableNode } from '../explore/worlds/setup.ts';
import type { Monitor } from '../sim/monitors/monitor.ts';
import { currentSearchHost } from './current-run.ts';

export interface Depth {
  /** Returns a bound of `steps`, or no bound with `--deep`. */
  readonly within: (steps: number) => { readonly bound: { readonly depth?: number } };
}

/** A check that searches all runs within bounds. */
export interface Exploration<S> {
  readonly kind: 'exploration';
  readonly search: (student: S, depth: Depth) => Result;
  /** New monitors, which find the first wrong step of a counterexample. */
  readonly monitors: () => readonly Monitor[];
}

/**
 * Creates a body for `labTest`. `search` returns the result of `explore`, `canReach` or a staged search. Write bounds that only save time
 * as `...depth.within(14)`.
 */
export function exploration<S>(
  search: (student: S, depth: Depth) => Result,
  monitors: () => readonly Monitor[] = () => [],
): Exploration<S> {
  return { kind: 'exploration', search, monitors };
}

/** The input of a search, for an interactive run. */
export interface CapturedSearch {
  readonly setup: Setup;
  readonly stages: readonly Stage[];
}

/** Thrown instead of searching. */
class Capture extends Error {
  constructor(readonly captured: CapturedSearch) {
    super('captured');
  }
}

let isCapturing = false;

/** Returns the input of the first search that `search` would make. Call it within a run. Throws what `search` throws before that. */
export function captureSearch(search: () => Result): CapturedSearch {
  isCapturing = true;
  try {
    search();
  } catch (error) {
    if (error instanceof Capture) return error.captured;
    throw error;
  } finally {
    isCapturing = false;
  }
  throw new Error('the exploration makes no search');
}

function hosted<T extends object>(setup: T): T {
  return { ...setup, host: currentSearchHost() };
}

function capture(setup: Setup, stages: readonly Stage[]): never {
  throw new Capture({ setup: hosted(setup), stages });
}

function captureStages(setup: Setup, stages: readonly Stage[]): explorer.Stages {
  const captured = {
    reach: (_goal: Goal, stage: Stage) => captureStages(setup, [...stages, stage]),
    explore: (stage: Stage) => capture(setup, [...stages, stage]),
    canReach: (_goal: Goal, stage: Stage) => capture(setup, [...stages, stage]),
  };
  return captured as unknown as explorer.Stages;
}

/** `explore` of the model checker, unless the search is captured. */
export function explore<N extends InspectableNode>(setup: SearchSetup<N>): Result {
  if (isCapturing) capture(setup as unknown as Setup, [setup]);
  return explorer.explore(hosted(setup));
}

/** `canReach` of the model checker, unless the search is captured. */
export function canReach<N extends InspectableNode>(goal: Goal, setup: SearchSetup<N>): Result {
  if (isCapturing) capture(setup as unknown as Setup, [setup]);
  return explorer.canReach(goal, hosted(setup));
}

/** `reach` of the model checker, unless the search is captured. */
export function reach<N extends InspectableNode>(goal: Goal, setup: SearchSetup<N>): explorer.Stages {
  if (isCapturing) return captureStages(setup as unknown as Setup, [setup]);
  return explorer.reach(goal, hosted(setup));
}
