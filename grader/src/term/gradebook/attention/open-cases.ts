import { isComplete, lastAccepted, seenIn } from '../age/sources.ts';
import type { Book } from '../book/book.ts';
import { oncePerLab } from '../book/once-per-lab.ts';
import { formatVersionOf } from '../folder/folder-format.ts';
import { stampOf, stampsOf } from '../folder/inherited.ts';
import type { StudentLab } from '../scores/student-lab.ts';
import { findingsOf } from './rules.ts';

/** Whether a request or a suspicion is open. It holds back no score, but its decision may change the grade. */
export function hasOpenCase(book: Book, one: StudentLab): boolean {
  return findingsOf(book, one, ['regrade', 'identical', 'similar']).some(
    ({ category, request }) =>
      !wasFinalWith(book, one, ({ similar, identical }) => {
        if (request !== undefined) return stampOf(request.url);
        return category === 'similar' ? similar : identical;
      }),
  );
}

/** Whether an earlier version closed all these labs, with today's roster, marks and exams. */
export function wasFinalTerm(book: Book, all: readonly StudentLab[]): boolean {
  return all.every((one) => wasFinalWith(book, one, ({ term }) => term));
}

const stampsIn = oncePerLab(({ folder }, lab) => stampsOf(folder, lab));

/** Whether an earlier version called the lab final, and knew the fact with this stamp. */
function wasFinalWith(
  book: Book,
  one: StudentLab,
  stamp: (all: ReturnType<typeof stampsOf>) => string,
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
  return wasClosed && hash.includes(stamp(stamps));
}
