import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { UsageError } from '../usage-error.ts';

const MB = 1024 * 1024;

/** The largest inputs by kind. `result` is any JSON with traces, and `log` has a JSON value on each line. `pairs` compares all submissions. */
export const MAX_BYTES = {
  table: 32 * MB,
  json: 16 * MB,
  log: 128 * MB,
  result: 128 * MB,
  pairs: 500 * MB,
} as const;
export type InputKind = keyof typeof MAX_BYTES;

/** Validation is recursive. The limit leaves room for the deepest message within a trace. */
export const MAX_JSON_DEPTH = 400;
export const MAX_TABLE_LINES = 250_000;
export const MAX_TABLE_COLUMNS = 2000;
const MAX_LINE_LENGTH = MB;
const CHUNK_BYTES = 65_536;

const ADVICE = 'Check that it is the right file.';

export function requireSize(bytes: number, kind: InputKind, file: string): void {
  if (bytes > MAX_BYTES[kind])
    throw new UsageError(`${file} is too large: the limit is ${MAX_BYTES[kind] / MB} MB. ${ADVICE}`);
}

/** Reads a file, or throws `UsageError` without reading it if it is too large. `file` is the name that errors use. */
export function readInput(path: string, kind: InputKind, file: string = path): Buffer {
  const descriptor = openSync(path, 'r');
  try {
    const stats = fstatSync(descriptor);
    if (stats.isDirectory()) throw new UsageError(`${file} can't be read: it is a folder`);
    requireSize(stats.size, kind, file);
    // A pipe has no size, so the bytes are counted too.
    const chunks: Buffer[] = [];
    for (let total = 0; ; ) {
      const chunk = Buffer.allocUnsafe(stats.size || CHUNK_BYTES);
      const count = readSync(descriptor, chunk);
      if (count === 0) return Buffer.concat(chunks);
      if (total === 0 && stats.isFile() && count === stats.size) return chunk;
      total += count;
      requireSize(total, kind, file);
      chunks.push(Buffer.from(chunk.subarray(0, count)));
    }
  } finally {
    closeSync(descriptor);
  }
}

/** Throws `UsageError` if a table has too many lines, or a line that is too long. */
export function requireTableLines(text: string, file: string): void {
  let count = 0;
  let start = 0;
  for (const { index, 0: end } of text.matchAll(/\r\n?|\n|$/g)) {
    if (start < text.length && ++count > MAX_TABLE_LINES)
      throw new UsageError(`${file} is too large: the limit is ${MAX_TABLE_LINES} lines. ${ADVICE}`);
    if (index - start > MAX_LINE_LENGTH)
      throw new UsageError(
        `${file}, row ${count}: too long; the limit is ${MAX_LINE_LENGTH / MB} MB. ${ADVICE}`,
      );
    start = index + end.length;
  }
}

/** Text without brackets, and strings without escapes. Unbounded repetition would overflow the stack of the regular expression. */
const SAME_DEPTH = /(?:[^"[\]{}]+|"[^"\\]*"){0,100}/y;

/** The line at which a JSON text is nested too deeply, if it is. The text need not be valid. */
export function tooDeepLine(text: string): number | undefined {
  // Most texts have too few brackets to be too deep, and counting them is much faster.
  if (countOf('{', text) + countOf('[', text) <= MAX_JSON_DEPTH) return undefined;
  let depth = 0;
  for (let at = 0; at < text.length; at++) {
    SAME_DEPTH.lastIndex = at;
    SAME_DEPTH.test(text);
    at = SAME_DEPTH.lastIndex;
    const char = text[at];
    if (char === '"') at = endOfString(text, at);
    else if (char === ']' || char === '}') depth--;
    else if ((char === '[' || char === '{') && ++depth > MAX_JSON_DEPTH)
      return countOf('\n', text.slice(0, at)) + 1;
  }
  return undefined;
}

function countOf(char: string, text: string): number {
  let count = 0;
  for (let at = text.indexOf(char); at >= 0; at = text.indexOf(char, at + 1)) count++;
  return count;
}

function endOfString(text: string, start: number): number {
  for (let at = text.indexOf('"', start + 1); at >= 0; at = text.indexOf('"', at + 1)) {
    let backslashCount = 0;
    while (text[at - 1 - backslashCount] === '\\') backslashCount++;
    if (backslashCount % 2 === 0) return at;
  }
  return text.length;
}
