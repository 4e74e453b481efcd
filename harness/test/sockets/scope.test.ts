import { afterEach, expect, it, vi } from 'vitest';
import { Scope } from '../../src/sockets/scope.ts';

afterEach(() => vi.useRealTimers());

it.each([
  ['is extended if the process is slow', 500, 'reply'],
  ['ends if the process is idle', 1, 'no reply within 1 s'],
])('a wait %s', async (_, diagnosisMs, expected) => {
  vi.useFakeTimers();
  const after = (ms, value) => new Promise((resolve) => setTimeout(resolve, ms, value));
  const scope = new Scope(1000);
  scope.onTimeout(() => after(diagnosisMs, undefined));
  const waiting = scope.withTimeout('no reply', after(2000, 'reply')).catch(({ message }) => message);
  await vi.runAllTimersAsync();
  expect(await waiting).toBe(expected);
});
