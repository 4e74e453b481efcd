/** `TERM_COUNT` terms are shared among the properties, and `TERM_SEED` chooses others. Shrinking takes minutes, so it needs `TERM_SHRINK`. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Reach, situationsOf } from './reach.ts';
import type { Term } from './terms.ts';

const { TERM_COUNT, TERM_SEED, TERM_SHRINK } = process.env;
const PROPERTY_COUNT = 14;

/** Returns a function that declares a law. Each must meet the `common` situations and its own. */
export function lawsAbout<T extends Term>(
  terms: fc.Arbitrary<T>,
  sampleSize: number,
  common: readonly string[],
) {
  const numRuns = TERM_COUNT === undefined ? sampleSize : Math.ceil(Number(TERM_COUNT) / PROPERTY_COUNT);
  /** A small sample with another seed may miss a situation. */
  const mustReachAll = numRuns >= (TERM_SEED === undefined ? sampleSize : 100);
  let declaredCount = 0;
  return function law<V>(
    name: string,
    variations: fc.Arbitrary<V>,
    check: (term: T, variation: V, reach: Reach) => Promise<unknown>,
    situations: readonly string[],
    rare: readonly [T, V][] = [],
  ) {
    const seed = Number(TERM_SEED ?? 1) * 7 + declaredCount++;
    test(name, { timeout: 600_000 + numRuns * 30_000 }, async () => {
      const reached = new Set<string>();
      const property = fc.asyncProperty(terms, fc.noBias(variations), async (term, variation) => {
        for (const one of situationsOf(term)) reached.add(one);
        await check(term, variation, (one) => reached.add(one));
      });
      const wanted = [...common, ...situations];
      // Terms are cheap to generate, so the sample begins with one for each situation that shows without playing.
      const pool = fc.sample(fc.tuple(terms, fc.noBias(variations)), { numRuns: 200, seed: -seed });
      const examples = new Set(wanted.map((one) => pool.find(([term]) => situationsOf(term).includes(one))));
      await fc.assert(property, {
        numRuns: numRuns + rare.length,
        seed,
        endOnFailure: TERM_SHRINK === undefined,
        examples: [...rare, ...examples].filter((one) => one !== undefined),
      });
      if (mustReachAll) expect(wanted.filter((one) => !reached.has(one))).toEqual([]);
    });
  };
}
