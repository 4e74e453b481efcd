import type { NodeId } from '../../node/node.ts';
import type { Links } from '../networks/network.ts';
import { Interner } from '../tables/interner.ts';

/** Kinds of events with a limit. The scenario's events follow from `FIRST_EVENT` on. */
export const TIMER = 0;
export const CRASH = 1;
export const DROP = 2;
export const FIRST_EVENT = 3;

/** What can happen in one stage of a search. */
export interface Bounds {
  readonly links: Links;
  readonly maxTimers: number;
  readonly maxCrashes: number;
  /** The nodes that can crash. */
  readonly crashing: readonly NodeId[];
  readonly restarts: boolean;
  readonly maxDrops: number;
  /** For each event of the scenario, how often it can happen. */
  readonly maxEvents: readonly number[];
}

const NOT_COMPUTED = -2;

/** Limits how often events happen in a run. The counts so far have an id, which is part of a world. */
export class EventBudget {
  readonly #limits: readonly number[];
  readonly #counts = new Interner<readonly number[]>();
  /** By id and kind: the id after one more event, or -1 at the limit. */
  readonly #next: number[] = [];

  constructor({ maxTimers, maxCrashes, maxDrops, maxEvents }: Bounds) {
    this.#limits = [maxTimers, maxCrashes, maxDrops, ...maxEvents];
  }

  id(counts: readonly number[]): number {
    // Counting events without a limit would split worlds that are otherwise equal.
    const limited = this.#limits.map((limit, kind) =>
      limit === Number.POSITIVE_INFINITY ? 0 : (counts[kind] ?? 0),
    );
    const id = this.#counts.id(limited.join(), limited);
    while (this.#next.length < this.#counts.size * this.#limits.length) this.#next.push(NOT_COMPUTED);
    return id;
  }

  /** Returns the id after one more event of this kind, or -1 at its limit. */
  next(id: number, kind: number): number {
    const index = id * this.#limits.length + kind;
    const known = this.#next[index] as number;
    if (known !== NOT_COMPUTED) return known;
    const counts = this.#counts.get(id);
    const count = counts[kind] as number;
    const next = count < (this.#limits[kind] as number) ? this.id(counts.with(kind, count + 1)) : -1;
    this.#next[index] = next;
    return next;
  }
}
