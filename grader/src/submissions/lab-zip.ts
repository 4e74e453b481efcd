/** The file that a student submits. The labs' page writes it too, so this imports nothing of Node. */
import { strToU8, zipSync } from 'fflate';
import type { SourceFile } from 'harness/runtime';

/** It has no folder at its top, because Windows and macOS unpack it into a folder with its name. */
export function labZip(files: readonly SourceFile[]): Uint8Array<ArrayBuffer> {
  return zipSync(Object.fromEntries(files.map(({ path, text }) => [path, strToU8(text)])));
}
