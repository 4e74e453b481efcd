import { join } from 'node:path';
import { addRows } from '../../../files/csv.ts';
import { UsageError } from '../../../usage-error.ts';
import type { Finding } from '../attention/finding.ts';
import { findingsOf } from '../attention/rules.ts';
import type { Book } from '../book/book.ts';
import { studentLab } from '../scores/student-lab.ts';
import { changeFolder } from '../tables/change.ts';
import { CONFIRMATION_COLUMNS, type Confirmation } from '../tables/decisions.ts';

/** A student's anomalies in one lab. */
export function openAnomalies(book: Book, login: string, lab: string): readonly Finding[] {
  return findingsOf(book, studentLab(book, login, lab), ['anomaly']);
}

/** Records that the grades of some students are right despite their current anomalies. Read `book` within the same `changeFolder`. */
export function confirm(
  book: Book,
  logins: readonly string[],
  given: Omit<Confirmation, 'login' | 'anomaly'>,
): readonly Confirmation[] {
  if (given.reason.trim() === '') throw new UsageError('--reason must not be empty.');
  const rows = logins.flatMap((login) =>
    openAnomalies(book, login, given.lab).map(({ key }) => ({ ...given, login, anomaly: key })),
  );
  if (rows.length > 0)
    changeFolder(book.folder, () =>
      addRows(join(book.folder, 'confirmations.csv'), CONFIRMATION_COLUMNS, rows),
    );
  return rows;
}
