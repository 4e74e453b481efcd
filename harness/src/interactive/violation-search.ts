import { type Choice, choicesOfStep } from '../explore/choice.ts';
import { repeat, type Task } from '../explore/fresh/fresh-run.ts';
import { type Move, moveOf } from '../explore/fresh/moves.ts';
import { isFull } from '../explore/limits.ts';
import { transitionBetween } from '../explore/path.ts';
import { Search } from '../explore/search/search.ts';
import { HandlerFailure } from '../explore/worlds/errors.ts';
import { NodeSystem } from '../explore/worlds/node-system.ts';
import { Property } from '../explore/worlds/property.ts';
import type { Step } from '../explore/worlds/step.ts';

/** What a search for a violation did so far. */
export interface SearchReport {
  /** `undefined` while the search can continue. */
  readonly ended: 'found' | 'exhausted' | 'limit' | undefined;
  readonly states: number;
  /** All runs with this many more steps were searched. With `found`, the distance to the violation. */
  readonly steps: number;
  /** How many timers and crashes the runs can have. Any number if omitted. */
  readonly maxTimers?: number;
  readonly maxCrashes?: number;
}

const MAX_STATES = 200_000;
/** A call of `continue` expands at most this many worlds, which takes about 100 ms. */
const SLICE = { worlds: 200, handlerRuns: 3000 };

/**
 * A breadth-first search for the nearest violation, in short slices: a person watches it and can stop it. A violation counts only if fresh
 * nodes repeat it.
 */
export class ViolationSearch {
  readonly #system: NodeSystem;
  readonly #task: Task;
  readonly #breaksRule: (steps: readonly Step[]) => boolean;
  readonly #invariants: readonly Property[];
  readonly #search: Search;
  /** The steps that lead to each world, from the start of the search. */
  readonly #steps: (readonly Step[])[] = [[]];
  #found: readonly Step[] | undefined;

  /** `breaksRule` gets the steps after the start of the task. */
  constructor(task: Task, breaksRule: (steps: readonly Step[]) => boolean) {
    this.#task = task;
    this.#breaksRule = breaksRule;
    this.#system = new NodeSystem(task.nodes.model, task.bounds, task.start, {
      order: 'kept',
      reusesNodes: false,
    });
    this.#invariants = task.invariants.map(({ holds }) => new Property(holds, this.#system));
    this.#search = new Search(this.#system, { worlds: MAX_STATES });
    this.#confirm([]);
  }

  /** The choices that lead to the violation. */
  get path(): readonly Choice[] | undefined {
    return this.#found?.flatMap(choicesOfStep);
  }

  /** Throws `HandlerFailure`. */
  continue(): Pick<SearchReport, 'ended' | 'states' | 'steps'> {
    const search = this.#search;
    const { runner } = this.#system.steps;
    const maxRuns = runner.handlerRuns + SLICE.handlerRuns;
    let expanded = 0;
    try {
      search.run(() => expanded++ === SLICE.worlds || runner.handlerRuns >= maxRuns);
    } catch (error) {
      if (!(error instanceof HandlerFailure) || error.event === 'inspect') throw error;
      this.#checkNewWorlds();
      const moves = (this.#steps[search.expanding] ?? []).map(moveOf);
      if (this.#found === undefined) this.#confirm([...moves, { node: error.node, event: error.event }]);
      search.resume();
    }
    this.#checkNewWorlds();
    const states = this.#steps.length;
    if (this.#found !== undefined) return { ended: 'found', states, steps: this.#found.length };
    const isComplete = search.stop === 'exhausted';
    const isAtLimit = search.stop === 'limit' || isFull(this.#system.steps, search);
    return {
      ended: isComplete ? 'exhausted' : isAtLimit ? 'limit' : undefined,
      states,
      steps: Math.max(0, search.depth - (isComplete ? 0 : 1)),
    };
  }

  /** Checks the new worlds in the order in which the search found them, so the first violation is a nearest one. */
  #checkNewWorlds(): void {
    const search = this.#search;
    for (
      let number = this.#steps.length;
      number < search.worlds.size && this.#found === undefined;
      number++
    ) {
      const [parent = 0] = search.path(number).slice(-2);
      const world = search.world(number);
      const transition = transitionBetween(this.#system, search.world(parent), world);
      const steps = [...(this.#steps[parent] ?? []), this.#system.describe(transition)];
      this.#steps.push(steps);
      const isViolated = this.#invariants.some((one) => one.evaluate(world) !== true);
      if (isViolated || this.#breaksRule(steps)) this.#confirm(steps.map(moveOf));
    }
  }

  #confirm(moves: readonly Move[]): void {
    const { found, world } = repeat(this.#task, moves);
    if (found?.type === 'failure') throw found.error;
    const steps = world.steps.slice(this.#task.start.steps.length);
    if (found !== undefined || this.#breaksRule(steps)) this.#found = steps;
  }
}
