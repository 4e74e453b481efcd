import { expect, it } from 'vitest';
import { describeComparison, withBareKeys } from '../../../src/feedback/explanation/comparison.ts';

it.each([
  ['{"rnd": 8, "vrnd": 4}', '{"rnd": 8, "vrnd": 5}', 'vrnd is 5; expected 4'],
  ['{"votes": [{"slot": 1}]}', '{"votes": [{"slot": 2}]}', 'votes[0].slot is 2; expected 1'],
  ['{"ids": [1, 2]}', '{"ids": [1, 3]}', 'ids is [1, 3]; expected [1, 2]'],
  ['{"a": 1, "b": 1}', '{"a": 2, "b": 2}', 'expected {a: 1, b: 1}, was {a: 2, b: 2}'],
  ['{"a": 1}', '{"a": 2, "b": 1}', 'expected {a: 1}, was {a: 2, b: 1}'],
  ['undefined', '{"a": 1}', 'expected undefined, was {a: 1}'],
])('compares %s with %s', (expected, received, text) => {
  expect(describeComparison('it', { expected, received })).toEqual({ text: `it: ${text}` });
});

it('leaves strings as they are', () => {
  const string = JSON.stringify('{"a": 1, "b": 2}');
  expect(withBareKeys(`{"text": ${string}, "a b": 1}`)).toBe(`{text: ${string}, "a b": 1}`);
});
