import { expect, it } from 'vitest';
import { formatEffort, formatRatio, hardestQuarter, median } from '../../../bench/bugs/efforts.ts';

const found = (calls) => ({ calls, isFound: true });
const gaveUp = (calls) => ({ calls, isFound: false });

it('marks a median that depends on a search that gave up', () => {
  expect(formatEffort(median([gaveUp(900), found(30), found(10)]))).toBe('30');
  expect(formatEffort(median([gaveUp(900), found(30), gaveUp(900)]))).toBe('> 900');
  expect(formatEffort(median([gaveUp(5), found(30), found(70)]))).toBe('> 30');
});

it.each([
  [found(100), found(5), '0.05'],
  [gaveUp(100), found(5), '< 0.05'],
  [found(50), gaveUp(100), '> 2'],
  [gaveUp(100), gaveUp(100), 'unknown'],
])('the ratio of %j and %j is %s', (random, adversary, text) => {
  expect(formatRatio({ random, adversary })).toBe(text);
});

it('breaks ties in the hardest quarter against the adversary', () => {
  const bugs = [
    { random: found(10), adversary: found(90) },
    { random: gaveUp(100), adversary: found(1) },
    { random: gaveUp(100), adversary: found(40) },
  ];
  expect(hardestQuarter(bugs)).toEqual({ count: 1, ...bugs[2] });
});
