import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { nodeCountOf, Reigns } from '../../../src/sim/faults/reigns.ts';

const arbitrary = new Reigns({
  maxLength: 6,
  draw: (dice) => ({ isLossy: dice.fault('loss', 1), size: dice.chance(0.5) ? dice.size() : 0 }),
});
const sample = (one = arbitrary) => fc.sample(one, { seed: 1, numRuns: 200 });

describe('reigns', () => {
  it('have 3, 4 or 5 nodes, the same in a whole run', () => {
    expect(new Set(sample().map(nodeCountOf))).toEqual(new Set([3, 4, 5]));
    for (const all of sample())
      for (const { order } of all) expect(order.toSorted()).toEqual([...Array(nodeCountOf(all)).keys()]);
  });

  it('have a kind of fault in all reigns of a run or in none, if its chance is 1', () => {
    const kinds = sample().map((all) => [...new Set(all.map(({ isLossy }) => isLossy))].join());
    expect(new Set(kinds)).toEqual(new Set(['true', 'false']));
  });

  it('go just beyond the numbers in the code, unless these are too large', () => {
    const sizes = sample(arbitrary.forCode([256, 5000])).flatMap((all) => all.map(({ size }) => size));
    expect(new Set(sizes.filter((size) => size > 150))).toEqual(new Set([257, 258, 259]));
  });

  it('branch with the same reigns before the wrong step', () => {
    fc.assert(
      fc.property(arbitrary, fc.nat(), fc.nat(), (all, at, seed) => {
        const index = at % all.length;
        const branch = arbitrary.branchAt(all, index, seed);
        expect(branch.slice(0, index)).toEqual(all.slice(0, index));
        expect(branch[index]).toMatchObject({ order: all[index]?.order });
      }),
      { seed: 1 },
    );
  });

  it('leave out an optional field, also when they shrink', () => {
    const wider = new Reigns({ maxLength: 6, draw: (dice) => ({ extra: dice.pick(undefined, 1, 2, 3) }) });
    expect(wider.fits(sample()[0])).toBe(true);
    const isShort = fc.property(wider, (all) => all.length < 4);
    const [all = []] = fc.check(isShort, { seed: 1 }).counterexample ?? [];
    expect(all.map(Object.keys)).toEqual(Array(4).fill(['order', 'seed']));
  });

  it('shrink to the reigns, nodes and faults that matter', () => {
    const hasOneLoss = fc.property(arbitrary, (all) => all.filter(({ isLossy }) => isLossy).length < 2);
    for (const seed of [1, 2, 3]) {
      const [all = []] = fc.check(hasOneLoss, { seed }).counterexample ?? [];
      expect(all).toMatchObject(Array(2).fill({ isLossy: true, size: 0 }));
      expect(nodeCountOf(all)).toBe(3);
    }
  });
});
