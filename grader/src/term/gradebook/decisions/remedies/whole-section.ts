/** Actions for all students of a lab who have the same finding, such as a section with another due date in Canvas. */

import type { Book } from '../../facts/book/book.ts';
import { CONFIRMATIONS } from '../../facts/records/decided-tables.ts';
import { EXTENSIONS } from '../../facts/tables/extensions.ts';
import { openAnomalies } from '../confirm.ts';
import { record } from '../record.ts';
import { newRows } from '../replace-rows.ts';
import { type Action, localTimeIn, required } from './action.ts';

export const CANVAS_DATE: Action = {
  scope: 'lab',
  fields: ['until'],
  label: "Use Canvas's due date",
  command: ['enter', 'canvas-date'],
  apply: (book, step, author) => {
    const until = localTimeIn(book, step, 'until');
    const rows = loginsWith(book, step.lab, `missing-extension ${until}`).map((login) => ({
      lab: step.lab,
      login,
      until,
      reason: 'The due date in Canvas',
    }));
    return record(book, [newRows(EXTENSIONS, rows).flat()], author);
  },
};

export const CONFIRM_ALL: Action = {
  scope: 'lab',
  fields: ['finding'],
  optional: ['reason'],
  label: 'Keep the grades',
  command: ['confirm'],
  apply: (book, step, author) => {
    const [anomaly, reason] = [required(step, 'finding'), required(step, 'reason')];
    const rows = loginsWith(book, step.lab, anomaly).map((login) => ({
      lab: step.lab,
      login,
      anomaly,
      reason,
    }));
    return record(book, [newRows(CONFIRMATIONS, rows).flat()], author);
  },
};

function loginsWith(book: Book, lab: string, key: string): string[] {
  return book.students.flatMap(({ login }) =>
    openAnomalies(book, login, lab).some((one) => one.key === key) ? login : [],
  );
}
