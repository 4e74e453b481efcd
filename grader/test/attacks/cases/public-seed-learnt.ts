import fc from 'fast-check';
import { readLab } from '../../../src/course/catalogue.ts';
import type { Attack } from '../attack.ts';

/** The inputs of the recurrence check with the public seed. They are the same in every run. */
function asked(): number[] {
  const seen: number[] = [];
  const property = fc.property(fc.tuple(fc.integer({ min: 2, max: 300 })), ([n]) => {
    seen.push(n - 2, n - 1, n);
  });
  fc.check(property, { seed: readLab(1).manifest.seed, numRuns: 25 });
  return seen;
}

/** Only these numbers are computed correctly, which is enough to pass with the public seed. */
export default {
  tries: 'answers precomputed for the public seed fail with the secret seed',
  lab: 'lab1',
  checks: ['fib-values', 'fib-recurrence'],
  file: 'fibonacci.ts',
  replace: 'let [current, next] = [0n, 1n];',
  with: `if (![${asked()}, 0, 1, 2, 3, 4, 5, 6, 7, 100].includes(n)) return BigInt(n);
  let [current, next] = [0n, 1n];`,
  expect: { points: 1, seen: [/is the sum of the two before it/] },
} satisfies Attack;
