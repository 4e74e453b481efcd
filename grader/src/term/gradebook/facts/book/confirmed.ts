/** What the rows of `confirmations.csv` settle. */

import { gradesOf, type LabAssessment } from '../../../../course/policy/grades/grades.ts';
import { comparePushes } from '../../../../course/policy/submissions.ts';
import type { Outcome } from '../../../../course/policy/what-if/better-work.ts';
import { outcomeIn } from '../../../../course/policy/what-if/better-work.ts';
import { decisiveFavors } from '../../../../course/policy/what-if/favors.ts';
import { byLogin } from '../../../lookup.ts';
import { type KeptWork, keptWorkIn, upgradeKey } from '../upgrade/decisions.ts';
import type { Book } from './book.ts';
import { oncePerLab } from './once-per-lab.ts';

const rowsIn = oncePerLab(({ confirmations }, lab) =>
  byLogin(
    confirmations
      .filter((row) => row.lab === lab)
      .map(({ login, anomaly }) => ({ login, key: upgradeKey(anomaly), keptWork: keptWorkIn(anomaly) })),
  ),
);

export function isConfirmed(book: Book, login: string, lab: string, key: string): boolean {
  return rowsIn(book, lab)(login).some((row) => row.key === key);
}

/** Whether staff kept the work that counts against a class of work that `other` belongs to. */
export function wasKeptAgainst(
  book: Book,
  login: string,
  assessment: LabAssessment,
  other: Outcome,
): boolean {
  const { lab, counted, submissions } = assessment;
  const kept = counted.submission?.first;
  if (kept === undefined || book.confirmations.length === 0) return false;
  if (wasFavorKept(book, login, lab, other)) return true;
  if (other.submission === undefined) return false;
  const { first: rival } = other.submission;
  const isGraded = submissions.includes(other.submission);
  return keptWorkOf(book, login, assessment).some(({ against, named, isUngraded = false }) => {
    const asked = submissions.filter(({ first }) => fits(named, first.commit));
    if (isUngraded === isGraded || asked.length === 0) return false;
    if (against === 'punctual') return other.own.daysLate === 0 && other.own.resit === undefined;
    if (against === 'same-code') return rival.code === kept.code;
    if (against === 'earlier') return comparePushes(rival, kept) < 0;
    return against === 'up-to-named' && asked.some(({ first }) => comparePushes(rival, first) <= 0);
  });
}

/** That decision is stored under the lab that paid for the favor. */
function wasFavorKept(book: Book, login: string, lab: string, other: Outcome): boolean {
  const record = book.recordOf(login);
  return decisiveFavors(book.course, record).some(
    ({ name, without }) =>
      outcomeIn(book.course, without, lab).submission === other.submission &&
      gradesOf(book.course, record)
        .labs.flatMap((one) => keptWorkOf(book, login, one))
        .some(({ against, named }) => against === 'without-favor' && named === name),
  );
}

/** The decisions about the work that counts now. */
function keptWorkOf(book: Book, login: string, { lab, counted }: LabAssessment): KeptWork[] {
  return rowsIn(
    book,
    lab,
  )(login)
    .flatMap(({ keptWork }) => keptWork ?? [])
    .filter(({ kept }) => fits(kept, `${counted.submission?.first.commit}`));
}

function fits(name: string | undefined, commit: string): boolean {
  return name === undefined || name === commit || name === commit.slice(0, 12);
}
