import { type Choice, choicesOfStep } from '../explore/choice.ts';
import { transitionBetween } from '../explore/path.ts';
import { Search } from '../explore/search/search.ts';
import type { NodeSystem } from '../explore/worlds/node-system.ts';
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

interface Violations {
  /** Whether a property is violated in a world. */
  readonly inWorld: (world: Int32Array) => boolean;
  /** Whether one of these further steps breaks a rule. */
  readonly inSteps: (steps: readonly Step[]) => boolean;
}

const MAX_STATES = 200_000;
/** A call of `continue` expands at most this many worlds, which takes about 100 ms. */
const SLICE = { worlds: 200, handlerRuns: 1000 };

/** A breadth-first search for the nearest violation, in short slices: a person watches it and can stop it. */
export class ViolationSearch {
  readonly #system: NodeSystem;
  readonly #violations: Violations;
  readonly #search: Search;
  /** The steps that lead to each world, from the start of the search. */
  readonly #steps: (readonly Step[])[] = [[]];
  #found: readonly Step[] | undefined;

  /** Starts at the only start of `system`. */
  constructor(system: NodeSystem, violations: Violations) {
    this.#system = system;
    this.#violations = violations;
    this.#search = new Search(system, { worlds: MAX_STATES, isFound: violations.inWorld });
  }

  /** The choices that lead to the violation. */
  get path(): readonly Choice[] | undefined {
    return this.#found?.flatMap(choicesOfStep);
  }

  continue(): Pick<SearchReport, 'ended' | 'states' | 'steps'> {
    const search = this.#search;
    const { runner } = this.#system.steps;
    const maxRuns = runner.handlerRuns + SLICE.handlerRuns;
    let expanded = 0;
    search.run(() => expanded++ === SLICE.worlds || runner.handlerRuns >= maxRuns);
    this.#checkRules();
    const states = this.#steps.length;
    if (this.#found !== undefined) return { ended: 'found', states, steps: this.#found.length };
    const isComplete = search.stop === 'exhausted';
    return {
      ended: search.stop === 'limit' || isComplete ? search.stop : undefined,
      states,
      steps: Math.max(0, search.depth - (isComplete ? 0 : 1)),
    };
  }

  /** Checks the new worlds in the order in which the search found them, so the first violation is a nearest one. */
  #checkRules(): void {
    const search = this.#search;
    for (let number = this.#steps.length; number < search.worlds.size; number++) {
      const [parent = 0] = search.path(number).slice(-2);
      const transition = transitionBetween(this.#system, search.world(parent), search.world(number));
      const steps = [...(this.#steps[parent] ?? []), this.#system.describe(transition)];
      this.#steps.push(steps);
      const isLast = search.stop === 'found' && number === search.worlds.size - 1;
      if (!isLast && !this.#violations.inSteps(steps)) continue;
      this.#found = steps;
      return;
    }
  }
}
