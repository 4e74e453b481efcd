import { basename, dirname, resolve } from 'node:path';
import { courseRoot } from 'harness/runtime';
import { type Destination, requireReplaceable, writeOutputs } from '../files/outputs.ts';
import { Written } from '../files/written.ts';

/** A file that the user names for the output of a command. Both methods throw `WouldLoseWork`. */
export interface OutputFile {
  /** For commands that do other work before they write. */
  check(): void;
  write(content: string | Uint8Array): void;
}

export function outputFile(path: string, isEarlierOutput: (content: Buffer) => boolean): OutputFile {
  const to = besideFile(path, isEarlierOutput);
  return {
    check: () => requireReplaceable(to, [{ path: basename(path) }]),
    write: (content) => writeOutputs(to, [{ path: basename(path), content }]),
  };
}

/** The destination of the file `path`, and of others in its folder. */
export function besideFile(path: string, isEarlierOutput: (content: Buffer) => boolean): Destination {
  return { folder: dirname(resolve(path)), written: Written.ofCourse(courseRoot()), isEarlierOutput };
}
