import { createServer, type Server } from 'node:net';
import { LOOPBACK, portOf } from './loopback.ts';
import { Notifier } from './notifier.ts';
import { failOnError, untilListening } from './own-sockets.ts';
import type { Scope } from './scope.ts';
import { TcpPeer } from './tcp-peer.ts';

/** The check's TCP server, for clients of the student. */
export class TcpListener {
  readonly #scope: Scope;
  readonly #server: Server;
  readonly #connected: TcpPeer[] = [];
  readonly #changes = new Notifier();

  private constructor(scope: Scope) {
    this.#scope = scope;
    this.#server = createServer((socket) => {
      this.#connected.push(new TcpPeer(scope, socket));
      this.#changes.notify();
    });
    this.#server.on('error', failOnError(scope));
    scope.onClose(() => this.#server.close());
  }

  static async open(scope: Scope): Promise<TcpListener> {
    const listener = new TcpListener(scope);
    listener.#server.listen(0, LOOPBACK);
    await untilListening(listener.#server);
    return listener;
  }

  get port(): number {
    return portOf(this.#server);
  }

  /** Returns the next connection. `problem` describes a timeout. */
  async accept(problem: string): Promise<TcpPeer> {
    await this.#scope.withTimeout(
      problem,
      this.#changes.until(() => this.#connected.length > 0),
    );
    const peer = this.#connected.shift();
    if (peer === undefined) throw new Error('two calls of accept wait for the same connection');
    return peer;
  }
}
