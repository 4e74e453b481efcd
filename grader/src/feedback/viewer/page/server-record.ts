/** The files through which commands find the page server, and tell it what to serve. Each is written whole, so none needs a lock. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import * as z from 'zod';
import { sha256 } from '../../../files/hash.ts';
import { parseValidJson } from '../../../files/json.ts';
import { writeFile } from '../../../files/write.ts';

/** Short, so that a link fits in a row. */
const NAME_CHARS = 10;

/** Only its owner can read it. */
const ServerRecord = z.object({
  /** The server's answer at its root. Another program that has taken over the port doesn't know it. */
  id: z.string(),
  /** Goes into the names of pages, so that the address of one doesn't reveal the others. */
  secret: z.string(),
  address: z.string(),
  directAddress: z.string().regex(/^http:\/\/127\.0\.0\.1:\d+\//),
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

/** Lets the server of the record `file` serve the page at `path`, and returns its address. */
export function addPage(file: string, { secret, address }: ServerRecord, path: string): string {
  const name = sha256(secret + path).slice(0, NAME_CHARS);
  writeFile(pageEntry(file, name), path);
  return address + name;
}

/** The path of the page that was added under this name. */
export function findPage(file: string, name: string): string | undefined {
  if (name.length !== NAME_CHARS || /[^0-9a-f]/.test(name)) return undefined;
  const entry = pageEntry(file, name);
  return existsSync(entry) ? readFileSync(entry, 'utf8') : undefined;
}

function pageEntry(file: string, name: string): string {
  return join(dirname(file), 'pages', name);
}
