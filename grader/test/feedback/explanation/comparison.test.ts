import fc from 'fast-check';
import { differenceOf, formatBoth } from 'harness/runtime';
import { expect, it } from 'vitest';
import { describeComparison, withBareKeys } from '../../../src/feedback/explanation/comparison.ts';

function describe(expected: unknown, received: unknown, labeler?: (text: string) => string) {
  const difference = differenceOf(expected, received);
  return describeComparison('it', formatBoth(expected, received, difference), difference, labeler);
}

const votes = (...slots: number[]) => slots.map((slot) => ({ slot }));
const many = Array.from({ length: 300 }, (_, i) => i);

it.each([
  [{ rnd: 8, vrnd: 4 }, { rnd: 8, vrnd: 5 }, 'vrnd is 5; expected 4'],
  [{ votes: votes(1) }, { votes: votes(2) }, 'votes[0].slot is 2; expected 1'],
  [{ a: 1, b: 1 }, { a: 2, b: 2 }, 'expected {a: 1, b: 1}, was {a: 2, b: 2}'],
  [undefined, { a: 1 }, 'expected undefined, was {a: 1}'],
  [[1], [], 'expected [1], was []'],
  [votes(1, 2, 3), votes(1, 3), '{slot: 2} is missing'],
  [votes(1, 2, 3), votes(2), '{slot: 1} and 1 more are missing'],
  [{ votes: votes(1) }, { votes: votes(1, 1) }, 'in votes, {slot: 1} is extra'],
  [votes(1, 2, 10), votes(1, 10, 2), 'the order is wrong: {slot: 10} comes before {slot: 2}'],
  [
    [{ slot: 1 }, { slot: 2, vrnd: 4 }],
    [{ slot: 1 }, { slot: 2, vrnd: 5 }],
    'the one with slot 2 has vrnd 5; expected 4',
  ],
  [many, many.with(250, 7), 'item 251 is 7; expected 250'],
  [new Set(many), new Set(many.slice(0, -1)), '299 is missing'],
  ['a b c', 'a\nb\tc', 'expected "a b c", was "a\\nb\\tc"'],
  [Uint8Array.of(1), [1], 'expected Uint8Array [1], was Array [1]'],
  [votes(1), new Array(1e9), 'length is 1000000000; expected 1'],
  [{ a: 1 }, { a: 1 }, '{a: 1} looks like the expected value, but is another one'],
])('says how two values differ: %#', (expected, received, text) => {
  expect(describe(expected, received)).toEqual({ text: `it: ${text}` });
});

it('uses no labels that hide the difference', () => {
  expect(describe({ a: 1, b: 1 }, { a: 2, b: 2 }, () => 'label').text).toBe(
    'it: expected {a: 1, b: 1}, was {a: 2, b: 2}',
  );
});

it('never shows the same text for both values, however late and deep they differ', () => {
  const padding = 'x'.repeat(400);
  const wrappers: readonly ((value: unknown) => unknown)[] = [
    (value) => [...many, value],
    (value) => ({ a: padding, z: value }),
    (value) => ({ a: { b: { c: { d: value } } } }),
    (value) =>
      new Map<unknown, unknown>([
        [1, padding],
        [2, value],
      ]),
    (value) => padding + JSON.stringify(value),
  ];
  const wrapping = fc.array(fc.constantFrom(...wrappers), { maxLength: 3 });
  const value = fc.jsonValue({ maxDepth: 2 });
  fc.assert(
    fc.property(value, value, wrapping, (a, b, wraps) => {
      fc.pre(JSON.stringify(a) !== JSON.stringify(b));
      const [expected, received] = [a, b].map((one) => wraps.reduce<unknown>((all, wrap) => wrap(all), one));
      const difference = differenceOf(expected, received);
      const stored = formatBoth(expected, received, difference);
      expect(stored.expected).not.toBe(stored.received);
      expect(difference.expected).not.toBe(difference.received);
      const { text, values } = describe(expected, received);
      expect(text).not.toMatch(/expected (.*), was \1$| (?:is|has \S+) (.*); expected \2$/);
      if (values !== undefined) expect(values.expected).not.toBe(values.received);
    }),
    { seed: 1, numRuns: 300 },
  );
});

it('leaves strings as they are', () => {
  const string = JSON.stringify('{"a": 1, "b": 2}');
  expect(withBareKeys(`{"text": ${string}, "a b": 1}`)).toBe(`{text: ${string}, "a b": 1}`);
});

it('finds a late difference in the messages of two errors', () => {
  const [expected, received] = ['a', 'b'].map((end) => new Error('x'.repeat(400) + end));
  expect(differenceOf(expected, received)).toMatchObject({
    kind: 'changed',
    path: 'message.slice(380, 420)',
  });
});

it.each([
  [[1], [1, 2]],
  [new Set([1]), new Set([1, 2])],
])("doesn't run the iterator of a collection: %#", (expected, received) => {
  Reflect.set(received, Symbol.iterator, () => expect.fail('ran the iterator'));
  expect(differenceOf(expected, received)).toMatchObject({ kind: 'extra', received: '2' });
});
