import { once } from 'node:events';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { afterEach, expect, it, onTestFinished, vi } from 'vitest';
import * as z from 'zod';
import { Api } from '../../src/platforms/github/api.ts';

vi.mock('node:timers/promises', () => ({ setTimeout: vi.fn(async () => {}) }));
afterEach(() => {
  vi.restoreAllMocks();
  sleep.mockClear();
});

const waits = () => sleep.mock.calls.map(([ms]) => ms / 1000);

async function serve(listener) {
  const server = createServer((request, response) =>
    listener(request, response.setHeader('content-type', 'application/json')),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${server.address().port}`;
}

const apiOf = async (listener, options = {}) =>
  new Api({ url: await serve(listener), token: 'made-up', ...options });

it('leaves a second between writes, and three between those that notify', async () => {
  const api = await apiOf((_, response) => response.end('{}'));
  vi.spyOn(performance, 'now').mockReturnValue(0);
  for (const route of [
    'POST /a/issues',
    'GET /a',
    'PATCH /a/issues/1',
    'POST /a/comments',
    'PUT /a/collaborators/b',
  ])
    await (route.startsWith('GET') ? api.read(route) : api.write(route, {}, async () => undefined));
  expect(waits()).toEqual([0, 1, 3, 6]);
});

it.each([
  [502, 6],
  [404, 1],
])('sends a read that gets status %i %i times', async (status, count) => {
  const listener = vi.fn((_, response) => response.writeHead(status).end('{}'));
  const api = await apiOf(listener, { secondMs: 0 });
  await expect(api.read('GET /a')).rejects.toThrow(`status ${status}`);
  expect(listener).toHaveBeenCalledTimes(count);
});

it.each(['POST', 'PUT', 'PATCH', 'DELETE'])('repeats a %s only if it has not arrived', async (method) => {
  const listener = vi.fn((_, response) => response.writeHead(502).end('{}'));
  const api = await apiOf(listener, { secondMs: 0 });
  const find = async () => (listener.mock.calls.length === 2 ? 'found' : undefined);
  expect(await api.write(`${method} /a`, {}, find)).toBe('found');
  expect(listener).toHaveBeenCalledTimes(2);
});

it('waits longer and longer at a secondary limit, and stops after an hour', async () => {
  vi.spyOn(console, 'log').mockImplementation(() => {});
  const api = await apiOf((_, response) => response.writeHead(403).end('{"message":"secondary rate limit"}'));
  await expect(api.read('GET /a')).rejects.toThrow('rate limit lasts more than an hour');
  expect(waits()).toEqual([60, 120, 240, 480, 600, 600, 600, 600, 600]);
});

it('does not take a reply that breaks off for an empty list', async () => {
  let count = 0;
  const api = await apiOf(
    (_, response) =>
      count++ === 0 ? response.write('[1,', () => response.destroy()) : response.end('[1,2]'),
    { secondMs: 0 },
  );
  expect(await api.list(z.int(), 'GET /a', {})).toEqual([1, 2]);
});

it('unpacks a reply', async () => {
  const api = await apiOf((_, response) =>
    response.setHeader('content-encoding', 'gzip').end(gzipSync('["å"]')),
  );
  expect((await api.read('GET /a')).data).toEqual(['å']);
});

it('follows a redirect, with the token only on the same host', async () => {
  const echo = ({ headers }, response) => response.end(JSON.stringify([headers.authorization]));
  const locations = { '/near': '/echo', '/far': await serve(echo) };
  const api = await apiOf((request, response) =>
    request.url in locations
      ? response.writeHead(301, { location: locations[request.url] }).end()
      : echo(request, response),
  );
  expect((await api.read('GET /near')).data).toEqual(['token made-up']);
  expect((await api.read('GET /far')).data).toEqual([null]);
});
