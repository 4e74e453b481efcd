import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import { FreshRun, shorten, type Task } from './fresh-run.ts';
import type { Move } from './moves.ts';
import { SeenWorlds } from './seen-worlds.ts';

export interface WalkOptions {
  /** The number of walks. */
  readonly walks: number;
  /** The maximal number of steps of each walk. */
  readonly length: number;
  readonly seed: number;
}

/** Delays range from 1 to 2 ** `MAX_EXPONENT`. */
const MAX_EXPONENT = 10;
/** Each step draws a number up to this. If its node may crash, and the handler has more effects, the crash comes after that many. */
const CRASH_POINTS = 40;
/** Walks continue toward `minWorlds` while each batch of them multiplies the worlds by more than this. */
const MIN_GROWTH = 1.1;

/**
 * Seeded random runs of fresh nodes.
 *
 * Each move gets a random delay when it becomes possible, and the earliest one is made. Delays differ by orders of magnitude, so one
 * message can be overtaken by a whole round. Faults and repetitions tend to wait longer, so that the nodes get somewhere.
 */
export class RandomWalks {
  readonly worlds = new SeenWorlds();
  /** The number of walks. */
  count = 0;
  transitions = 0;
  /** The length of the longest walk. */
  depth = 0;
  readonly #task: Task;
  readonly options: WalkOptions;
  readonly #random: ReturnType<typeof xoroshiro128plus>;

  constructor(task: Task, options: WalkOptions) {
    this.#task = task;
    this.options = options;
    this.#random = xoroshiro128plus(options.seed);
  }

  /** Returns the first walk that finds something, shortened. If there is none, returns the last walk. */
  run(minWorlds: number): FreshRun {
    const before = this.worlds.size;
    const run = this.#runBatch();
    if (run.found !== undefined) return shorten(this.#task, run);
    const { size } = this.worlds;
    return size < minWorlds && size > before * MIN_GROWTH ? this.run(minWorlds) : run;
  }

  #runBatch(): FreshRun {
    let run = new FreshRun(this.#task);
    for (let i = 0; i < this.options.walks && run.found === undefined; i++) {
      run = this.walk();
      this.count++;
      this.transitions += run.moves.length;
      this.depth = Math.max(this.depth, run.moves.length);
      this.worlds.addRun(run.world.steps.slice(this.#task.start.steps.length));
    }
    return run;
  }

  /** Makes one more walk. */
  walk(): FreshRun {
    const run = new FreshRun(this.#task);
    /** By key of a possible move: when it is due. */
    const times = new Map<string, number>();
    let now = 0;
    while (run.found === undefined && run.moves.length < this.options.length) {
      const moves = run.possibleMoves();
      for (const key of times.keys()) if (!moves.has(key)) times.delete(key);
      moves.forEach(({ event: { type } }, key) => {
        if (times.has(key)) return;
        times.set(key, now + (type === 'crash' || type === 'drop' ? this.#longDelay() : this.#delay()));
      });
      const key = earliest(times);
      if (key === undefined) break;
      now = times.get(key) as number;
      const isMade = run.make(moves.get(key) as Move, this.#draw(CRASH_POINTS));
      times.set(key, isMade ? now + this.#longDelay() : Number.POSITIVE_INFINITY);
    }
    return run;
  }

  #delay(): number {
    return this.#draw(2 ** this.#draw(MAX_EXPONENT));
  }

  #longDelay(): number {
    return this.#draw(2 ** MAX_EXPONENT);
  }

  /** Returns an integer from 1 to `max`. */
  #draw(max: number): number {
    return uniformInt(this.#random, 1, max);
  }
}

function earliest(times: ReadonlyMap<string, number>): string | undefined {
  let first: string | undefined;
  let min = Number.POSITIVE_INFINITY;
  times.forEach((time, key) => {
    if (time >= min) return;
    first = key;
    min = time;
  });
  return first;
}
