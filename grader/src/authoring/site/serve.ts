/** Serves a site on this machine, as a static host would. */
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { extname, join } from 'node:path';
import { unescape as decodePercents } from 'node:querystring';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { isInCourseContainer, publishedPorts } from '../../course-container.ts';
import { isOwnHost, LOOPBACK, readBase } from '../../feedback/viewer/page/local-server.ts';
import { sha256 } from '../../files/hash.ts';
import { realPath } from '../../files/real-path.ts';
import { Written } from '../../files/written.ts';
import { UsageError } from '../../usage-error.ts';
import { INDEX } from './paths.ts';

/** Below the ports that systems hand out by chance. Browsers refuse none of these. */
const PORTS = { first: 20_000, count: 10_000 };

export const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.txt': 'text/plain; charset=utf-8',
  '.wasm': 'application/wasm',
  '.zip': 'application/zip',
};

export interface ServedSite {
  readonly address: string;
  readonly close: () => Promise<void>;
}

/** Browsers keep a visitor's code by address. So a folder always has the same port, and another folder most likely another. */
export function portOf(folder: string): number {
  if (isInCourseContainer()) return Math.max(...publishedPorts());
  return PORTS.first + (Number.parseInt(sha256(realPath(folder)).slice(0, 8), 16) % PORTS.count);
}

/** Throws `UsageError` if the folder's port is in use. */
export async function serveSite(folder: string): Promise<ServedSite> {
  const port = portOf(folder);
  const base = readBase()(port);
  const answer = siteFiles(folder);
  const server = createServer((request, response) => {
    // The check of the host prevents DNS rebinding.
    if (isOwnHost(request.headers.host, base)) void answer(request, response);
    else notFound(response);
  });
  try {
    // Docker can't publish a container's loopback.
    await once(server.listen(port, isInCourseContainer() ? '0.0.0.0' : LOOPBACK), 'listening');
  } catch (error) {
    if (!['EADDRINUSE', 'EACCES'].includes(Reflect.get(Object(error), 'code'))) throw error;
    const other = isInCourseContainer()
      ? ''
      : ', or choose another folder. That has another address, where the browser has none of your saved code';
    throw new UsageError(
      `The site is written, but its port ${port} is in use.\nIf an earlier --serve is still running, it now shows the new site: ${base.href}\nOtherwise, stop the program that uses the port${other}.`,
    );
  }
  return {
    address: base.href,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}

/** Answers requests with the files that `writeSite` put into `folder`, as they are now. Others, such as those of git, aren't found. */
export function siteFiles(
  folder: string,
): (request: IncomingMessage, response: ServerResponse) => Promise<void> {
  const compressed = new Map<string, Promise<Buffer>>();
  return async ({ url = '/', headers }, response) => {
    const path = decodePercents(url.replace(/\?.*/s, ''));
    const file = join(folder, path === '/' ? INDEX : path);
    const type = CONTENT_TYPES[extname(file)];
    const content = await readOwnFile(file, folder).catch(() => undefined);
    if (type === undefined || content === undefined) return notFound(response);
    const etag = `W/"${sha256(content)}"`;
    response
      .setHeader('etag', etag)
      .setHeader('cache-control', 'no-cache')
      .setHeader('vary', 'accept-encoding');
    if (headers['if-none-match'] === etag) return void response.writeHead(304).end();
    response.setHeader('content-type', type).setHeader('x-content-type-options', 'nosniff');
    if (!/\bgzip\b/.test(headers['accept-encoding'] ?? '')) return void response.end(content);
    const packed = compressed.get(etag) ?? promisify(gzip)(content);
    compressed.set(etag, packed);
    response.setHeader('content-encoding', 'gzip').end(await packed);
  };
}

async function readOwnFile(file: string, folder: string): Promise<Buffer | undefined> {
  // A link may lead anywhere, so its target must be ours.
  const real = realPath(file);
  return Written.inFolder(realPath(folder)).hasPath(real) ? readFile(real) : undefined;
}

function notFound(response: ServerResponse): void {
  response.writeHead(404, { 'content-type': 'text/plain' }).end('Not found.\n');
}
