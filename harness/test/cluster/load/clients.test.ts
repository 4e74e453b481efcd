import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Clients } from '../../../src/cluster/load/clients.ts';

const RETRY_MS = 100;

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

/** Clients of three nodes. `asked` lists the node of each attempt. */
function startClients(maxRetries: number) {
  const asked: number[] = [];
  const clients = new Clients(
    { send: (node) => asked.push(node) },
    ({ type, client, number }) => (type === 'reply' ? { client, number } : undefined),
    {
      firstNode: (client) => client,
      nextNode: (node) => (node + 1) % 3,
      retryMs: () => RETRY_MS,
      maxRetries,
    },
  );
  return { clients, asked };
}

it('repeats a request along its route until any node answers it', async () => {
  const { clients, asked } = startClients(10);
  const answer = clients.ask(1, 7, { type: 'buy' });
  clients.receive(1, { type: 'busy', client: 1, number: 7 });
  clients.receive(1, { type: 'reply', client: 1, number: 6 });
  clients.receive(1, { type: 'reply', client: 2, number: 7 });
  vi.advanceTimersByTime(2 * RETRY_MS);
  clients.receive(2, { type: 'reply', client: 1, number: 7 });
  vi.runAllTimers();
  expect(await answer).toMatchObject({ node: 2, retryCount: 2 });
  expect(asked).toEqual([1, 2, 0]);
});

it('gives up when the last retry has no answer', async () => {
  const { clients, asked } = startClients(3);
  const answer = clients.ask(1, 1, { type: 'buy' });
  vi.runAllTimers();
  expect(await answer).toBeUndefined();
  expect(asked).toEqual([1, 2, 0, 1]);
});

it('ends all requests when it is stopped, and sends no more', async () => {
  const { clients, asked } = startClients(10);
  const pending = [clients.ask(1, 1, { type: 'buy' }), clients.ask(2, 1, { type: 'buy' })];
  clients.stop();
  const late = clients.ask(1, 2, { type: 'buy' });
  vi.runAllTimers();
  expect(await Promise.all([...pending, late])).toEqual([undefined, undefined, undefined]);
  expect(asked).toEqual([1, 2]);
});
