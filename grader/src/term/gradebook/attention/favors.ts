import { decisiveFavors, harmfulFavors } from '../../../course/policy/favors.ts';
import type { Book } from '../book/book.ts';
import type { StudentLab } from '../scores/student-lab.ts';
import type { Found } from './finding.ts';

/** A favor makes another submission count, and the student is worse off for it. */
export function costlyFavors({ login, assessment }: StudentLab, { course, recordOf }: Book): Found[] {
  const { lab, line, submissions, counted, choice, adjustment } = assessment;
  const mayDiffer = line.ledger.days > 0 || submissions.length > 1 || adjustment.rows.length > 0;
  if (!mayDiffer || (choice !== undefined && line.ledger.days === 0)) return [];
  // This reads no results of other labs.
  if (decisiveFavors(course, recordOf(login, lab)).length === 0) return [];
  return harmfulFavors(course, recordOf(login), lab).map((favor) => ({
    kind: 'costly-favor',
    subject: `${favor.name} ${counted.submission?.first.commit ?? ''}`,
    text: `the result would be better without ${favor.source}, which makes another submission count; choose a submission of ${favor.lab} in choices.csv, or confirm the grade`,
  }));
}
