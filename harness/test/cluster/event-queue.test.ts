import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { EventQueue } from '../../src/cluster/event-queue.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const REQUEST = { type: 'request', client: 1, request: {} };

it('holds events during a pause, and skips a timer that an earlier one sets again', () => {
  const seen = [];
  const queue = new EventQueue((event) => {
    seen.push(event.name ?? event.type);
    if (event === REQUEST) queue.setTimer('election', 50);
  });
  queue.setTimer('election', 10);
  queue.setTimer('tick', 20);
  queue.pause();
  queue.add(REQUEST);
  vi.advanceTimersByTime(100);
  expect(seen).toEqual([]);
  queue.resume();
  expect(seen).toEqual(['request', 'tick']);
  vi.advanceTimersByTime(50);
  expect(seen).toEqual(['request', 'tick', 'election']);
});

it('loses requests in a long pause, but no timer', () => {
  const seen = [];
  const queue = new EventQueue(({ type }) => seen.push(type));
  queue.setTimer('tick', 10);
  queue.pause();
  for (let i = 0; i < 2000; i++) queue.add(REQUEST);
  vi.runAllTimers();
  queue.resume();
  expect([seen.length, seen.at(-1)]).toEqual([1001, 'timer']);
});
