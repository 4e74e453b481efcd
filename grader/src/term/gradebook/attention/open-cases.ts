import { isComplete, lastAccepted, seenIn } from '../age/sources.ts';
import type { Book } from '../book/book.ts';
import { oncePerLab } from '../book/once-per-lab.ts';
import { formatVersionOf } from '../folder/folder-format.ts';
import { stampOf, stampsOf } from '../results/inherited.ts';
import type { StudentLab } from '../scores/student-lab.ts';
import type { Finding } from './finding.ts';
import { findingsOf } from './rules.ts';

/** Undecided requests and suspicions. They hold back no score, but keep the term from being final. */
export function openCases(book: Book, one: StudentLab): Finding[] {
  return findingsOf(book, one, ['regrade', 'identical', 'similar']).filter(
    ({ category, request, owners = [] }) =>
      !wasFinalWith(book, one, ({ similar }) => {
        if (request !== undefined) return [stampOf(request.url)];
        if (category === 'similar') return [similar];
        return book.work
          .filter(({ lab, owner }) => lab === one.work.lab && owners.includes(owner))
          .flatMap(({ graded }) => graded.map(({ path }) => stampOf(path)));
      }),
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
    book.work
      .filter((other) => other !== work && other.lab === work.lab && owners.includes(other.owner))
      .some((other) => other.graded.some(({ grading }) => grading.hashes.code === code))
  );
}

/** Whether an earlier version closed all these labs, with today's roster, marks and exams. */
export function wasFinalTerm(book: Book, all: readonly StudentLab[]): boolean {
  return all.every((one) => wasFinalWith(book, one, ({ term }) => [term]));
}

const stampsIn = oncePerLab(({ folder }, lab) => stampsOf(folder, lab));

/** Whether an earlier version called the lab final, and knew the facts with these stamps. */
function wasFinalWith(
  book: Book,
  one: StudentLab,
  pick: (all: ReturnType<typeof stampsOf>) => string[],
): boolean {
  const seen = seenIn(book);
  if (seen.lines.length === 0 || formatVersionOf(book.folder) < 7) return true;
  const { at, hash } = seen.of(one.work.lab, '').find(({ what }) => what === 'inherited') ?? {};
  if (hash === undefined) return false;
  const stamps = stampsIn(book, one.work.lab);
  const wasClosed =
    at === undefined ||
    Date.parse(at) > lastAccepted(one.assessment) ||
    (hash.includes(stamps.complete) && isComplete(book, one));
  return wasClosed && pick(stamps).every((stamp) => hash.includes(stamp));
}
