import { perform } from '../../src/term/gradebook/decisions/remedies/actions.ts';
import { type Book, openBook } from '../../src/term/gradebook/facts/book/book.ts';

/** Takes the action of the command `confirm` for each student. */
export function confirm(book: Book, logins: readonly string[], { lab, reason, by, at }): void {
  const read = () => openBook(book.folder, book.course);
  for (const login of logins)
    perform(book.folder, read, { type: 'confirm', lab, name: `@${login}`, values: { reason } }, { by, at });
}
