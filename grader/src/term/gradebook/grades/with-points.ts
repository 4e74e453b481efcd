/** What further points would do to a student's lab. */

import { FULL_POINTS } from '../../../course/catalogue.ts';
import { gradesOf, scoreOf } from '../../../course/policy/grades/grades.ts';
import { Rational } from '../../../course/policy/rational.ts';
import { withAdjustment } from '../../../course/policy/what-if/edits.ts';
import type { Book } from '../facts/book/book.ts';
import type { StudentLab } from './student-lab.ts';
import { studentLab } from './student-lab.ts';

/** A student's lab as it would be with further points. They apply to all work, so other work may count then. */
export function withPoints(book: Book, login: string, lab: string, value: string): StudentLab {
  const record = withAdjustment(book.recordOf(login), { lab, kind: 'points', value, at: book.now });
  return studentLab(book, login, lab, gradesOf(book.course, record));
}

/** The fewest points that raise a score to at least `target`: a whole number, or `exact`. Undefined if a limit prevents that. */
export function pointsToReach(
  book: Book,
  { login, work: { lab } }: StudentLab,
  target: Rational,
  exact: Rational,
): { readonly points: string; readonly score: Rational } | undefined {
  const options = Array.from({ length: FULL_POINTS }, (_, index) => Rational.of(index + 1)).concat(exact);
  for (const option of options.sort((a, b) => a.compare(b))) {
    const points = option.toDecimal();
    const score = scoreOf(withPoints(book, login, lab, points).assessment);
    if (score !== undefined && !target.exceeds(score)) return { points, score };
  }
  return undefined;
}
