import { Readable } from 'node:stream';
import { TextDecoder } from 'node:util';

/** Decodes a script of commands while it arrives. It is UTF-8, or UTF-16 with a byte order mark, which `>` writes in Windows PowerShell. */
export function scriptText(input: NodeJS.ReadableStream): Readable {
  return Readable.from(decode(input));
}

async function* decode(input: NodeJS.ReadableStream): AsyncGenerator<string> {
  let decoder: TextDecoder | undefined;
  for await (const chunk of input) {
    const bytes = Buffer.from(chunk);
    decoder ??= new TextDecoder(encodingOf(bytes[0]));
    yield decoder.decode(bytes, { stream: true });
  }
}

/** UTF-8 never contains these bytes. */
function encodingOf(firstByte: number | undefined): string {
  if (firstByte === 0xff) return 'utf-16le';
  return firstByte === 0xfe ? 'utf-16be' : 'utf-8';
}
