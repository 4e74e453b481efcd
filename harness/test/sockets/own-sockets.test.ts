import dgram from 'node:dgram';
import type { EventEmitter } from 'node:events';
import { syncBuiltinESMExports } from 'node:module';
import net from 'node:net';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ConnectionClosed, OwnSocketError } from '../../src/sockets/errors.ts';
import { httpRequest } from '../../src/sockets/http-request.ts';
import { Scope } from '../../src/sockets/scope.ts';
import { TcpListener } from '../../src/sockets/tcp-listener.ts';
import { TcpPeer } from '../../src/sockets/tcp-peer.ts';
import { TcpProxy } from '../../src/sockets/tcp-proxy.ts';
import { UdpPeer } from '../../src/sockets/udp-peer.ts';
import { UdpProxy } from '../../src/sockets/udp-proxy.ts';
import { systemError } from '../system/windows.ts';

let scope: Scope;
beforeEach(() => {
  scope = new Scope(900_000);
});
afterEach(async () => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
  await scope.close();
});

/** As on macOS, new sockets can't send more than their buffer holds. Returns the list to which they are added. */
function limitDatagrams(maxBuffer = Number.POSITIVE_INFINITY): readonly dgram.Socket[] {
  const { createSocket } = dgram;
  const sockets: dgram.Socket[] = [];
  vi.spyOn(dgram, 'createSocket').mockImplementation((options) => {
    const socket = createSocket(options);
    const send = socket.send.bind(socket);
    const limit = Math.min(options.sendBufferSize ?? 9216, maxBuffer);
    sockets.push(socket);
    return Object.assign(socket, {
      send(bytes: Buffer, port: number, address: string, done?: (error: Error | null) => void): void {
        // Node repeats the call with a list if the socket was not bound yet.
        if (!Array.isArray(bytes) && Buffer.byteLength(bytes) > limit) done?.(systemError('EMSGSIZE'));
        else send(bytes, port, address, done);
      },
    });
  });
  syncBuiltinESMExports();
  return sockets;
}

function failConnections(code: string): void {
  vi.spyOn(net.Socket.prototype, 'connect').mockImplementation(function (this: net.Socket) {
    setImmediate(() => this.destroy(systemError(code)));
    return Object.assign(this, { connecting: true });
  });
}

it('sends the largest datagram through a proxy on macOS, and binds only to loopback', async () => {
  const sockets = limitDatagrams();
  const peer = await UdpPeer.open(scope);
  const proxy = await UdpProxy.open(scope, peer.port);
  await peer.send(proxy.port, Buffer.alloc(65_507));
  expect((await peer.next('no datagram')).length).toBe(65_507);
  expect(sockets.map((socket) => socket.address().address)).toEqual(Array(3).fill('127.0.0.1'));
});

describe('the check blames its own socket if', () => {
  it("it can't send a datagram", async () => {
    limitDatagrams(0);
    const peer = await UdpPeer.open(scope);
    await expect(peer.send(peer.port, 'a')).rejects.toThrow(OwnSocketError);
  });

  it("its proxy can't forward a datagram", async () => {
    const peer = await UdpPeer.open(scope);
    limitDatagrams(0);
    await peer.send((await UdpProxy.open(scope, peer.port)).port, 'a');
    await expect(peer.next('no datagram')).rejects.toThrow(OwnSocketError);
  });

  it("it can't listen", async () => {
    const { port } = await TcpListener.open(scope);
    function fail<T extends EventEmitter>(this: T): T {
      setImmediate(() => this.emit('error', systemError('EACCES')));
      return this;
    }
    vi.spyOn(net.Server.prototype, 'listen').mockImplementation(fail<net.Server>);
    vi.spyOn(dgram.Socket.prototype, 'bind').mockImplementation(fail<dgram.Socket>);
    for (const kind of [TcpListener, TcpProxy, UdpPeer, UdpProxy])
      await expect(kind.open(scope, port)).rejects.toThrow(OwnSocketError);
  });

  it('the computer has no free port for a connection', async () => {
    const { port } = await TcpListener.open(scope);
    failConnections('EADDRNOTAVAIL');
    await expect(TcpPeer.connect(scope, port)).rejects.toThrow(OwnSocketError);
    await expect(httpRequest(scope, port, '/')).rejects.toThrow(OwnSocketError);
  });
});

it("blames the student's server if it reports port 0", async () => {
  failConnections('EADDRNOTAVAIL');
  await expect(TcpPeer.connect(scope, 0)).rejects.toThrow(ConnectionClosed);
});
