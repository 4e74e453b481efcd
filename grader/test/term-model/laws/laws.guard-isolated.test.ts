/** `TERM_COUNT` terms are shared among the properties, and `TERM_SEED` chooses others. */
import '../mocks.ts';
import fc from 'fast-check';
import { afterAll, expect, test, vi } from 'vitest';
import {
  favorNeverHurts,
  favors,
  intrusions,
  noOrderDecides,
  repeatingChangesNothing,
  studentsAreIsolated,
} from './comparisons.ts';
import { nothingVanishes } from './nothing-vanishes.ts';
import { decidedStaysSo, OPEN_KINDS, openItems } from './open-items.ts';
import { type Reach, situationsOf } from './reach.ts';
import { saysWhatItDid } from './says-what-it-did.ts';
import { arrangements, type Term, terms } from './terms.ts';

afterAll(() => {
  vi.useRealTimers();
});

const { TERM_COUNT, TERM_SEED } = process.env;
const PROPERTY_COUNT = 7;
const SAMPLE_SIZE = 16;
const numRuns = TERM_COUNT === undefined ? SAMPLE_SIZE : Math.ceil(Number(TERM_COUNT) / PROPERTY_COUNT);
/** A small sample with another seed may miss a situation. */
const mustReachAll = numRuns >= (TERM_SEED === undefined ? SAMPLE_SIZE : 100);
let declaredCount = 0;

function law<T>(
  name: string,
  variations: fc.Arbitrary<T>,
  check: (term: Term, variation: T, reach: Reach) => Promise<unknown>,
  situations: readonly string[],
) {
  const seed = Number(TERM_SEED ?? 1) * PROPERTY_COUNT + declaredCount++;
  test(name, { timeout: 600_000 + numRuns * 30_000 }, async () => {
    const reached = new Set<string>();
    const property = fc.asyncProperty(terms, fc.noBias(variations), async (term, variation) => {
      for (const one of situationsOf(term)) reached.add(one);
      await check(term, variation, (one) => reached.add(one));
    });
    const wanted = ['github', 'canvas', 'moodle', 'extension', 'resit', 'merge', ...situations];
    // Terms are cheap to generate, so the sample begins with one for each situation that shows without playing.
    const pool = fc.sample(fc.tuple(terms, fc.noBias(variations)), { numRuns: 200, seed: -seed });
    const examples = new Set(wanted.map((one) => pool.find(([term]) => situationsOf(term).includes(one))));
    await fc.assert(property, { numRuns, seed, examples: [...examples].filter((one) => one !== undefined) });
    if (mustReachAll) expect(wanted.filter((one) => !reached.has(one))).toEqual([]);
  });
}

const none = fc.constant(undefined);
const GROUP_UPLOADS = ['canvas', 'moodle'].flatMap((platform) => [
  `${platform} with group uploads`,
  `${platform} with partners' uploads`,
]);

law('nothing vanishes', none, (term, _, reach) => nothingVanishes(term, reach), [
  ...['counts', 'counts in a resit', 'replaced by later work', 'replaced by better work', 'held back'],
  ...['mark', 'points', 'failed oral exam', 'resit entered late', 'two times for a student'],
]);

law('repeating a command changes nothing', none, (term, _, reach) => repeatingChangesNothing(term, reach), [
  ...['repeated deadline', 'repeated oral', 'two labs'],
  ...GROUP_UPLOADS,
]);

law('no order and no id decides', arrangements, noOrderDecides, [
  'two times for a student',
  ...GROUP_UPLOADS,
]);

law('students are isolated', intrusions, studentsAreIsolated, ['sent by cyd', 'sent by dee', 'sent by eve']);

law('a favor never hurts', favors, favorNeverHurts, ['helpful extension', 'helpful resit', 'helpful points']);

law('a command says what it did', none, (term, _, reach) => saysWhatItDid(term, reach), [
  ...['full release', 'partial release', 'recorded row'],
  ...['confirm', 'enter choice', 'enter time', 'adjust'].map((one) => `settled by ${one}`),
]);

law(
  'what is passed, failed or ready for release stays so, however the open items end',
  openItems,
  decidedStaysSo,
  OPEN_KINDS.map((kind) => `open: ${kind}`),
);
