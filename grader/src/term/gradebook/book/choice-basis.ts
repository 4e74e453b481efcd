import type { Book } from './book.ts';

/** What a choice for these students sees now. It is stored with the choice. */
export function basisOfChoice(book: Book, logins: readonly string[], lab: string): string {
  const submissions = logins.flatMap((login) => book.recordOf(login, lab).work.get(lab)?.submissions ?? []);
  return [...new Set(submissions.map(({ first, points }) => `${first.commit.slice(0, 12)}:${points}`))].join(
    ' ',
  );
}
