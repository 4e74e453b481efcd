import { once } from 'node:events';
import { createServer, get } from 'node:http';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { WireLog } from '../../src/sockets/wire/log.ts';
import { installTap } from '../../src/sockets/wire/tap.ts';
import { trafficOf } from '../../src/sockets/wire/traffic.ts';

const log = new WireLog();
const source = { name: 'server' };
installTap((json) => log.add(source, json));

it.each([
  [
    'a status that is set too late',
    (response) => {
      response.write('a');
      response.statusCode = 404;
      response.end('b');
    },
  ],
  ['a status without a body', (response) => response.writeHead(204).end('a')],
  [
    'a length that is too short',
    // Node's client rejects other bytes after the body.
    (response) => response.writeHead(200, { 'Content-Length': 1 }).end('a\r\n'),
  ],
  ['a second end', (response) => response.end('a').end()],
])('draws what arrived of a response with %s', async (_what, respond) => {
  const server = createServer((_request, response) => respond(response)).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const [arrived] = await once(
    get({ host: '127.0.0.1', port: server.address().port, agent: false }),
    'response',
  );
  const expected = `${arrived.statusCode} ${JSON.stringify(await text(arrived))}`;
  expect(trafficOf(log.events(), log, 0).findLast(({ event }) => event?.kind === 'response').text).toBe(
    expected,
  );
});
