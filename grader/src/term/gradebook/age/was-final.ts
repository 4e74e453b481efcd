/** A new condition for final grades doesn't reopen those that were final before it. `results/inherited.ts` notes the facts of that time. */

import type { Book } from '../book/book.ts';
import { oncePerLab } from '../book/once-per-lab.ts';
import { formatVersionOf, isOlderThan } from '../folder/folder-format.ts';
import { stampOf, stampsOf, type Upgrade } from '../results/inherited.ts';
import { shownScore } from '../scores/score.ts';
import type { StudentLab } from '../scores/student-lab.ts';
import { releaseFor } from '../tables/releases.ts';
import { isComplete, lastAccepted, seenIn } from './sources.ts';

const stampsIn = oncePerLab(({ folder }, lab) => stampsOf(folder, lab));

/** Whether version 6 or earlier called the lab final, and knew the facts with these stamps. */
export function wasFinalWith(
  book: Book,
  one: StudentLab,
  pick: (all: ReturnType<typeof stampsOf>) => string[],
): boolean {
  if (seenIn(book).lines.length === 0 || formatVersionOf(book.folder) < 7) return true;
  const known = stampsIfClosed(book, one, 'inherited');
  return known !== undefined && pick(stampsIn(book, one.work.lab)).every((stamp) => known.includes(stamp));
}

/** Whether the lab was closed before failures by late days needed a confirmation, with today's work and score. */
export function wasFinalScore(book: Book, one: StudentLab): boolean {
  if (isOlderThan(book.folder, 8, 1)) return true;
  const { login, graded, assessment } = one;
  const known = stampsIfClosed(book, one, 'upgraded');
  if (known === undefined || (graded !== undefined && !known.includes(stampOf(graded.path)))) return false;
  const earlier = book.releases.filter(({ at }) => known.includes(stampOf(at)));
  return shownScore(releaseFor(earlier, assessment.lab, login), login, assessment).status !== 'changed';
}

/** The stamps that an upgrade noted. Undefined if more work could still come at that time. */
function stampsIfClosed(book: Book, one: StudentLab, upgrade: Upgrade): string | undefined {
  const { lab } = one.work;
  const lines = seenIn(book).of(lab, '');
  const { at, hash } = lines.find(({ what }) => what === upgrade) ?? {};
  const wasClosed =
    at === undefined ||
    Date.parse(at) > lastAccepted(one.assessment) ||
    (hash?.includes(stampsIn(book, lab).complete) && isComplete(book, one));
  return wasClosed ? hash : undefined;
}
