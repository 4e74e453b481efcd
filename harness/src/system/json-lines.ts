/** How our processes talk to each other: one JSON value per line. */
import { readSync, writeSync } from 'node:fs';
import type { Readable } from 'node:stream';
import { StringDecoder } from 'node:string_decoder';

/** The descriptor on which a process of the harness writes its records. The submission can't reach it. */
export const RECORD_FD = 3;

const CHUNK_BYTES = 65_536;

/** Writes one line. Returns when all of it is written. */
export function writeRecord(record: unknown, fd: number = RECORD_FD): void {
  const bytes = Buffer.from(`${JSON.stringify(record)}\n`);
  for (let at = 0; at < bytes.length; ) at += whenReady(() => writeSync(fd, bytes, at));
}

/** Returns a function that takes text in pieces, and returns the length of the unfinished line. */
export function lineSplitter(onLine: (line: string) => void): (text: string) => number {
  let unfinished = '';
  return (text) => {
    // Unlike readline, this does not split at U+2028, which a text of the submission may contain.
    const lines = text.split('\n');
    lines[0] = unfinished + lines[0];
    unfinished = lines.pop() ?? '';
    for (const line of lines) onLine(line);
    return unfinished.length;
  };
}

export function readLines(stream: Readable, onLine: (line: string) => void): void {
  stream.setEncoding('utf8').on('data', lineSplitter(onLine));
}

/** Returns a function that blocks until a pipe has its next line, and returns it, or `undefined` at the end. */
export function lineReader(fd: number): () => string | undefined {
  const lines: string[] = [];
  const split = lineSplitter((line) => lines.push(line));
  const decoder = new StringDecoder('utf8');
  const buffer = Buffer.allocUnsafe(CHUNK_BYTES);
  let isOpen = true;
  return () => {
    while (lines.length === 0 && isOpen) {
      const length = whenReady(() => readSync(fd, buffer));
      isOpen = length > 0;
      split(decoder.write(buffer.subarray(0, length)));
    }
    return lines.shift();
  };
}

/** Repeats a read or a write while its pipe is empty or full. Returns the number of bytes. */
function whenReady(transfer: () => number): number {
  for (;;) {
    try {
      return transfer();
    } catch (error) {
      const { code, syscall } = error as NodeJS.ErrnoException;
      // Windows reports the end of a pipe as an error.
      if (code === 'EOF' && syscall === 'read') return 0;
      if (code !== 'EAGAIN') throw error;
    }
  }
}
