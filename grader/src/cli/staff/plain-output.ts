/** Escapes all that a command about a term prints, because names, reasons and any cell of a table can hold control characters. */
import { format } from 'node:util';
import { plainText } from '../../plain-text.ts';

/** Until `run` ends, the console prints plain text. Our own colors have to be written to `process.stdout`. */
export async function withPlainOutput<T>(run: () => T | Promise<T>): Promise<T> {
  const { log, warn, error } = console;
  const plain =
    (print: typeof log) =>
    (...values: unknown[]): void =>
      print(plainText(format(...values)));
  Object.assign(console, { log: plain(log), warn: plain(warn), error: plain(error) });
  try {
    return await run();
  } finally {
    Object.assign(console, { log, warn, error });
  }
}
