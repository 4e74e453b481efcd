import { readFileSync } from 'node:fs';
import * as z from 'zod';
import { parseValidJson } from '../../../files/json.ts';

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
