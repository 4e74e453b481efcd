import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import type { WorldFilter } from './search.ts';
import type { TransitionSystem } from './transition-system.ts';
import { WorldSet } from './world-set.ts';

export interface WalkOptions extends WorldFilter {
  /** The number of walks. */
  readonly walks: number;
  /** The maximal number of steps of each walk. */
  readonly length: number;
  readonly seed: number;
}

/** Random walks from the starts, for worlds that are too deep for an exhaustive search. */
export class RandomWalks {
  readonly worlds: WorldSet;
  transitions = 0;
  /** The length of the longest walk. */
  depth = 0;
  /** The worlds of the current walk. */
  readonly path: Int32Array[] = [];
  readonly #system: TransitionSystem;
  readonly #options: WalkOptions;
  readonly #random;
  #finishedWalks = 0;
  #isFound = false;

  constructor(system: TransitionSystem, options: WalkOptions) {
    this.#system = system;
    this.#options = options;
    this.#random = xoroshiro128plus(options.seed);
    this.worlds = new WorldSet(Math.max(1, ...system.starts.map((start) => start.length)));
  }

  /** Why the walks ended, or `undefined` while they can continue. */
  get stop(): 'walked' | 'found' | undefined {
    if (this.#isFound) return 'found';
    return this.#finishedWalks === this.#options.walks ? 'walked' : undefined;
  }

  /** Makes steps until the walks end or `shouldPause` returns true. */
  run(shouldPause: () => boolean = () => false): void {
    while (this.stop === undefined && !shouldPause()) {
      const world = this.path.at(-1);
      if (world === undefined) this.#startWalk();
      else if (this.path.length > this.#options.length || !this.#stepFrom(world)) this.#finishWalk();
    }
  }

  #startWalk(): void {
    const start = this.#system.starts[this.#draw(this.#system.starts.length)];
    if (start !== undefined && this.#options.within?.(start) !== false) this.#visit(start);
    else this.#finishWalk();
  }

  /** Makes a random step. Returns false if there is none. */
  #stepFrom(world: Int32Array): boolean {
    const untried = Array.from({ length: this.#system.enabled(world) }, (_, k) => k);
    while (untried.length > 0) {
      const drawn = this.#draw(untried.length);
      const next = this.#system.next(untried[drawn] as number);
      if (this.#options.within?.(next) !== false) {
        this.transitions++;
        this.#visit(next.slice());
        return true;
      }
      untried.splice(drawn, 1);
    }
    return false;
  }

  #visit(world: Int32Array): void {
    this.path.push(world);
    this.depth = Math.max(this.depth, this.path.length - 1);
    if (this.worlds.add(world) && this.#options.isFound?.(world)) this.#isFound = true;
  }

  #finishWalk(): void {
    this.path.length = 0;
    this.#finishedWalks++;
  }

  #draw(count: number): number {
    return count <= 1 ? 0 : uniformInt(this.#random, 0, count - 1);
  }
}
