import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Stream, stream } from '../../src/sim/random/random.ts';

const draw = (count: number, source: Stream) => Array.from({ length: count }, () => source.next());
const anyIds = fc.array(fc.nat(20), { maxLength: 3 });

describe('stream()', () => {
  it('returns the same numbers on every machine', () => {
    expect(draw(3, stream(1, 'node', 0, 1))).toEqual([3_087_948_387, 570_195_606, 2_089_462_708]);
    expect(draw(3, stream(2 ** 53 - 1, 'link', 1, 0))).toEqual([3_102_906_012, 2_434_014_590, 1_745_909_583]);
  });

  it('returns integers from 0 to 2^32 - 1', () => {
    fc.assert(
      fc.property(fc.maxSafeNat(), anyIds, (seed, ids) => {
        for (const number of draw(50, stream(seed, 'node', ...ids))) {
          expect(Number.isInteger(number) && number >= 0 && number < 2 ** 32).toBe(true);
        }
      }),
    );
  });

  it('depends on the seed, the purpose and each id', () => {
    const starts = new Set<string>();
    for (const seed of [0, 1, 2 ** 31, 2 ** 32, 2 ** 53 - 1]) {
      for (let a = 0; a <= 11; a++) {
        starts.add(draw(2, stream(seed, 'node', a)).join());
        for (let b = 0; b <= 11; b++) {
          starts.add(draw(2, stream(seed, 'node', a, b)).join());
          starts.add(draw(2, stream(seed, 'link', a, b)).join());
        }
      }
    }
    expect(starts.size).toBe(5 * (12 + 2 * 144));
  });

  it('is independent of other streams', () => {
    const alone = draw(5, stream(7, 'node', 0));
    const other = stream(7, 'node', 1);
    const mixed = stream(7, 'node', 0);
    const interleaved = alone.map(() => {
      draw(3, other);
      return mixed.next();
    });
    expect(interleaved).toEqual(alone);
  });

  it('is uniform', () => {
    const counts = new Array<number>(16).fill(0);
    for (const number of draw(16_000, stream(3, 'link', 0, 1))) {
      const range = number >>> 28;
      counts[range] = (counts[range] ?? 0) + 1;
    }
    expect(Math.min(...counts)).toBeGreaterThan(850);
    expect(Math.max(...counts)).toBeLessThan(1150);
  });
});
