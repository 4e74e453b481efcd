import { once } from 'node:events';
import { connect, Server } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Mesh } from '../../src/cluster/mesh.ts';
import { systemError } from '../system/windows.ts';

it('survives the reset that Windows sends for a killed node', async () => {
  const listen = vi.spyOn(Server.prototype, 'listen');
  const port = await new Mesh(0, 'token', () => {}).listen(0);
  const server = listen.mock.contexts[0] as Server;
  listen.mockRestore();
  const peer = connect(port, '127.0.0.1');
  onTestFinished(() => {
    peer.destroy();
    server.close();
  });
  const [accepted] = await once(server, 'connection');
  expect(() => accepted.emit('error', systemError('ECONNRESET'))).not.toThrow();
});
