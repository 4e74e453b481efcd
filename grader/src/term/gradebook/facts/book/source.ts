import { resolve } from 'node:path';
import { folderKey } from '../tables/submissions.ts';
import type { Book, OwnerWork } from './book.ts';

/**
 * The repository, bundle or plain folder that contains a submission, according to `submissions.csv`. `commit` can be
 * abbreviated. Undefined if no row matches.
 */
export function sourceOf(book: Book, { lab, owner }: OwnerWork, commit: string): string | undefined {
  const row = book
    .rowsOf(lab, owner)
    .find((one) =>
      one.commit === ''
        ? commit !== '' && folderKey(one.repository).startsWith(commit)
        : one.commit.length >= 7 && (one.commit.startsWith(commit) || commit.startsWith(one.commit)),
    );
  return row === undefined || row.repository === '' ? undefined : resolve(book.folder, row.repository);
}
