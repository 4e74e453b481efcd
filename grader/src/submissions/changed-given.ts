import { isCode, isSameCode, type LabManifest, readOriginals, type SourceFile } from 'harness/runtime';
import { decodeSource } from '../files/decode.ts';
import { type Entry, isFile, UnreadableSubmission } from './selection.ts';

/** Comments and formatting don't add more than this. Larger copies aren't parsed. */
const MAX_ADDED_BYTES = 64 * 1024;

/** The paths of the student's `copies` of given files whose code differs from the original. */
export function changedGivenFiles(
  copies: readonly Entry[],
  lab: LabManifest,
  read: (entry: Entry) => Buffer,
): string[] {
  return readOriginals(lab)
    .filter((original) => {
      const copy = copies.find(({ path }) => path === original.path);
      return copy !== undefined && !matches(copy, original, read);
    })
    .map(({ path }) => path);
}

function matches(copy: Entry, original: SourceFile, read: (entry: Entry) => Buffer): boolean {
  if (!isFile(copy) || copy.size > Buffer.byteLength(original.text) + MAX_ADDED_BYTES) return false;
  try {
    const text = decodeSource(read(copy));
    return isCode(original) ? isSameCode(text, original.text) : wordsOf(text) === wordsOf(original.text);
  } catch (error) {
    // Grading doesn't need the copy.
    if (error instanceof UnreadableSubmission) return false;
    throw error;
  }
}

function wordsOf(text: string): string {
  return text.trim().replace(/\s+/g, ' ');
}
