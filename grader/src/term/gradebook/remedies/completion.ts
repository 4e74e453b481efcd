import { confirmationsOf } from '../actions/confirm.ts';
import type { Author } from '../actions/record.ts';
import { record } from '../actions/record.ts';
import { completionKey } from '../age/sources.ts';
import { platformRules } from '../attention/platform-rules.ts';
import type { Book } from '../book/book.ts';
import type { StudentLab } from '../scores/student-lab.ts';
import { CONFIRMATIONS } from '../tables/decided-tables.ts';
import { newRows, removals } from './replace-rows.ts';

/**
 * Records that no more work will come in these labs of students, or takes that back. Unless staff have named them, it skips those whom
 * the last download doesn't cover, and returns them. Call it within `changeFolder`.
 */
export function recordCompletion(
  book: Book,
  all: readonly StudentLab[],
  author: Author,
  shouldRemove: boolean,
  areNamed = false,
): StudentLab[] {
  const leftOut = shouldRemove || areNamed ? [] : all.filter((one) => platformRules().isLeftOut(book, one));
  const own = all.filter((one) => !leftOut.includes(one));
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
  return leftOut;
}
