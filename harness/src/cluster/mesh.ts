import { connect, createServer, type Server, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import * as z from 'zod';
import type { NodeId } from '../node/node.ts';
import { JsonValue } from '../sim/traces/trace.ts';
import { LOOPBACK, portOf } from '../sockets/loopback.ts';

/** A message on the wire, with the life of its sender and its number on the link. */
const Frame = z.object({ life: z.int(), count: z.int(), message: JsonValue });
export type Frame = z.infer<typeof Frame>;

/** The first line of a connection: the sender, and a proof that it belongs to this cluster. */
const Hello = z.object({ from: z.int().nonnegative(), token: z.string() });

const MIN_BACKOFF_MS = 20;
const MAX_BACKOFF_MS = 1000;
/** So many messages wait for a connection. Further ones are lost. */
const MAX_WAITING = 1000;
/** So many bytes wait for a slow link. Further messages are lost. */
const MAX_UNREAD = 4 * 1024 * 1024;

interface Link {
  port: number;
  socket: Socket | undefined;
  isConnected: boolean;
  backoffMs: number;
  readonly waiting: string[];
}

/**
 * The links of one process to its links, over TCP on loopback. It connects when there is a message to send, and retries back off
 * exponentially. A frame is a line of JSON. Links are fair-loss: messages to a link that is down or slow are lost.
 */
export class Mesh {
  readonly #id: NodeId;
  readonly #token: string;
  readonly #onFrame: (from: NodeId, frame: Frame) => void;
  readonly #links = new Map<NodeId, Link>();
  readonly #server: Server;

  constructor(id: NodeId, token: string, onFrame: (from: NodeId, frame: Frame) => void) {
    this.#id = id;
    this.#token = token;
    this.#onFrame = onFrame;
    this.#server = createServer((socket) => this.#accept(socket));
  }

  /** Listens on `port`, or on any port if it is 0, and returns the port. */
  listen(port: number): Promise<number> {
    return new Promise((done, fail) => {
      this.#server.once('error', fail);
      this.#server.listen(port, LOOPBACK, () => done(portOf(this.#server)));
    });
  }

  /** Sets the port on which a link listens. */
  setPort(id: NodeId, port: number): void {
    const known = this.#links.get(id);
    if (known !== undefined) known.port = port;
    else
      this.#links.set(id, {
        port,
        socket: undefined,
        isConnected: false,
        backoffMs: MIN_BACKOFF_MS,
        waiting: [],
      });
  }

  send(to: NodeId, frame: Frame): void {
    const link = this.#links.get(to);
    if (link === undefined) return;
    const line = `${JSON.stringify(frame)}\n`;
    if (link.isConnected && link.socket !== undefined) {
      if (link.socket.writableLength <= MAX_UNREAD) link.socket.write(line);
      return;
    }
    if (link.waiting.length < MAX_WAITING) link.waiting.push(line);
    if (link.socket === undefined) this.#connect(link);
  }

  #connect(link: Link): void {
    const socket = connect({ port: link.port, host: LOOPBACK, noDelay: true });
    link.socket = socket;
    socket.once('connect', () => {
      link.isConnected = true;
      link.backoffMs = MIN_BACKOFF_MS;
      socket.write(`${JSON.stringify({ from: this.#id, token: this.#token })}\n`);
      for (const line of link.waiting.splice(0)) socket.write(line);
    });
    // The connection closes after any error.
    socket.on('error', () => {});
    socket.resume();
    socket.once('close', () => {
      const wasConnected = link.isConnected;
      link.isConnected = false;
      if (wasConnected) {
        link.socket = undefined;
        return;
      }
      link.waiting.length = 0;
      setTimeout(() => {
        link.socket = undefined;
        if (link.waiting.length > 0) this.#connect(link);
      }, link.backoffMs);
      link.backoffMs = Math.min(2 * link.backoffMs, MAX_BACKOFF_MS);
    });
  }

  #accept(socket: Socket): void {
    let from: NodeId | undefined;
    socket.on('error', () => {});
    const lines = createInterface({ input: socket });
    // readline repeats the errors of its input, and Windows resets the connections of a killed process.
    lines.on('error', () => {});
    lines.on('line', (line) => {
      const json = parsed(line);
      if (from !== undefined) {
        const frame = Frame.safeParse(json);
        if (frame.success) this.#onFrame(from, frame.data);
        return;
      }
      const hello = Hello.safeParse(json);
      if (hello.success && hello.data.token === this.#token) from = hello.data.from;
      else socket.destroy();
    });
  }
}

function parsed(line: string): unknown {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}
