import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { type Answer, serveLocally } from './local-server.ts';
import { readRecord, updateRecord } from './server-record.ts';

const TICK_MS = 10_000;
const MAX_IDLE_MS = 24 * 60 * 60 * 1000;
const GONE: Answer = {
  status: 410,
  type: 'text/plain',
  body: 'This page was deleted, perhaps because its failure is gone. Run the command again.\n',
};

/**
 * Writes the record `file`, and serves the pages that commands add to it. Stops after a day without a request, or if the record is deleted or
 * replaced. It replaces only the record of the server `deadId`: of two servers that start together, the first stays.
 */
export async function servePages(file: string, deadId?: string): Promise<void> {
  const id = randomUUID();
  let idleMs = 0;
  const { address, directAddress, close } = await serveLocally({
    answer: async (name) => {
      idleMs = 0;
      return name === '' ? { type: 'text/plain', body: id } : readPage(file, name);
    },
  });
  const record = updateRecord(file, (other) =>
    other === undefined || other.id === deadId ? { id, address, directAddress, pages: [] } : other,
  );
  if (record?.id !== id) return close();
  // Counting ticks leaves out the time that a laptop sleeps.
  const timer = setInterval(() => {
    idleMs += TICK_MS;
    if (idleMs < MAX_IDLE_MS && readRecord(file)?.id === id) return;
    clearInterval(timer);
    void close();
  }, TICK_MS);
}

function readPage(file: string, name: string): Answer | undefined {
  const path = readRecord(file)?.pages.find((page) => page.name === name)?.path;
  if (path === undefined) return undefined;
  return existsSync(path) ? { type: 'text/html; charset=utf-8', body: readFileSync(path) } : GONE;
}
