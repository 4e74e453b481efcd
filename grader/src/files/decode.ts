/** Turns the bytes of a file that a person has saved into text. */
import { UsageError } from '../usage-error.ts';

/** The encoding that a byte order mark names. Without one, it is UTF-8. */
export function encodingOf([first, second]: Uint8Array): string {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}

/**
 * Decodes UTF-8, or UTF-16 with a byte order mark, and keeps the mark. Throws `UsageError` for other encodings: their bytes mean
 * different letters in different countries. `format` is what to choose when saving the file again.
 */
export function decodeText(bytes: Uint8Array, file: string, format = 'UTF-8'): string {
  const encoding = encodingOf(bytes);
  const lenient = new TextDecoder(encoding).decode(bytes);
  if (lenient.includes('\0'))
    throw new UsageError(
      `${file} is a binary file, UTF-32, or UTF-16 without a byte order mark; save it as "${format}"`,
    );
  try {
    return new TextDecoder(encoding, { ignoreBOM: true, fatal: true }).decode(bytes);
  } catch {
    const line = lenient.slice(0, lenient.indexOf('\uFFFD')).split(/\r\n?|\n/).length;
    throw new UsageError(
      `${file} is not UTF-8; save it as "${format}" (line ${line} has a character in another encoding)`,
    );
  }
}

/** Source code is UTF-8, or UTF-16 with a byte order mark. A stray byte, as in a comment, doesn't keep it from being graded. */
export function decodeSource(bytes: Uint8Array): string {
  return new TextDecoder(encodingOf(bytes), { ignoreBOM: true }).decode(bytes);
}
