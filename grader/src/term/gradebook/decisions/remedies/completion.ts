import type { Book } from '../../facts/book/book.ts';
import { CONFIRMATIONS } from '../../facts/records/decided-tables.ts';
import { completionKey } from '../../grades/age/sources.ts';
import type { StudentLab } from '../../grades/student-lab.ts';
import { confirmationsOf } from '../confirm.ts';
import type { Author } from '../record.ts';
import { record } from '../record.ts';
import { newRows, removals } from '../replace-rows.ts';

/** Records that no more work will come in these labs of students, or takes that back. Call it within `changeFolder`. */
export function recordCompletion(
  book: Book,
  own: readonly StudentLab[],
  author: Author,
  shouldRemove: boolean,
): void {
  const rows = own.map(({ login, assessment }) => ({
    lab: assessment.lab,
    login,
    anomaly: completionKey(assessment),
    reason: 'No more work will come',
  }));
  const old = rows.flatMap(({ lab, login, anomaly }) =>
    confirmationsOf(book, [login], lab).filter(({ cells }) => cells.anomaly === anomaly),
  );
  record(
    book,
    shouldRemove ? removals(book, CONFIRMATIONS, old, 'Removed') : newRows(CONFIRMATIONS, rows),
    author,
  );
}
