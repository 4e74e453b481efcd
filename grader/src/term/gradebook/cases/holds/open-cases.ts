/** The requests and suspicions that keep a grade from being final. */

import type { Book } from '../../facts/book/book.ts';
import { workOfOwners } from '../../facts/book/rows-of.ts';
import type { StudentLab } from '../../grades/student-lab.ts';
import type { Finding } from '../finding.ts';
import { findingsOf } from './rules.ts';
import { isCaseWaived } from './waived-findings.ts';

/** Undecided requests and suspicions. They hold back no score, but keep the term from being final. */
export function openCases(book: Book, one: StudentLab): Finding[] {
  return findingsOf(book, one, ['regrade', 'identical', 'similar']).filter(
    (finding) => !isCaseWaived(book, one, finding),
  );
}

/** A grade rests on the work that counts, so it doesn't wait for a case about a version that was replaced. */
export function concernsGrade(
  book: Book,
  { work, graded }: StudentLab,
  { category, owners = [] }: Finding,
): boolean {
  if (category !== 'identical') return true;
  const code = graded?.grading.hashes.code;
  return (
    code !== undefined &&
    workOfOwners(book, work.lab, owners)
      .filter((other) => other !== work)
      .some((other) => other.graded.some(({ grading }) => grading.hashes.code === code))
  );
}
