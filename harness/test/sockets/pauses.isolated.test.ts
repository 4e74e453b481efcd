import { afterEach, expect, it, vi } from 'vitest';
import { PingRounds } from '../../src/sockets/pauses.ts';

afterEach(() => vi.useRealTimers());

it('holds the timers while a process is paused, and only then', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'performance'] });
  const rounds = new PingRounds();
  let answer = Promise.resolve();
  const running = { ping: vi.fn(async () => {}) };
  rounds.processes.add(running).add({ ping: () => answer });
  const [pending, cleared] = [1, 2].map(() => setTimeout(() => {}, 2 ** 30).unref());
  const [restart, revive] = [pending, cleared].map((timer) => vi.spyOn(timer, 'refresh'));
  clearTimeout(cleared);
  await vi.advanceTimersByTimeAsync(1000);
  expect(restart).not.toHaveBeenCalled();

  let resume = () => {};
  answer = new Promise((resolve) => {
    resume = resolve;
  });
  running.ping.mockClear();
  await vi.advanceTimersByTimeAsync(1000);
  expect(restart).toHaveBeenCalled();
  // This is how the other process notices the pause.
  expect(running.ping).toHaveBeenCalledOnce();

  resume();
  await vi.advanceTimersByTimeAsync(0);
  restart.mockClear();
  await vi.advanceTimersByTimeAsync(1000);
  expect(restart).not.toHaveBeenCalled();
  expect(revive).not.toHaveBeenCalled();
});

it('Node marks a timer as `_destroyed` once it is cleared or has fired', async () => {
  const cleared = setTimeout(() => {}, 2 ** 30).unref();
  expect(cleared._destroyed).toBe(false);
  clearTimeout(cleared);
  const fired = await new Promise((resolve) => {
    const timer = setTimeout(() => setImmediate(resolve, timer));
  });
  expect([cleared._destroyed, fired._destroyed]).toEqual([true, true]);
});
