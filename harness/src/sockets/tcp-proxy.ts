import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { RELIABLE, type TcpConditions } from './conditions.ts';
import { OwnSocketError } from './errors.ts';
import { LOOPBACK, portOf, requirePort } from './loopback.ts';
import { Notifier } from './notifier.ts';
import { failOnError, hasLocalCause, untilListening } from './own-sockets.ts';
import type { Scope } from './scope.ts';
import { type ProxyState, TcpPipe } from './tcp-pipe.ts';
import { connectionKey } from './wire/log.ts';

/** Waits until a receiver in this process has read all earlier writes. */
async function untilRead(): Promise<void> {
  await nextTurn();
  await nextTurn();
}

interface Connection {
  readonly client: Socket;
  readonly server: Socket;
}

/** A TCP proxy on loopback that injects faults. Connections to `port` are forwarded to `target` under `conditions`. */
export class TcpProxy {
  /** The number of connections that were made so far. */
  connections = 0;
  /** Whether new connections are reset at once. A client sees that before or after its 'connect' event, by chance: prefer `refuseDuring`. */
  isRefusing = false;
  #target = 0;
  readonly #scope: Scope;
  readonly #server: Server;
  #port = 0;
  /** The two ends of a connection from the proxy to itself. */
  #ownClient: Socket | undefined;
  #reservation: Socket | undefined;
  readonly #open = new Set<Connection>();
  readonly #changes = new Notifier();
  readonly #closing = new AbortController();
  readonly #state: ProxyState;
  #resume: () => void = () => {};

  private constructor(
    scope: Scope,
    target: number,
    conditions: TcpConditions,
    afterPiece: () => Promise<unknown>,
  ) {
    this.#scope = scope;
    this.target = target;
    this.#state = { conditions, resumed: this.#nextResume(), closed: this.#closing.signal, afterPiece };
    this.#server = createServer({ pauseOnConnect: true, noDelay: true }, (client) => this.#accept(client));
    this.#server.on('error', failOnError(scope));
    scope.onClose(() => this.close());
  }

  /**
   * Opens a proxy to the port `target` on loopback. It calls `afterPiece` after each piece of a stream: with the `drainInput` of the
   * receiving process, the process reads the pieces one by one.
   */
  static async open(
    scope: Scope,
    target: number,
    conditions: TcpConditions = RELIABLE,
    afterPiece: () => Promise<unknown> = untilRead,
  ): Promise<TcpProxy> {
    const proxy = new TcpProxy(scope, target, conditions, afterPiece);
    proxy.#server.listen(0, LOOPBACK);
    await untilListening(proxy.#server);
    proxy.#port = portOf(proxy.#server);
    return proxy;
  }

  /** The port that new connections are forwarded to, or 0 if it is not known yet. */
  get target(): number {
    return this.#target;
  }

  set target(port: number) {
    if (port !== 0) requirePort(port);
    this.#target = port;
  }

  get port(): number {
    return this.#port;
  }

  /** The number of connections that are open now. */
  get openConnections(): number {
    return this.#open.size;
  }

  /** A change affects new connections, and the breaks of open ones. */
  get conditions(): TcpConditions {
    return this.#state.conditions;
  }

  set conditions(conditions: TcpConditions) {
    this.#state.conditions = conditions;
  }

  /** Waits until `count` connections have been made. `problem` describes a timeout. */
  async connected(count: number, problem: string): Promise<void> {
    await this.#scope.withTimeout(
      problem,
      this.#changes.until(() => this.connections >= count),
    );
  }

  /** Resets both ends of all open connections. */
  reset(): void {
    for (const { client, server } of this.#open) {
      client.resetAndDestroy();
      server.resetAndDestroy();
    }
  }

  /** Stops listening while `action` runs, so that each attempt to connect fails with ECONNREFUSED. Open connections stay. */
  async refuseDuring(action: () => Promise<void>): Promise<void> {
    await this.#reservePort();
    this.#server.close();
    await action();
    if (this.#closing.signal.aborted) return;
    this.#server.listen(this.#port, LOOPBACK);
    await untilListening(this.#server);
  }

  /** The system doesn't assign a port to others while an accepted connection has it. */
  async #reservePort(): Promise<void> {
    this.#ownClient ??= connect(this.#port, LOOPBACK).on('error', failOnError(this.#scope));
    await this.#scope.withTimeout(
      'the proxy could not reserve its port',
      this.#changes.until(() => this.#reservation !== undefined),
    );
  }

  /** Continues stalled connections, and removes all stalls from the conditions. */
  resume(): void {
    const breaks = this.conditions.breaks.filter(({ kind }) => kind !== 'stall');
    this.conditions = { ...this.conditions, breaks };
    this.#resume();
    this.#state.resumed = this.#nextResume();
  }

  async close(): Promise<void> {
    if (this.#closing.signal.aborted) return;
    this.#closing.abort();
    this.#resume();
    for (const { client, server } of this.#open) {
      client.destroy();
      server.destroy();
    }
    this.#ownClient?.destroy();
    this.#reservation?.destroy();
    this.#server.close();
    await once(this.#server, 'close');
  }

  #nextResume(): Promise<void> {
    return new Promise((resolve) => {
      this.#resume = resolve;
    });
  }

  #accept(client: Socket): void {
    const { targets, relays } = this.#scope.wire;
    targets.set(this.port, this.target);
    if (client.remotePort !== undefined && client.remotePort === this.#ownClient?.localPort) {
      this.#reservation = client.on('error', () => {});
      this.#changes.notify();
      return;
    }
    const index = this.connections++;
    const key = connectionKey(client.remotePort, this.port);
    this.#changes.notify();
    client.on('error', () => {});
    if (this.isRefusing) {
      client.resetAndDestroy();
      return;
    }
    const server = connect({ port: this.target, host: LOOPBACK, noDelay: true, allowHalfOpen: true });
    client.allowHalfOpen = true;
    server.on('error', (error) => {
      if (hasLocalCause(error, this.target)) this.#scope.fail(new OwnSocketError(error));
      client.resetAndDestroy();
    });
    const connection = { client, server };
    this.#open.add(connection);
    for (const socket of [client, server]) {
      socket.once('close', () => {
        if (client.closed && server.closed) this.#open.delete(connection);
      });
    }
    server.once('connect', () => {
      relays.set(connectionKey(server.localPort, this.target), key);
      void new TcpPipe(this.#state, index, 'to-server', client, server).run();
      void new TcpPipe(this.#state, index, 'to-client', server, client).run();
    });
  }
}
