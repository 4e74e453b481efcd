import { parseLabId } from '../../../course/policy/lab-id.ts';
import { completionKey } from '../age/sources.ts';
import { isLeftOut } from '../attention/downloads/left-out.ts';
import type { Book } from '../book/book.ts';
import type { StudentLab } from '../scores/student-lab.ts';
import { readDecidedTable } from '../tables/decided.ts';
import { appendToLog } from '../tables/decision-log.ts';
import { CONFIRMATION_COLUMNS } from '../tables/decisions.ts';
import type { Author } from './action.ts';
import { linesOf, replaceRows } from './edit.ts';

const FILE = 'confirmations.csv';

/**
 * Records that no more work will come in these labs of students, or takes that back. Unless staff have named them, it skips those whom
 * the last download doesn't cover, and returns them. Call it within `changeFolder`.
 */
export function recordCompletion(
  book: Book,
  all: readonly StudentLab[],
  { by, at }: Author,
  shouldRemove: boolean,
  areNamed = false,
): StudentLab[] {
  const { folder, enrollment } = book;
  const leftOut = shouldRemove || areNamed ? [] : all.filter((one) => isLeftOut(book, one));
  const own = all.filter((one) => !leftOut.includes(one));
  const rows = own.map(({ login, assessment }) => ({
    lab: assessment.lab,
    login,
    anomaly: completionKey(assessment),
    reason: 'No more work will come',
    by,
    at,
  }));
  const old = readDecidedTable(folder, FILE, []).rows.filter(({ cell }) =>
    rows.some(
      ({ lab, login, anomaly }) =>
        anomaly === cell('anomaly') &&
        lab === parseLabId(cell('lab')) &&
        login === enrollment.byLogin.get(enrollment.ids.loginFor(cell('login')))?.login,
    ),
  );
  const edits = replaceRows(folder, FILE, CONFIRMATION_COLUMNS, { old, rows: shouldRemove ? [] : rows });
  appendToLog(
    folder,
    edits.flatMap(linesOf).map((line) => ({ ...line, by, at })),
  );
  return leftOut;
}
