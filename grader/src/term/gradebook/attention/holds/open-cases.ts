import { stampsIn, wasClosedWith } from '../../age/was-final.ts';
import type { Book } from '../../book/book.ts';
import { stampOf } from '../../results/inherited.ts';
import type { StudentLab } from '../../scores/student-lab.ts';
import type { Finding } from '../finding.ts';
import { findingsOf } from './rules.ts';

/** Undecided requests and suspicions. They hold back no score, but keep the term from being final. */
export function openCases(book: Book, one: StudentLab): Finding[] {
  return findingsOf(book, one, ['regrade', 'identical', 'similar']).filter(
    (finding) => !wasClosedWith(book, one, 'closedCases', stampsBehind(book, one.work.lab, finding)),
  );
}

function stampsBehind(book: Book, lab: string, { category, request, owners = [] }: Finding): string[] {
  if (request !== undefined) return [stampOf(request.url)];
  if (category === 'similar') return [stampsIn(book, lab).similar];
  return book.work
    .filter((work) => work.lab === lab && owners.includes(work.owner))
    .flatMap(({ graded }) => graded.map(({ path }) => stampOf(path)));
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
    book.work
      .filter((other) => other !== work && other.lab === work.lab && owners.includes(other.owner))
      .some((other) => other.graded.some(({ grading }) => grading.hashes.code === code))
  );
}

/** Whether an earlier version closed all these labs, with today's roster, marks and exams. */
export function wasFinalTerm(book: Book, all: readonly StudentLab[]): boolean {
  return all.every((one) => wasClosedWith(book, one, 'closedCases', [stampsIn(book, one.work.lab).term]));
}
