import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { encodeState } from '../../src/node/state/encode.ts';
import { anyEdge, anyRecipe, areEqual, build, CONSTANTS, type Edge, type Recipe } from './graph.ts';

const encode = (state: unknown, order: 'kept' | 'sorted' = 'kept') =>
  encodeState(state, CONSTANTS, { order });

/** Two recipes that differ in one edge, or in the order of the edges of one object. */
const anySimilarPair: fc.Arbitrary<[Recipe, Recipe]> = fc
  .tuple(anyRecipe, fc.nat(), fc.nat(), fc.option(anyEdge, { freq: 1 }), fc.boolean())
  .map(([original, objectIndex, edgeIndex, replacement, isReversed]) => {
    const at = objectIndex % original.objects.length;
    const change = (edges: readonly Edge[]): Edge[] => {
      const changed = isReversed ? edges.toReversed() : [...edges];
      if (replacement !== null && edges.length > 0) changed[edgeIndex % edges.length] = replacement;
      return changed;
    };
    const objects = original.objects.map((o, i) => (i === at ? { ...o, edges: change(o.edges) } : o));
    return [original, { objects }];
  });
const anyPair = fc.oneof(anySimilarPair, fc.tuple(anyRecipe, anyRecipe));

describe('a random graph of objects', () => {
  it('is not changed by encoding', () => {
    fc.assert(
      fc.property(anyRecipe, (recipe) => {
        const original = build(recipe);
        encode(original, 'sorted');
        expect(areEqual(original, build(recipe), false)).toBe(true);
      }),
    );
  });

  it('has the same encoding as another graph only if they are equal', () => {
    let equal = 0;
    fc.assert(
      fc.property(anyPair, ([one, other]) => {
        const [a, b] = [build(one), build(other)];
        const expected = areEqual(a, b, false);
        if (expected) equal++;
        expect(encode(a) === encode(b)).toBe(expected);
      }),
      { numRuns: 3_000, seed: 1 },
    );
    expect(equal).toBeGreaterThan(300);
    expect(equal).toBeLessThan(2_700);
  });

  it('has the same sorted encoding as another graph only if they differ at most in the order of primitive keys', () => {
    let onlySorted = 0;
    fc.assert(
      fc.property(anyPair, ([one, other]) => {
        const [a, b] = [build(one), build(other)];
        const expected = areEqual(a, b, true);
        if (expected && !areEqual(a, b, false)) onlySorted++;
        expect(encode(a, 'sorted') === encode(b, 'sorted')).toBe(expected);
      }),
      { numRuns: 3_000, seed: 2 },
    );
    expect(onlySorted).toBeGreaterThan(50);
  });
});
