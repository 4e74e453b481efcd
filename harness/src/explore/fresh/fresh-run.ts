import { HandlerFailure } from '../worlds/errors.ts';
import type { Bounds } from '../worlds/event-budget.ts';
import { keyOfEvent } from '../worlds/model.ts';
import type { Goal, Invariant, Predicate } from '../worlds/property.ts';
import type { World } from '../worlds/world.ts';
import type { FreshNodes } from './fresh-nodes.ts';
import { canCrash, type Move, possibleMoves } from './moves.ts';

/** What one stage of a search looks for, and where. */
export interface Task {
  readonly nodes: FreshNodes;
  readonly start: World;
  readonly bounds: Bounds;
  readonly invariants: readonly Invariant[];
  readonly goal?: Goal | undefined;
  readonly within?: Predicate | undefined;
}

/** What ends a run. */
export type Found =
  | { readonly type: 'goal' }
  | { readonly type: 'violation'; readonly invariant: Invariant; readonly outcome: string | false }
  | { readonly type: 'failure'; readonly error: HandlerFailure };

/** One run of fresh nodes from the start of a stage. Only such a run can reach a goal or fail a check. */
export class FreshRun {
  world: World;
  found: Found | undefined;
  /** The moves that were made, including one whose handler threw. */
  readonly moves: Move[] = [];
  readonly #task: Task;

  constructor(task: Task) {
    this.#task = task;
    this.world = task.start;
    this.#enter(() => task.start);
  }

  possibleMoves(): ReadonlyMap<string, Move> {
    return possibleMoves(this.#task.nodes.model, this.#task.bounds, this.world);
  }

  /** Makes one of the possible moves, with a crash if the bounds allow it. Returns false if it would leave the worlds of `within`. */
  make({ node, event }: Move, crashAfter: number | undefined): boolean {
    const { nodes, bounds } = this.#task;
    const move = { node, event, crashAfter: canCrash(bounds, this.world, node) ? crashAfter : undefined };
    const isMade = this.#enter(() => nodes.after(this.world, move));
    if (isMade) this.moves.push(move);
    return isMade;
  }

  #enter(next: () => World): boolean {
    const { nodes, within } = this.#task;
    const before = this.world;
    try {
      this.world = next();
      if (within !== undefined && within(nodes.viewOf(this.world)) !== true) {
        this.world = before;
        return false;
      }
      this.found = this.#judge();
    } catch (error) {
      if (!(error instanceof HandlerFailure)) throw error;
      this.found = { type: 'failure', error };
    }
    return true;
  }

  #judge(): Found | undefined {
    const { nodes, invariants, goal } = this.#task;
    const view = nodes.viewOf(this.world);
    for (const invariant of invariants) {
      const outcome = invariant.holds(view);
      if (outcome !== true) return { type: 'violation', invariant, outcome };
    }
    return goal?.holds(view) === true ? { type: 'goal' } : undefined;
  }
}

/** Makes these moves on fresh nodes, until something is found. It skips those that aren't possible, such as a message that was never sent. */
export function repeat(task: Task, moves: readonly Move[]): FreshRun {
  const run = new FreshRun(task);
  for (const move of moves) {
    if (run.found !== undefined) break;
    const possible = run.possibleMoves().get(keyOfEvent(task.nodes.model, move.node, move.event));
    if (possible !== undefined) run.make(possible, move.crashAfter);
  }
  return run;
}

/** Removes the moves that a run doesn't need for its result. */
export function shorten(task: Task, run: FreshRun): FreshRun {
  let shortest = run;
  for (let i = run.moves.length - 2; i >= 0; i = Math.min(i - 1, shortest.moves.length - 2)) {
    const shorter = repeat(task, shortest.moves.toSpliced(i, 1));
    if (subjectOf(shorter) === subjectOf(run)) shortest = shorter;
  }
  return shortest;
}

function subjectOf({ found }: FreshRun): unknown {
  return found?.type === 'violation' ? found.invariant : found?.type;
}
