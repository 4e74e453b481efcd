/** Finds marks that may be of another attempt, but are in a column of `marks.csv` that doesn't count. */

import { finalParts } from '../../../../course/policy/grades/final-grade.ts';
import { passes } from '../../../../course/policy/pass-mark.ts';
import { columnKey } from '../../../../files/csv.ts';
import type { Book } from '../../facts/book/book.ts';
import { marksOf } from '../../facts/book/rows-of.ts';
import type { StudentLab } from '../../grades/student-lab.ts';
import type { Found } from '../finding.ts';

const OF_ATTEMPT = /resit|retake|retry|attempt|makeup/;

/** For a student who has failed a part, any such column may be her second attempt. */
export function unreadMarks(one: StudentLab, book: Book): Found[] {
  const marks = marksOf(book, one.login);
  if (marks === undefined || marks.ignored.length === 0) return [];
  const parts = finalParts(book.course).filter(({ share }) => share > 0);
  const hasFailed = parts.some(({ name, mark }) => {
    const points = marks.points.get(name);
    return points !== undefined && !passes(points, mark);
  });
  const isAttempt = (key: string): boolean =>
    parts.some(({ name }) => OF_ATTEMPT.test(key) || key.includes(columnKey(name)));
  return marks.ignored
    .filter((column) => hasFailed || isAttempt(columnKey(column)))
    .map((column) => ({
      kind: 'unread-file',
      subject: `marks.csv ${column}`,
      text: `marks.csv has a score in the column "${column}", which doesn't count; rename that column, as in "${parts.at(-1)?.name} resit", or delete it`,
      isAboutMarks: true,
    }));
}
