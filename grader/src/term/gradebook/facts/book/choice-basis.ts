import { formatSeen } from '../../../../course/policy/grades/choice.ts';
import type { Outcome } from '../../../../course/policy/what-if/better-work.ts';
import { ifChosen } from '../../../../course/policy/what-if/better-work.ts';
import { isInWindow } from '../../../../course/policy/windows.ts';
import { sha256 } from '../../../../files/hash.ts';
import type { Book } from './book.ts';
import { versionsOf } from './pending.ts';

/** What a choice for these students sees now: each push, and what it is worth to each of them. It is stored with the choice. */
export function basisOfChoice(book: Book, logins: readonly string[], lab: string): string {
  const seen = logins.flatMap((login) => {
    const record = book.recordOf(login);
    const versions = book.workOf(login).flatMap((work) => (work.lab === lab ? versionsOf(work) : []));
    return versions.map(({ commit, submission }) => ({
      commit: commit.slice(0, 12),
      terms: submission?.at && termsOf(ifChosen(book.course, record, lab, submission)),
    }));
  });
  return formatSeen(seen);
}

/** A checksum of the work that counts, its points, and its terms. Points from staff apply to all work alike, so only a pass by them matters. */
export function termsOf({ own: { line, limit, resit, windows }, submission, missedDays }: Outcome): string {
  const points = limit?.liftedBy ? limit.pointsBefore : submission?.points;
  const isAccepted = submission !== undefined && windows.some((one) => isInWindow(one, submission.arrival));
  const terms = [
    submission?.files,
    points,
    isAccepted,
    resit?.cap,
    line.ledger.days,
    line.ledger.extra,
    missedDays,
    line.passed,
  ];
  return sha256(JSON.stringify(terms)).slice(0, 8);
}
