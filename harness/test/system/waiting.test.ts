import fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import { lineSplitter } from '../../src/system/json-lines.ts';
import { waitPatiently } from '../../src/system/machine-load.ts';

afterEach(() => vi.useRealTimers());

it.each([
  ['an idle machine gets one wait', 0, 100],
  ['a machine gets another wait each time that it is busy', 2, 300],
  ['a machine that stays busy gets five waits', 99, 500],
])('%s', (_name, busyCount, ms) => {
  vi.useFakeTimers({ now: 0 });
  const times = [];
  let askedCount = 0;
  waitPatiently(
    100,
    () => times.push(Date.now()),
    () => askedCount++ < busyCount,
  );
  vi.advanceTimersByTime(1000);
  expect(times).toEqual([ms]);
});

it('finds the same lines however the text is cut', () => {
  const piece = fc.string({ unit: fc.constantFrom('a', '\n', '\r', '\u2028') });
  fc.assert(
    fc.property(fc.array(piece, { minLength: 1 }), (pieces) => {
      const lines = [];
      const restLength = pieces.map(lineSplitter((line) => lines.push(line))).at(-1);
      const expected = pieces.join('').split('\n');
      expect([restLength, lines]).toEqual([expected.pop().length, expected]);
    }),
  );
});
