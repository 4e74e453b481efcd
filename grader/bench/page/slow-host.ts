/** A static host on loopback with the speed of a home connection, which counts what it sends. */
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join, relative, sep } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { CONTENT_TYPES } from '../../src/authoring/site/serve.ts';

export const MBIT_PER_SECOND = 50;
const BYTES_PER_MS = (MBIT_PER_SECOND * 1000) / 8;
const ROUND_TRIP_MS = 20;
const CHUNK_BYTES = 32_768;

export interface SlowHost {
  readonly address: string;
  /** The compressed size of the files that were sent since the last call. */
  takeSentBytes(): number;
  close(): void;
}

/** Compresses with gzip, and lets browsers keep a file for ten minutes, as GitHub Pages does. */
export async function serveSlowly(folder: string): Promise<SlowHost> {
  const files = new Map(
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => join(parentPath, name))
      .map((file) => [`/${relative(folder, file).replaceAll(sep, '/')}`, gzipSync(readFileSync(file))]),
  );
  let sentBytes = 0;
  // All answers share one line.
  let lineFreeAt = 0;
  const server = createServer(async ({ url = '' }, response) => {
    const path = url.replace(/\?.*/, '');
    const content = files.get(path);
    await sleep(ROUND_TRIP_MS);
    if (content === undefined) return void response.writeHead(404).end();
    response.writeHead(200, {
      'content-type': CONTENT_TYPES[extname(path)],
      'content-encoding': 'gzip',
      'content-length': content.length,
      'cache-control': 'max-age=600',
    });
    sentBytes += content.length;
    for (let start = 0; start < content.length; start += CHUNK_BYTES) {
      const chunk = content.subarray(start, start + CHUNK_BYTES);
      // A timer that comes a little late must not slow the line down.
      lineFreeAt = Math.max(lineFreeAt, performance.now() - ROUND_TRIP_MS) + chunk.length / BYTES_PER_MS;
      if (lineFreeAt > performance.now()) await sleep(lineFreeAt - performance.now());
      response.write(chunk);
    }
    response.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    address: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    takeSentBytes: () => {
      const bytes = sentBytes;
      sentBytes = 0;
      return bytes;
    },
    close: () => server.close().closeAllConnections(),
  };
}
