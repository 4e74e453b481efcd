/** The sockets of a check itself. Their errors say nothing about the submission. */
import { createSocket, type Socket } from 'node:dgram';
import { type EventEmitter, once } from 'node:events';
import { OwnSocketError } from './errors.ts';
import { LOOPBACK } from './loopback.ts';
import type { Scope } from './scope.ts';

/** macOS rejects datagrams that exceed the send buffer, which has 9,216 bytes by default. */
const BUFFER_BYTES = 256 * 1024;
/** The computer is out of descriptors, memory or ports, or a firewall forbids the connection. */
const LOCAL_CAUSES: ReadonlySet<unknown> = new Set([
  'EMFILE',
  'ENFILE',
  'ENOBUFS',
  'ENOMEM',
  'EADDRINUSE',
  'EADDRNOTAVAIL',
  'ENETUNREACH',
  'EACCES',
  'EPERM',
]);

/** Creates a socket for datagrams of any size. It binds to loopback, because any other address makes firewalls ask for permission. */
export function bindUdp(scope: Scope): Socket {
  const socket = createSocket({ type: 'udp4', sendBufferSize: BUFFER_BYTES, recvBufferSize: BUFFER_BYTES });
  socket.on('error', failOnError(scope));
  return socket.bind(0, LOOPBACK);
}

/** Returns a callback that ends the check if it gets an error. */
export function failOnError(scope: Scope): (error: Error | null) => void {
  return (error) => {
    if (error !== null) scope.fail(new OwnSocketError(error));
  };
}

/** Throws `OwnSocketError` if the socket or server can't listen. */
export async function untilListening(socket: EventEmitter): Promise<void> {
  await once(socket, 'listening').catch((error: Error) => {
    throw new OwnSocketError(error);
  });
}

/** Whether this computer, and not the student's server, made a connection to `port` fail. */
export function hasLocalCause({ code }: NodeJS.ErrnoException, port: number): boolean {
  // A server that wrongly reports port 0 causes EADDRNOTAVAIL on macOS and Windows.
  return port > 0 && LOCAL_CAUSES.has(code);
}
