import fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import { Scope } from '../../src/sockets/scope.ts';
import { lineSplitter } from '../../src/system/json-lines.ts';
import { waitOnce, waitPatiently } from '../../src/system/machine-load.ts';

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
  // The last turn of the event loop takes 1 ms on the fake clock.
  expect(times).toEqual([ms + 1]);
});

it('does not count a pause of this process as a whole wait', async () => {
  const onTimeout = vi.fn();
  const cancel = waitOnce(20, onTimeout);
  await blockPast(20);
  cancel();
  expect(onTimeout).not.toHaveBeenCalled();
});

it("does not end a check's wait because the judge paused", async () => {
  const reply = blockPast(20).then(() => 'reply');
  expect(await new Scope(20).withTimeout('no reply', reply)).toBe('reply');
});

/** Blocks this process until timers of `ms` are overdue, and resolves after they have run. */
async function blockPast(ms: number): Promise<void> {
  await Promise.resolve();
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2 * ms);
  for (let turn = 0; turn < 3; turn++) await new Promise((resolve) => setImmediate(resolve));
}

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
