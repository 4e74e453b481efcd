/** A release is final, so a page releases only the scores that it showed. */
import { sha256 } from '../../../files/hash.ts';
import { UsageError } from '../../../usage-error.ts';
import { type Term, termOf } from '../cases/term/term.ts';
import type { Book } from '../facts/book/book.ts';
import { unreleased } from './release.ts';

/** Identifies the students whom a release would cover, and their scores. */
export function checksumOfRelease(term: Term, lab: string): string {
  const scores = unreleased(term, lab).map(({ login, score }) => [login, score.current]);
  return sha256(JSON.stringify(scores)).slice(0, 12);
}

/** `shown` is the checksum that the page had. A program has none. */
export function requireShownRelease(book: Book, lab: string, shown: string): void {
  if (shown !== '' && shown !== checksumOfRelease(termOf(book), lab))
    throw new UsageError(
      'Nothing was released: the scores have changed since this page showed them. Reload the page, and look again.',
    );
}
