import { isUtf8 } from 'node:buffer';
import { UsageError } from '../usage-error.ts';
import { type InputKind, readInput } from './limits.ts';

/**
 * Decodes UTF-8 or UTF-16, and keeps a byte order mark. Throws `UsageError` for older encodings: their bytes mean different letters
 * in different countries. `format` is what to choose when saving the file again.
 */
export function decodeText(bytes: Uint8Array, file: string, format = 'UTF-8'): string {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const encoding = utf16Of(bytes);
  const fail = (detail: string) => new UsageError(`${file} is not UTF-8; save it as "${format}"${detail}`);
  if (encoding === undefined) {
    const text = buffer.toString();
    if (isUtf8(buffer)) return text;
    const line = text.slice(0, text.indexOf('\uFFFD')).split(/\r\n?|\n/).length;
    throw fail(` (line ${line} has a character in another encoding)`);
  }
  const decoder = new TextDecoder(encoding, { ignoreBOM: true, fatal: true });
  let text: string;
  try {
    text = decoder.decode(bytes);
  } catch {
    throw fail('');
  }
  if (text.includes('\0')) throw fail('');
  return text;
}

export function utf16Of([a, b, c, d]: Uint8Array): string | undefined {
  if ((a === 0xff && b === 0xfe) || (a && b === 0 && c && d === 0)) return 'utf-16le';
  if ((a === 0xfe && b === 0xff) || (a === 0 && b && c === 0 && d)) return 'utf-16be';
  return undefined;
}

/** Reads a file that an editor may have saved, without its byte order mark. Throws `UsageError`. */
export function readText(path: string, kind: InputKind): string {
  return decodeText(readInput(path, kind), path).replace(/^\uFEFF+/, '');
}
