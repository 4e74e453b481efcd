import { mkdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import * as z from 'zod';
import { parseValidJson, writeJson } from '../../../files/json.ts';
import { withLockSync } from '../../../files/lock.ts';

/** The file through which commands find the page server, and tell it what to serve. Only its owner can read it. */
const ServerRecord = z.object({
  /** The server's answer at its root. Another program that has taken over the port doesn't know it. */
  id: z.string(),
  address: z.string(),
  directAddress: z.string().regex(/^http:\/\/127\.0\.0\.1:\d+\//),
  pages: z.array(z.object({ name: z.string(), path: z.string() })),
});
export type ServerRecord = z.infer<typeof ServerRecord>;

/** Undefined if the file is missing or damaged. */
export function readRecord(file: string): ServerRecord | undefined {
  try {
    return parseValidJson(readFileSync(file, 'utf8'), ServerRecord);
  } catch {
    return undefined;
  }
}

/** Reads, changes and writes the record while no other process does. Returns the record as it is then. */
export function updateRecord(
  file: string,
  change: (record: ServerRecord | undefined) => ServerRecord | undefined,
): ServerRecord | undefined {
  mkdirSync(dirname(file), { recursive: true });
  return withLockSync(`${file}.lock`, () => {
    const before = readRecord(file);
    const after = change(before);
    if (after !== undefined && after !== before) writeJson(file, after);
    return after;
  });
}
