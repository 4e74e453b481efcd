/** What the rows of `confirmations.csv` settle. The keys that only earlier releases wrote are translated here. */

import { gradesOf, type LabAssessment } from '../../../course/policy/grades/grades.ts';
import { comparePushes } from '../../../course/policy/submissions.ts';
import type { Outcome } from '../../../course/policy/what-if/better-work.ts';
import { outcomeIn } from '../../../course/policy/what-if/better-work.ts';
import { decisiveFavors } from '../../../course/policy/what-if/favors.ts';
import type { Book } from './book.ts';
import { oncePerLab } from './once-per-lab.ts';

/** Releases 4 and 5 stored these about the work of a resit. */
const MERGED_KINDS: ReadonlyMap<string, string> = new Map([
  ['provisional', 'unofficial'],
  ['public-only', 'unofficial'],
  ['no-jail', 'unofficial'],
  ['other-rules', 'other-conditions'],
]);

const keysIn = oncePerLab(
  ({ confirmations }, lab) =>
    new Set(
      confirmations
        .filter((row) => row.lab === lab)
        .map(
          ({ login, anomaly }) =>
            `${login} ${anomaly.replace(/^\S+/, (kind) => MERGED_KINDS.get(kind) ?? kind)}`,
        ),
    ),
);

export function isConfirmed(book: Book, login: string, lab: string, key: string): boolean {
  return keysIn(book, lab).has(`${login} ${key}`);
}

/** Whether staff kept the work that counts against `other`, in release 5 or earlier. Those keys have no points or terms. */
export function wasKeptAgainst(
  book: Book,
  login: string,
  { lab, counted, submissions }: LabAssessment,
  other: Outcome,
): boolean {
  const kept = counted.submission?.first;
  if (kept === undefined || book.confirmations.length === 0) return false;
  if (wasFavorKept(book, login, lab, other)) return true;
  if (other.submission === undefined) return false;
  const { first: rival } = other.submission;
  const has = (key: string): boolean => isConfirmed(book, login, lab, key);
  const isEarlier = comparePushes(rival, kept) < 0;
  const isPunctual = other.own.daysLate === 0 && other.own.resit === undefined;
  const failure = `late-failure ${kept.commit.slice(0, 12)}`;
  if (!submissions.includes(other.submission))
    return (
      (isPunctual && has(`punctual-not-graded ${kept.commit}`)) || (isEarlier && has(`${failure} ungraded`))
    );
  return (
    (isPunctual && has(`worse-late-version ${kept.commit}`)) ||
    (rival.code === kept.code && has(`unequal-points ${kept.commit}`)) ||
    (isEarlier && submissions.some(({ first }) => has(`${failure} ${first.commit.slice(0, 12)}`))) ||
    submissions.some(
      ({ first }) => comparePushes(rival, first) <= 0 && has(`outdated-choice ${first.commit}`),
    )
  );
}

/** That key is stored under the lab that paid for the favor. */
function wasFavorKept(book: Book, login: string, lab: string, other: Outcome): boolean {
  const record = book.recordOf(login);
  return decisiveFavors(book.course, record).some(
    ({ name, without }) =>
      outcomeIn(book.course, without, lab).submission === other.submission &&
      gradesOf(book.course, record).labs.some((one) =>
        isConfirmed(book, login, one.lab, `costly-favor ${name} ${one.counted.submission?.first.commit}`),
      ),
  );
}
