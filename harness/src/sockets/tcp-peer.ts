import { connect, type Socket } from 'node:net';
import { ConnectionClosed, OwnSocketError } from './errors.ts';
import { LOOPBACK, requirePort } from './loopback.ts';
import { Notifier } from './notifier.ts';
import { hasLocalCause } from './own-sockets.ts';
import type { Scope } from './scope.ts';

/** With more unread bytes, the peer stops reading, as a slow peer does. */
const MAX_UNREAD = 4 * 1024 * 1024;

/** A value at the beginning of a stream, and the number of bytes that it takes up. */
export interface Parsed<T> {
  readonly value: T;
  readonly length: number;
}

/** The check's end of a TCP connection. */
export class TcpPeer {
  readonly #scope: Scope;
  readonly #socket: Socket;
  readonly #changes = new Notifier();
  #unread: Buffer = Buffer.alloc(0);
  /** How the other side closed the connection: `end`, `ECONNRESET`, … */
  #end: string | undefined;

  constructor(scope: Scope, socket: Socket) {
    this.#scope = scope;
    this.#socket = socket;
    socket.setNoDelay(true);
    socket.on('data', (chunk: Buffer) => {
      this.#unread = Buffer.concat([this.#unread, chunk]);
      if (this.#unread.length > MAX_UNREAD) socket.pause();
      this.#changes.notify();
    });
    const handleEnd = (reason: string) => {
      this.#end ??= reason;
      this.#changes.notify();
    };
    socket.on('error', (error: NodeJS.ErrnoException) => handleEnd(error.code ?? error.message));
    socket.on('end', () => handleEnd('end'));
    socket.on('close', () => handleEnd('close'));
    scope.onClose(() => socket.destroy());
  }

  /** Connects to `port` on loopback. */
  static async connect(scope: Scope, port: number): Promise<TcpPeer> {
    requirePort(port);
    const socket = connect({ port, host: LOOPBACK });
    const peer = new TcpPeer(scope, socket);
    const connected = new Promise<void>((resolve, reject) => {
      socket.once('connect', () => resolve());
      socket.once('error', (error) => {
        if (hasLocalCause(error, port)) reject(new OwnSocketError(error));
        else reject(new ConnectionClosed(`could not connect: ${error.message}`));
      });
    });
    await scope.withTimeout('could not connect', connected);
    return peer;
  }

  /** Writes `bytes` and waits until the kernel has them, or the connection is closed. */
  async write(bytes: string | Uint8Array): Promise<void> {
    await this.#scope.withTimeout(
      'the data that the check sent was not read',
      new Promise<void>((resolve) => {
        this.#socket.write(bytes, () => resolve());
      }),
    );
  }

  /**
   * Waits for a value, removes it from the stream and returns it. `parse` gets all unread bytes, and returns `undefined` if the value is
   * incomplete. `problem` describes a timeout or a closed connection.
   */
  async next<T>(problem: string, parse: (bytes: Buffer) => Parsed<T> | undefined): Promise<T> {
    let parsed: Parsed<T> | undefined;
    const received = this.#changes.until(() => {
      parsed = parse(this.#unread);
      return parsed !== undefined || this.#end !== undefined;
    });
    await this.#scope.withTimeout(problem, received);
    if (parsed === undefined) {
      const error = new ConnectionClosed(`${problem}: the connection was closed (${this.#end})`);
      throw await this.#scope.findCause(error);
    }
    const { value, length } = parsed;
    this.#unread = this.#unread.subarray(length);
    this.#socket.resume();
    return value;
  }

  /** Waits until the other side closes the connection. Returns how: `end`, `ECONNRESET`, … */
  async closed(problem: string): Promise<string> {
    await this.#scope.withTimeout(
      problem,
      this.#changes.until(() => this.#end !== undefined),
    );
    return this.#end ?? '';
  }

  get isOpen(): boolean {
    return this.#end === undefined;
  }

  /** Closes this side in order. */
  end(): void {
    this.#socket.end();
  }

  /** The number of received bytes that were not read. */
  unread(): number {
    return this.#unread.length;
  }

  /** Closes the connection with a reset. */
  reset(): void {
    this.#socket.resetAndDestroy();
  }
}
