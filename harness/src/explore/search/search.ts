import { doubled } from '../tables/doubled.ts';
import type { TransitionSystem } from './transition-system.ts';
import { WorldSet } from './world-set.ts';

/** Breadth-first finds the shortest paths, depth-first reaches deep worlds early. */
export type SearchOrder = 'breadth-first' | 'depth-first';

/** Why a search ended. With `bound`, all worlds within the depth bound were visited, but there can be more beyond it. */
export type Stop = 'exhausted' | 'bound' | 'limit' | 'found';

/** Decides about the worlds that a search meets. */
export interface WorldFilter {
  /** Whether a world belongs to the search. Other worlds are neither counted nor expanded. */
  within?(world: Int32Array): boolean;
  /** Whether the search can end with this new world. */
  isFound?(world: Int32Array): boolean;
}

export interface SearchOptions extends WorldFilter {
  readonly order?: SearchOrder;
  /** Worlds that are this many steps from a start are not expanded. */
  readonly depth?: number;
  /** The search stops with `limit` if there are more worlds than this. */
  readonly worlds?: number;
}

/** Visits each reachable world of a transition system once. */
export class Search {
  readonly worlds: WorldSet;
  /** The transitions tried, including those to known worlds. */
  transitions = 0;
  /** The length of the longest path from a start. Breadth-first, these are shortest paths. */
  depth = 0;
  /** The world that is being expanded, also after the system threw an error. */
  expanding = -1;
  readonly #system: TransitionSystem;
  readonly #options: SearchOptions;
  readonly #maxDepth: number;
  readonly #maxWorlds: number;
  #world: Int32Array;
  /** The predecessor of each world, -1 for a start. */
  #parents: Int32Array = new Int32Array(1024);
  readonly #dismissed = new Set<number>();
  /** The world whose expansion was interrupted, or -1. */
  #unfinished = -1;
  #hasStarted = false;
  #reachedBound = false;
  #stop: Stop | undefined;
  /** The depth of the world that is being expanded. */
  #layer = 0;
  /** Breadth-first: the next world to expand, and the first one of the next layer. */
  #position = 0;
  #layerEnd = 0;
  /** Depth-first: the worlds to expand, and the depth of each world. */
  readonly #stack: number[] = [];
  #depths: Int32Array = new Int32Array(0);

  constructor(system: TransitionSystem, options: SearchOptions = {}) {
    this.#system = system;
    this.#options = options;
    this.#maxDepth = options.depth ?? Number.POSITIVE_INFINITY;
    this.#maxWorlds = options.worlds ?? Number.POSITIVE_INFINITY;
    const width = Math.max(1, ...system.starts.map((start) => start.length));
    this.worlds = new WorldSet(width);
    this.#world = new Int32Array(width);
    if (options.order === 'depth-first') this.#depths = new Int32Array(1024);
  }

  /** Why the search ended, or `undefined` while it can continue. */
  get stop(): Stop | undefined {
    return this.#stop;
  }

  /** Allocated memory. */
  get bytes(): number {
    return this.worlds.bytes + this.#parents.byteLength + this.#depths.byteLength + this.#stack.length * 8;
  }

  /** Expands worlds until the search ends or `shouldPause` returns true. */
  run(shouldPause: () => boolean = () => false): void {
    if (!this.#hasStarted) this.#start();
    while (this.#stop === undefined && !shouldPause()) {
      const number = this.#unfinished >= 0 ? this.#unfinished : this.#nextToExpand();
      this.#unfinished = -1;
      if (number >= 0 && !this.#dismissed.has(number)) this.#expand(number);
    }
  }

  /** Lets `run` continue after a world was found, or after the system threw an error. A world that was found is not expanded. */
  resume(): void {
    if (this.#stop === 'found') this.#dismissed.add(this.worlds.size - 1);
    this.#stop = undefined;
    this.#unfinished = this.expanding;
  }

  /** Returns the numbers of the worlds on the path from a start to world `number`. */
  path(number: number): readonly number[] {
    const path: number[] = [];
    for (let at = number; at >= 0; at = this.#parents[at] as number) path.push(at);
    return path.reverse();
  }

  /** Returns a copy of world `number`. */
  world(number: number): Int32Array {
    const world = new Int32Array(this.worlds.width);
    this.worlds.read(number, world);
    return world;
  }

  #start(): void {
    this.#hasStarted = true;
    for (const start of this.#system.starts) {
      if (this.#options.within?.(start) !== false) this.#visit(start, -1, 0);
    }
    this.#layerEnd = this.worlds.size;
  }

  /** Returns the next world to expand, or -1 if it lies at the depth bound or there is none. */
  #nextToExpand(): number {
    if (this.#options.order === 'depth-first') {
      const number = this.#stack.pop();
      if (number === undefined) return this.#end();
      this.#layer = this.#depths[number] as number;
      if (this.#layer < this.#maxDepth) return number;
      this.#reachedBound = true;
      return -1;
    }
    if (this.#position === this.#layerEnd) {
      if (this.#layerEnd === this.worlds.size) return this.#end();
      this.#layerEnd = this.worlds.size;
      this.#layer++;
    }
    if (this.#layer < this.#maxDepth) return this.#position++;
    this.#reachedBound = true;
    return this.#end();
  }

  #end(): -1 {
    this.#stop = this.#reachedBound ? 'bound' : 'exhausted';
    return -1;
  }

  #expand(number: number): void {
    if (this.#world.length !== this.worlds.width) this.#world = new Int32Array(this.worlds.width);
    this.worlds.read(number, this.#world);
    this.expanding = number;
    const system = this.#system;
    const options = this.#options;
    const count = system.enabled(this.#world);
    const depth = this.#layer + 1;
    for (let k = 0; k < count && this.#stop === undefined; k++) {
      const next = system.next(k);
      if (options.within !== undefined && !options.within(next)) continue;
      this.transitions++;
      this.#visit(next, number, depth);
    }
  }

  #visit(world: Int32Array, parent: number, depth: number): void {
    if (this.worlds.size >= this.#maxWorlds) {
      if (!this.worlds.has(world)) this.#stop = 'limit';
      return;
    }
    if (!this.worlds.add(world)) return;
    const number = this.worlds.size - 1;
    if (number >= this.#parents.length) this.#parents = doubled(this.#parents);
    this.#parents[number] = parent;
    if (depth > this.depth) this.depth = depth;
    if (this.#options.order === 'depth-first') {
      if (number >= this.#depths.length) this.#depths = doubled(this.#depths);
      this.#depths[number] = depth;
      this.#stack.push(number);
    }
    if (this.#options.isFound?.(world)) this.#stop = 'found';
  }
}
