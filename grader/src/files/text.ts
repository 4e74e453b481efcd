import { decodeText } from './decode.ts';
import { type InputKind, readInput } from './limits.ts';

/** Reads a file that an editor may have saved, without its byte order mark. Throws `UsageError`. */
export function readText(path: string, kind: InputKind): string {
  return decodeText(readInput(path, kind), path).replace(/^\uFEFF+/, '');
}
