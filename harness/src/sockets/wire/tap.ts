/** Runs in a student's process, and reports what its sockets and timers do. It sees only what the submission sees. */
import dgram from 'node:dgram';
import type { EventEmitter } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import net from 'node:net';
import timers from 'node:timers';
import timerPromises from 'node:timers/promises';
import { inspect } from 'node:util';
import { wireTime } from './clock.ts';
import type { Activity } from './records.ts';

/** For each check, so that heavy traffic is not slowed down. */
export const MAX_EVENTS = 4000;
export const MAX_BYTES = 512 * 1024;
export const MAX_TRACKED = 1000;
/** Closed resources are forgotten after so many new ones. */
const SWEEP_PERIOD = 250;
/** The frames of the tap and of Node come before those of the student. */
const MAX_FRAMES = 20;

export interface Tap {
  /** Starts over for the next check. */
  restart(): void;
  /** Reports the sockets, servers and timers that are open. */
  reportOpen(): void;
}

type Details = Omit<Activity, 'kind' | 'at' | 'id'>;

interface Resource {
  readonly name: string;
  /** Its stack is formatted only if it is needed. */
  readonly origin: Error;
  readonly isOpen: () => boolean;
}

class Recorder {
  readonly resources = new Map<object, Resource>();
  readonly #ids = new WeakMap<object, number>();
  #idCount = 0;
  #trackedCount = 0;
  #eventCount = 0;
  #byteCount = 0;
  #isFull = false;

  constructor(private readonly send: (json: string) => void) {}

  restart(): void {
    this.resources.clear();
    this.#eventCount = 0;
    this.#byteCount = 0;
    this.#isFull = false;
  }

  /** Reports traffic until there was too much. */
  record(kind: Activity['kind'], subject: object, details: () => Details, data?: unknown): void {
    if (this.#isFull) return;
    const parts = data === undefined ? [] : ([data].flat() as (string | Uint8Array)[]);
    for (const part of parts) this.#byteCount += Buffer.byteLength(part);
    this.#isFull = ++this.#eventCount > MAX_EVENTS || this.#byteCount > MAX_BYTES;
    if (this.#isFull) this.report('full', subject, {});
    else {
      const bytes = Buffer.concat(parts.map((part) => Buffer.from(part))).toString('base64');
      this.report(kind, subject, { bytes, ...details() });
    }
  }

  report(kind: Activity['kind'], subject: object, details: Details): void {
    if (!this.#ids.has(subject)) this.#ids.set(subject, ++this.#idCount);
    this.send(JSON.stringify({ kind, at: wireTime(), id: this.#ids.get(subject), ...details }));
  }

  track(subject: object, name: string, isOpen: () => boolean, origin: Error = new Error()): void {
    const { resources } = this;
    if (++this.#trackedCount % SWEEP_PERIOD === 0)
      for (const [key, one] of resources) if (!one.isOpen()) resources.delete(key);
    if (resources.size < MAX_TRACKED) resources.set(subject, { name, origin, isOpen });
  }
}

/** `send` gets each `Activity` as JSON. */
export function installTap(send: (json: string) => void): Tap {
  Error.stackTraceLimit = MAX_FRAMES;
  const recorder = new Recorder(send);
  tapConnections(recorder);
  tapServers(recorder);
  tapDatagrams(recorder);
  tapListeners(recorder);
  tapTimers(recorder);
  return {
    restart: () => attempt(() => recorder.restart()),
    reportOpen: () =>
      attempt(() => {
        for (const [subject, { name, origin, isOpen }] of recorder.resources)
          if (isOpen()) recorder.report('open', subject, { text: name, stack: origin.stack });
      }),
  };
}

function tapConnections(recorder: Recorder): void {
  const { prototype } = net.Socket;
  before(prototype, 'connect', (socket, args) => {
    // `net.connect` passes its arguments as one array.
    const [target] = args.flat();
    recorder.track(socket, 'connection', () => !socket.destroyed);
    recorder.record('connects', socket, () => ({
      remotePort: Number(Object(target).port ?? target),
      ...here(),
    }));
  });
  before(prototype, 'emit', (socket, [event]) => {
    if (event === 'connect') recorder.record('connected', socket, () => portsOf(socket));
  });
  before(prototype, 'push', (socket, [data]) =>
    recorder.record(data === null ? 'loses' : 'receives', socket, () => ({}), data ?? undefined),
  );
  for (const method of ['end', 'destroy'])
    before(prototype, method, (socket, [error]) => {
      if (socket.destroyed) return;
      const { syscall, code } = Object(error) as NodeJS.ErrnoException;
      if (syscall === undefined) recorder.record('closes', socket, here);
      else recorder.record('loses', socket, () => ({ text: code }));
    });
  // The last observer runs first, and `end(data)` writes before it closes.
  for (const method of ['write', 'end'])
    before(prototype, method, (socket, [data, encoding]) => {
      if (!socket.writable || !isData(data)) return;
      const isEncoded =
        typeof data === 'string' && typeof encoding === 'string' && Buffer.isEncoding(encoding);
      recorder.record('writes', socket, here, isEncoded ? Buffer.from(data, encoding) : data);
    });
}

function tapServers(recorder: Recorder): void {
  const { prototype } = net.Server;
  before(prototype, 'listen', (server) => recorder.track(server, 'server', () => server.listening));
  before(prototype, 'emit', (server, [event, first, second]) => {
    if (event === 'listening')
      recorder.record('listens', server, () => ({ localPort: (server.address() as net.AddressInfo).port }));
    else if (event === 'connection') {
      const socket = first as net.Socket;
      const origin = recorder.resources.get(server)?.origin;
      recorder.track(socket, 'connection to the server', () => !socket.destroyed, origin);
      recorder.record('accepts', socket, () => portsOf(socket));
    } else if (event === 'request') tapRequest(recorder, first as IncomingMessage, second as ServerResponse);
  });
}

/** Node parses HTTP natively, so its input never passes the socket. */
function tapRequest(recorder: Recorder, request: IncomingMessage, response: ServerResponse): void {
  const { socket, method, url } = request;
  recorder.record('request', socket, () => ({ text: `${method} ${url}` }));
  for (const name of ['setHeader', 'writeHead', 'write'])
    before(response, name, (_, [data]) =>
      recorder.record('responds', socket, here, name === 'write' ? data : undefined),
    );
  // The first `write` also calls this. A status that is set later never arrives.
  let head: { readonly status: number; readonly place: Details } | undefined;
  after(response, 'writeHead', () => {
    head = { status: response.statusCode, place: here() };
  });
  before(response, 'end', ({ statusCode, writableEnded }, [data]) => {
    if (writableEnded) return;
    const body = typeof data === 'function' ? undefined : (data ?? undefined);
    const status = head?.status ?? statusCode;
    const place = status === statusCode ? here() : head?.place;
    const maxBytes = method === 'HEAD' || status === 204 || status === 304 ? 0 : contentLengthOf(response);
    recorder.record('response', socket, () => ({ text: String(status), maxBytes, ...place }), body);
  });
}

/** `getHeader` doesn't know the headers that were passed to `writeHead`. */
function contentLengthOf(response: ServerResponse): number | undefined {
  const sent = /^content-length: (\d+)/im.exec(Reflect.get(response, '_header') ?? '')?.[1];
  const length = Number(sent ?? response.getHeader('content-length'));
  return Number.isSafeInteger(length) ? length : undefined;
}

function tapDatagrams(recorder: Recorder): void {
  const { prototype } = dgram.Socket;
  const closed = new WeakSet<object>();
  before(prototype, 'bind', (socket) => recorder.track(socket, 'UDP socket', () => !closed.has(socket)));
  before(prototype, 'close', (socket) => closed.add(socket));
  before(prototype, 'emit', (socket, [event, data, sender]) => {
    if (event === 'message')
      recorder.record(
        'receives-datagram',
        socket,
        () => ({ localPort: socket.address().port, remotePort: Object(sender).port }),
        data,
      );
  });
  before(prototype, 'send', (socket, [data, ...rest]) => {
    // Node queues the data of an unbound socket as a list, and calls `send` again.
    if (Array.isArray(data) && here().stack?.includes('clearQueue (node:dgram')) return;
    const numbers = rest.filter((one) => typeof one === 'number');
    const [offset = 0, length] = numbers.length > 1 ? numbers.splice(0, 2) : [];
    const sent = length === undefined ? data : Buffer.from(data as string).subarray(offset, offset + length);
    recorder.record('sends-datagram', socket, () => ({ remotePort: numbers[0], ...here() }), sent);
  });
}

function tapListeners(recorder: Recorder): void {
  for (const { prototype } of [net.Socket, net.Server, dgram.Socket]) {
    before<EventEmitter>(prototype, 'on', (subject, [event]) => {
      if (event === 'data' || event === 'message' || event === 'request')
        recorder.record('reads', subject, () => ({ text: event, ...here() }));
    });
    before<EventEmitter>(prototype, 'emit', (subject, [event]) => {
      if (event !== 'error' || subject.listenerCount('error') > 0) return;
      const { name = 'socket', origin } = recorder.resources.get(subject) ?? {};
      recorder.report('unhandled', subject, { text: name, stack: origin?.stack });
    });
  }
}

function tapTimers(recorder: Recorder): void {
  for (const owner of [globalThis, timers])
    for (const name of ['setTimeout', 'setInterval'])
      after<NodeJS.Timeout>(owner, name, (timer) =>
        recorder.track(timer, 'timer', () => timer.hasRef() && !Reflect.get(timer, '_destroyed')),
      );
  // With `then`, a rejection would count as handled.
  after<Promise<unknown>>(timerPromises, 'setTimeout', (sleep) =>
    recorder.track(sleep, 'timer', () => inspect(sleep).includes('<pending>')),
  );
}

const { apply } = Reflect;

function before<T extends object>(owner: T, name: string, observe: (self: T, args: unknown[]) => void): void {
  intercept(owner, name, (original, self, args) => {
    attempt(() => observe(self, args));
    return apply(original, self, args);
  });
}

function after<R>(owner: object, name: string, observe: (result: R) => void): void {
  intercept(owner, name, (original, self, args) => {
    const result: R = apply(original, self, args);
    attempt(() => observe(result));
    return result;
  });
}

/** A proxy keeps the properties of the function, which `util.promisify` reads. */
function intercept(owner: object, name: string, call: Required<ProxyHandler<() => never>>['apply']): void {
  Reflect.set(owner, name, new Proxy(Reflect.get(owner, name), Object.setPrototypeOf({ apply: call }, null)));
}

function attempt(observe: () => void): void {
  try {
    observe();
  } catch {
    // The arguments are invalid, or the submission changed a built-in. It must get Node's own behavior.
  }
}

function here(): Details {
  return { stack: new Error().stack };
}

function portsOf({ localPort, remotePort }: net.Socket): Details {
  return { localPort, remotePort };
}

function isData(value: unknown): boolean {
  return typeof value === 'string' || ArrayBuffer.isView(value);
}
