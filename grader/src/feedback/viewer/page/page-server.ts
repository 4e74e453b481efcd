import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { writeJson } from '../../../files/json.ts';
import { type Answer, serveLocally } from './local-server.ts';
import { findPage, type ServerRecord } from './server-record.ts';

const TICK_MS = 10_000;
const MAX_IDLE_MS = 24 * 60 * 60 * 1000;
const GONE: Answer = {
  status: 410,
  type: 'text/plain',
  body: 'This page was deleted, perhaps because its failure is gone. Run the command again.\n',
};

/**
 * Writes the record `file`, and serves the pages that commands add. Stops after a day without a request, or if the record is deleted.
 * Of two servers that start together, the last one's record stays, but both keep serving, since a link to either may have been printed.
 */
export async function servePages(file: string): Promise<void> {
  const id = randomUUID();
  let idleMs = 0;
  const { address, directAddress, close } = await serveLocally({
    answer: async (name) => {
      idleMs = 0;
      return name === '' ? { type: 'text/plain', body: id } : readPage(file, name);
    },
  });
  writeJson(file, { id, secret: randomUUID(), address, directAddress } satisfies ServerRecord);
  // Counting ticks leaves out the time that a laptop sleeps.
  const timer = setInterval(() => {
    idleMs += TICK_MS;
    if (idleMs < MAX_IDLE_MS && existsSync(file)) return;
    clearInterval(timer);
    void close();
  }, TICK_MS);
}

function readPage(file: string, name: string): Answer | undefined {
  const path = findPage(file, name);
  if (path === undefined) return undefined;
  return existsSync(path) ? { type: 'text/html; charset=utf-8', body: readFileSync(path) } : GONE;
}
