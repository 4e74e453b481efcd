import * as lines from 'harness/files';

/** The only way out of a jail. Processes that are started inside don't inherit it. */
const STDOUT = 1;

/** Reads the request from standard input. It may arrive in parts, so a synchronous read would not be enough. */
export async function readRequest(): Promise<unknown> {
  const chunks: Buffer[] = [];
  for await (const chunk of process.stdin) chunks.push(chunk);
  return JSON.parse(Buffer.concat(chunks).toString('utf8'));
}

/** Writes one JSON line. Returns when all of it is written. */
export function writeRecord(record: unknown): void {
  lines.writeRecord(record, STDOUT);
}
