import { type Stream, stream } from '../random/random.ts';

/** Message delays in ms: from `min` to `max`, evenly, or mostly near `min` with a `tail`. */
export interface Delay {
  readonly min: number;
  readonly max: number;
  readonly shape: 'even' | 'tail';
}

/** How links behave: fair-loss links, unless a link is cut. */
export interface Conditions {
  readonly delay: Delay;
  /** Messages lost, of 1000. */
  readonly loss: number;
  /** Messages delivered twice, of 1000. */
  readonly duplication: number;
}

/** Message number `count` (from 0) of the link between two nodes, by index. */
export interface Loss {
  readonly from: number;
  readonly to: number;
  readonly count: number;
}

/**
 * The fate of a message when it is sent: in flight (`sent`, `duplicated`), lost at random, sent on a link that is `cut`, or
 * `withheld` because this run is a shorter version of another one.
 */
export type Fate = 'sent' | 'duplicated' | 'lost' | 'cut' | 'withheld';

const DELAYS = 64;

/** Number `i` of the `DELAYS` possible delays. They are integers, because floating-point distributions differ between engines. */
function delayAt({ min, max, shape }: Delay, i: number): number {
  if (shape === 'even') return Math.trunc(min + Math.trunc(((max - min + 1) * i) / DELAYS));
  return Math.trunc(min + Math.trunc(((max - min) * i * i * i) / (DELAYS - 1) ** 3));
}

/**
 * The links between `count` nodes, by index. Each message takes one random number of its link's own stream, whatever the
 * conditions are, so a run keeps its delays when fewer messages are lost. Conditions and cuts spare the messages of a node to
 * itself, which take the shortest delay, but an adversary or a check can lose, delay and duplicate them like any other.
 * A cut link loses all messages that are sent while it is cut; those in flight arrive.
 */
export class Network {
  readonly #count: number;
  readonly #seed: number;
  readonly #streams: (Stream | undefined)[];
  readonly #cuts: Uint8Array;
  readonly #extraDelays: Int32Array;
  readonly #sent: Uint32Array;
  /** `link * 2^20 + count` of each withheld message. */
  readonly #withheld = new Set<number>();

  conditions: Conditions;
  /** The delay in ms of the last routed message, and of its duplicate. */
  delay = 0;
  secondDelay = 0;

  constructor(count: number, seed: number, conditions: Conditions) {
    this.#count = count;
    this.#seed = seed;
    this.#cuts = new Uint8Array(count * count);
    this.#extraDelays = new Int32Array(count * count);
    this.#sent = new Uint32Array(count * count);
    this.#streams = new Array(count * count).fill(undefined);
    this.conditions = conditions;
  }

  /** Does not deliver a message, to make a run shorter. */
  withhold({ from, to, count }: Loss): void {
    this.#withheld.add((from * this.#count + to) * 2 ** 20 + count);
  }

  withholdNothing(): void {
    this.#withheld.clear();
  }

  /** Cuts a link, one way. Cuts by several faults add up: the link works again after as many calls of `restore`. */
  cut(from: number, to: number): void {
    const link = from * this.#count + to;
    this.#cuts[link] = Math.min(255, (this.#cuts[link] ?? 0) + 1);
  }

  restore(from: number, to: number): void {
    const link = from * this.#count + to;
    this.#cuts[link] = Math.max(0, (this.#cuts[link] ?? 0) - 1);
  }

  /** Adds `ms` to the delays of a link; a negative number undoes it. */
  slow(from: number, to: number, ms: number): void {
    const link = from * this.#count + to;
    this.#extraDelays[link] = Math.max(0, (this.#extraDelays[link] ?? 0) + ms);
  }

  /** Ends all cuts and extra delays. */
  heal(): void {
    this.#cuts.fill(0);
    this.#extraDelays.fill(0);
  }

  /** Decides the fate of the next message on a link and sets `delay` and `secondDelay`. */
  route(from: number, to: number): Fate {
    const link = from * this.#count + to;
    const number = this.#sent[link] ?? 0;
    this.#sent[link] = number + 1;
    if (from === to) {
      this.delay = delayAt(this.conditions.delay, 0);
      return this.#isWithheld(link, number) ? 'withheld' : 'sent';
    }
    this.#streams[link] ??= stream(this.#seed, 'link', from, to);
    // 10 bits for loss, 10 for duplication, 6 for each delay.
    const bits = this.#streams[link].next();
    if ((this.#cuts[link] ?? 0) > 0) return 'cut';
    const { delay, loss, duplication } = this.conditions;
    if ((bits & 1023) * 1000 < loss * 1024) return 'lost';
    if (this.#isWithheld(link, number)) return 'withheld';
    const extraDelay = this.#extraDelays[link] ?? 0;
    this.delay = delayAt(delay, (bits >>> 20) & 63) + extraDelay;
    if (((bits >>> 10) & 1023) * 1000 >= duplication * 1024) return 'sent';
    this.secondDelay = delayAt(delay, bits >>> 26) + extraDelay;
    return 'duplicated';
  }

  #isWithheld(link: number, number: number): boolean {
    return this.#withheld.size > 0 && this.#withheld.has(link * 2 ** 20 + number);
  }
}
