import { type Stream, stream } from './random.ts';

/** Random choices. If the stream has only zeros, each is the plainest one: the first option, `false`, or the same order. */
export class Dice {
  readonly #stream: Stream;

  constructor(numbers: Stream) {
    this.#stream = numbers;
  }

  /** An integer from 0 to `count - 1`. */
  below(count: number): number {
    return this.#stream.next() % count;
  }

  /** Repeat an option to make it more likely. */
  pick<const T>(...options: readonly T[]): T {
    return options[this.below(options.length)] as T;
  }

  chance(probability: number): boolean {
    return this.below(1000) >= 1000 * (1 - probability);
  }

  shuffle<T>(items: readonly T[]): readonly T[] {
    const left = [...items];
    return items.map(() => left.splice(this.below(left.length), 1)[0] as T);
  }
}

/** Dice for one purpose, so that other choices with the same seed don't change these. */
export function diceOf(seed: number, purpose: string): Dice {
  return new Dice(stream(seed, purpose));
}
