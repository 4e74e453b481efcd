import { runInNewContext } from 'node:vm';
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

it.each([
  ['a list with a hole', new Array(1), false],
  ['an instance of a class', new (class Point {})(), false],
  ['an object without a prototype', Object.create(null), true],
  ['an object of another realm', runInNewContext('({ list: [1] })'), true],
])('tells whether %s is JSON', (_, value, isJson) => {
  expect(JsonValue.safeParse({ value }).success).toBe(isJson);
});
