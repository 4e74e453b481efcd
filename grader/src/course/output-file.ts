import { basename, dirname, resolve } from 'node:path';
import { type Destination, requireReplaceable, writeOutputs } from '../files/outputs.ts';
import { Written } from '../files/written.ts';

/** A file that the user names for the output of a command. Both methods throw `WouldLoseWork`. */
export interface OutputFile {
  /** For commands that do other work before they write. */
  check(): void;
  write(content: string | Uint8Array): void;
}

/** A file without a record is moved aside if it looks like the command's output. Any other was probably named by mistake. */
export function outputFile(path: string, looksLikeOutput: (content: Buffer) => boolean): OutputFile {
  return {
    check: () => void requireReplaceable(besideFile(path, looksLikeOutput), [{ path: basename(path) }]),
    write: (content) => writeOutputs(besideFile(path, looksLikeOutput), [{ path: basename(path), content }]),
  };
}

/** The destination of the file `path`, and of others in its folder. */
export function besideFile(path: string, looksLikeOutput: (content: Buffer) => boolean): Destination {
  const file = resolve(path);
  return { folder: dirname(file), written: Written.besideFile(file), canMoveAside: looksLikeOutput };
}
