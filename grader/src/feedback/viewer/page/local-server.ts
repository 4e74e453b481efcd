import { randomBytes, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import { isInCourseContainer, MAX_PORT, publishedPorts } from '../../../course-container.ts';
import { UsageError } from '../../../usage-error.ts';

export const LOOPBACK = '127.0.0.1';
/** With any port, because an editor may forward ours to another one. */
const OWN_HOST = /^(127\.0\.0\.1|localhost|\[::1\])(:\d+)?$/;
const PROXY_URL = /^https?:\/\/[^?#{}]*\{port\}[^?#{}]*$/;
const NOT_FOUND =
  'Not found. Open the whole address that the command printed, with 127.0.0.1 or localhost as its host. Behind a proxy, set LAB_PROXY_URL.\n';
/** The maximum size of a form in bytes. */
const MAX_FORM = 100_000;

/** A page, a file, or the address of the page to show next. */
export type Answer =
  | {
      readonly type: string;
      readonly body: string | Buffer;
      readonly status?: number;
    }
  | { readonly location: string };

export interface Handlers {
  /** Answers a request for a path below the token. `form`: the fields of a submitted form. Undefined if there is no such page. */
  readonly answer: (path: string, form?: URLSearchParams) => Promise<Answer | undefined>;
  /** Accepts a WebSocket of a page of this server. */
  readonly connect?: (request: IncomingMessage, socket: Duplex, head: Buffer) => void;
}

export interface LocalServer {
  /** The address to open. It contains the access token. */
  readonly address: string;
  /** The same for programs on this machine, without any proxy. */
  readonly directAddress: string;
  readonly close: () => Promise<void>;
}

/**
 * Serves pages on this machine only, under a random token that other programs don't know. Checking the `Origin` header of
 * forms and WebSockets rejects other pages in the same browser, and checking the `Host` header prevents DNS rebinding.
 */
export async function serveLocally({ answer, connect }: Handlers): Promise<LocalServer> {
  const token = randomBytes(24).toString('base64url');
  const baseAt = readBase();
  const server = createServer(async (request, response) => {
    const path = pathOf(request, base, token);
    // Only browsers send an origin.
    if (request.method === 'POST' && request.headers.origin !== undefined && !isOwnOrigin(request, base)) {
      response.writeHead(403, { 'content-type': 'text/plain' }).end('Forms from other sites are refused.\n');
      return;
    }
    try {
      const form = request.method === 'POST' ? await readForm(request) : undefined;
      const answered = path === undefined ? undefined : await answer(decodeURIComponent(path), form);
      if (answered === undefined) {
        response.writeHead(404, { 'content-type': 'text/plain' }).end(NOT_FOUND);
      } else if ('location' in answered) {
        response.writeHead(303, { location: `${base.pathname}${token}/${answered.location}` }).end();
      } else {
        response
          .writeHead(answered.status ?? 200, {
            'content-type': answered.type,
            'cache-control': 'no-store',
            // With `no-referrer`, forms would have the origin `null`.
            'referrer-policy': 'same-origin',
            'x-content-type-options': 'nosniff',
            'x-frame-options': 'DENY',
          })
          .end(answered.body);
      }
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      response.writeHead(400, { 'content-type': 'text/plain; charset=utf-8' }).end(`${message}\n`);
    }
  });
  server.on('upgrade', (request, socket, head) => {
    // Node no longer handles the errors of this socket, and doesn't close it.
    socket.on('error', () => socket.destroy());
    if (connect === undefined || pathOf(request, base, token) !== 'ws' || !isOwnOrigin(request, base))
      socket.end('HTTP/1.1 403 Forbidden\r\nconnection: close\r\n\r\n', () => socket.destroy());
    else connect(request, socket, head);
  });
  if (isInCourseContainer()) await listenOnPublishedPort(server);
  else await once(server.listen(0, LOOPBACK), 'listening');
  const { port } = server.address() as AddressInfo;
  const base = baseAt(port);
  return {
    address: `${base.href}${token}/`,
    directAddress: `http://${LOOPBACK}:${port}/${token}/`,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}

/** Docker can't publish a container's loopback, or a port that it doesn't know in advance. Throws `UsageError`. */
async function listenOnPublishedPort(server: Server): Promise<void> {
  for (const port of publishedPorts()) {
    try {
      await once(server.listen(port, '0.0.0.0'), 'listening');
      return;
    } catch (error) {
      if (Reflect.get(Object(error), 'code') !== 'EADDRINUSE') throw error;
    }
  }
  throw new UsageError(
    'All published ports of the container are in use. Stop another report with Ctrl+C, or restart the container.',
  );
}

/** Waits until the user presses Ctrl+C. */
export async function untilInterrupted(): Promise<void> {
  await new Promise<void>((resolve) => {
    process.once('SIGINT', () => resolve());
    process.once('SIGTERM', () => resolve());
  });
}

async function readForm(request: IncomingMessage): Promise<URLSearchParams> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of request) {
    size += chunk.length;
    if (size > MAX_FORM) throw new Error('The form is too long.');
    chunks.push(chunk);
  }
  // Browsers send each line break as CRLF.
  return new URLSearchParams(Buffer.concat(chunks).toString().replaceAll('%0D%0A', '%0A'));
}

/** Where a browser finds each port of this machine. Throws `UsageError`. */
export function readBase(): (port: number) => URL {
  // code-server would send the browser to this proxy anyway, but without the path that has our token.
  const ofEditor = process.env.VSCODE_PROXY_URI?.replaceAll('{{port}}', '{port}') ?? '';
  const pattern =
    process.env.LAB_PROXY_URL || (PROXY_URL.test(ofEditor) ? ofEditor : `http://${LOOPBACK}:{port}`);
  const at = (port: number): string => pattern.replaceAll('{port}', String(port)).replace(/\/?$/, '/');
  if (!PROXY_URL.test(pattern) || !URL.canParse(at(MAX_PORT)))
    throw new UsageError(
      '$LAB_PROXY_URL must be an address that contains {port}, such as https://{port}.example.org.',
    );
  return (port) => new URL(at(port));
}

export function isOwnHost(host: string | undefined, base: URL): boolean {
  return host === base.host || OWN_HOST.test(host ?? '');
}

function isOwnOrigin({ headers: { host = '', origin } }: IncomingMessage, base: URL): boolean {
  return (
    origin === base.origin ||
    (OWN_HOST.test(host) && (origin === `http://${host}` || origin === `https://${host}`))
  );
}

/** The requested path below the token. The comparison takes constant time, so that timing reveals nothing about the token. */
function pathOf({ url = '', headers }: IncomingMessage, base: URL, token: string): string | undefined {
  if (!isOwnHost(headers.host, base)) return undefined;
  const right = Buffer.from(`/${token}/`);
  const given = Buffer.from(url.slice(0, right.length));
  if (given.length !== right.length || !timingSafeEqual(given, right)) return undefined;
  return url.slice(right.length).replace(/\?.*$/s, '');
}
