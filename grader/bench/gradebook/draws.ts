import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import { sha256 } from '../../src/files/hash.ts';

/** Returns a number from 0 to `count - 1`. */
export type Draw = (count: number) => number;

/** The same text gives the same numbers. */
export function drawsFrom(text: string): Draw {
  const generator = xoroshiro128plus(Number.parseInt(sha256(text).slice(0, 7), 16));
  generator.jump();
  return (count) => uniformInt(generator, 0, count - 1);
}
