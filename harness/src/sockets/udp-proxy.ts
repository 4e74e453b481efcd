import type { RemoteInfo, Socket } from 'node:dgram';
import { UnknownOption } from '../node/known-options.ts';
import { type DatagramConditions, FATES, type Fate, RELIABLE_DATAGRAMS } from './conditions.ts';
import { LOOPBACK, requirePort } from './loopback.ts';
import { bindUdp, failOnError, untilListening } from './own-sockets.ts';
import type { Scope } from './scope.ts';

/** A delayed datagram is sent after this time even if no other one overtakes it, in ms. */
const MAX_DELAY_MS = 20;

/** Forwards the datagrams of one direction. */
class UdpPipe {
  readonly #fates: readonly Fate[];
  readonly #latency: number;
  readonly #send: (bytes: Buffer) => void;
  readonly #timers = new Set<NodeJS.Timeout>();
  #count = 0;
  #delayed: (() => void)[] = [];

  constructor(fates: readonly Fate[], latency: number, send: (bytes: Buffer) => void) {
    this.#fates = fates;
    this.#latency = latency;
    this.#send = send;
  }

  forward(bytes: Buffer): void {
    const fate = this.#fates[this.#count++] ?? 'deliver';
    if (fate === 'drop') return;
    if (fate === 'delay') {
      this.#delay(bytes);
      return;
    }
    this.#deliver(bytes);
    if (fate === 'duplicate') this.#deliver(bytes);
    for (const deliver of this.#delayed.splice(0)) deliver();
  }

  close(): void {
    for (const timer of this.#timers) clearTimeout(timer);
  }

  #deliver(bytes: Buffer): void {
    if (this.#latency === 0) this.#send(bytes);
    else this.#schedule(this.#latency, () => this.#send(bytes));
  }

  #delay(bytes: Buffer): void {
    let isDelivered = false;
    const deliver = () => {
      if (!isDelivered) this.#deliver(bytes);
      isDelivered = true;
    };
    this.#delayed.push(deliver);
    this.#schedule(MAX_DELAY_MS, deliver);
  }

  #schedule(ms: number, callback: () => void): void {
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      callback();
    }, ms);
    this.#timers.add(timer);
  }
}

interface Client {
  /** The server sees a different address for each client. */
  readonly socket: Socket;
  readonly toServer: UdpPipe;
  readonly toClient: UdpPipe;
}

/** A UDP proxy on loopback that injects faults. */
export class UdpProxy {
  readonly #scope: Scope;
  readonly #socket: Socket;
  readonly #target: number;
  readonly #conditions: DatagramConditions;
  readonly #clients = new Map<string, Client>();

  private constructor(scope: Scope, target: number, conditions: DatagramConditions) {
    this.#target = target;
    this.#conditions = conditions;
    this.#scope = scope;
    this.#socket = bindUdp(scope);
    this.#socket.on('message', (bytes, from) => this.#clientAt(from).toServer.forward(bytes));
    scope.onClose(() => this.#close());
  }

  /** Opens a proxy to the port `target` on loopback. */
  static async open(
    scope: Scope,
    target: number,
    conditions: DatagramConditions = RELIABLE_DATAGRAMS,
  ): Promise<UdpProxy> {
    requirePort(target);
    for (const fate of [...conditions.toServer, ...conditions.toClient])
      if (!FATES.includes(fate))
        throw new UnknownOption(
          `Unknown fate \`${fate}\` of \`udpProxy\`. The fates are ${FATES.join(', ')}.`,
        );
    const proxy = new UdpProxy(scope, target, conditions);
    await untilListening(proxy.#socket);
    return proxy;
  }

  get port(): number {
    return this.#socket.address().port;
  }

  #close(): void {
    this.#socket.close();
    for (const { socket, toServer, toClient } of this.#clients.values()) {
      toServer.close();
      toClient.close();
      socket.close();
    }
  }

  #clientAt({ address, port }: RemoteInfo): Client {
    const key = `${address}:${port}`;
    const known = this.#clients.get(key);
    if (known !== undefined) return known;
    const socket = bindUdp(this.#scope);
    const onSent = failOnError(this.#scope);
    const { toServer, toClient, latency } = this.#conditions;
    const client = {
      socket,
      toServer: new UdpPipe(toServer, latency, (bytes) => socket.send(bytes, this.#target, LOOPBACK, onSent)),
      toClient: new UdpPipe(toClient, latency, (bytes) => this.#socket.send(bytes, port, address, onSent)),
    };
    socket.on('message', (bytes) => client.toClient.forward(bytes));
    this.#clients.set(key, client);
    return client;
  }
}
