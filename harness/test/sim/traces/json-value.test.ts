import fc from 'fast-check';
import { expect, it } from 'vitest';
import { JsonValue } from '../../../src/sim/traces/trace.ts';

it('accepts all JSON, and nothing that contains another value', () => {
  const other = fc.constantFrom(undefined, Number.NaN, Number.POSITIVE_INFINITY, 1n, new Map(), () => 0);
  fc.assert(
    fc.property(fc.jsonValue(), other, (json, wrong) => {
      expect(JsonValue.parse(json)).toEqual(json);
      for (const value of [wrong, [json, wrong], { json, inner: [{ wrong }] }])
        expect(JsonValue.safeParse(value).success).toBe(false);
    }),
    { seed: 1, numRuns: 50 },
  );
});
