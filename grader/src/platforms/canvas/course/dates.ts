import { Temporal } from 'temporal-polyfill';
import { type Book, recordRemarks } from '../../../term/gradebook/gradebook.ts';
import type { Canvas } from '../api/client.ts';
import type { Column } from './assignments.ts';
import type { Matched } from './people.ts';

/** Notes each due date in Canvas that differs from the student's deadline. */
export async function recordDates(
  canvas: Canvas,
  all: readonly Column[],
  book: Book,
  { users }: Matched,
): Promise<void> {
  const columns = all.flatMap(({ lab, assignment: { id } }) => (lab === undefined ? [] : { lab, id }));
  if (columns.length === 0) return;
  const dates = await canvas.dueDates(columns.map(({ id }) => id));
  const localTimes = new Map<string, string>();
  const remarks = columns.flatMap(({ lab, id }) =>
    book.students.flatMap(({ login }) => {
      const user = users.get(login);
      if (user === undefined) return [];
      const at = dates[id]?.[user.id]?.due_at;
      if (!at) return { lab, login, due: undefined };
      // Canvas turns 23:59 into 23:59:59, so the seconds are left out.
      const due =
        localTimes.get(at) ??
        Temporal.Instant.from(at)
          .toString({ timeZone: book.course.timeZone })
          .slice(0, 'YYYY-MM-DDThh:mm'.length);
      localTimes.set(at, due);
      return { lab, login, due: due === book.datesOf(login, lab).usual.local ? undefined : due };
    }),
  );
  recordRemarks(book.folder, remarks);
}
