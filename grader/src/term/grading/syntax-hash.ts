import { canonicalCode, isCode, type SourceFile } from 'harness/runtime';
import { sha256 } from '../../files/hash.ts';

/** A hash of a file and its path that ignores comments and formatting. */
export function hashSyntax(file: SourceFile): string {
  return sha256(`${file.path}\0${isCode(file) ? canonicalCode(file.text) : file.text}`);
}

/** One hash for the files of a submission, in any order. */
export function combineHashes(hashes: readonly string[]): string {
  return sha256(hashes.toSorted().join('\n'));
}
