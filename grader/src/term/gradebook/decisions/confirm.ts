import { UsageError } from '../../../usage-error.ts';
import { isCalled } from '../../names.ts';
import type { Finding } from '../cases/finding.ts';
import { findingsOf } from '../cases/holds/rules.ts';
import type { Book } from '../facts/book/book.ts';
import type { Decision } from '../facts/book/decisions.ts';
import { isCounting } from '../facts/records/decided.ts';
import { CONFIRMATIONS } from '../facts/records/decided-tables.ts';
import type { Confirmation } from '../facts/tables/decisions.ts';
import { studentLab } from '../grades/student-lab.ts';

/** What staff can confirm in one lab of a student. */
export function openAnomalies(book: Book, login: string, lab: string): readonly Finding[] {
  return findingsOf(book, studentLab(book, login, lab), ['anomaly', 'failure']);
}

export function confirmationsFor(
  logins: readonly string[],
  given: Omit<Confirmation, 'login' | 'anomaly'>,
  findingsFor: (login: string) => readonly Finding[],
): Confirmation[] {
  if (given.reason.trim() === '') throw new UsageError('--reason must not be empty.');
  return logins.flatMap((login) => findingsFor(login).map(({ key }) => ({ ...given, login, anomaly: key })));
}

/** The rows that say that the similar or identical code of these owners is no concern. Throws `UsageError` if they were never listed. */
export function dismissalsFor(
  book: Book,
  pair: readonly string[],
  given: Omit<Confirmation, 'login' | 'anomaly'>,
): Confirmation[] {
  const isPair = ({ owners = [] }: Finding): boolean =>
    owners.length === pair.length && owners.every((owner) => pair.some((name) => isCalled(owner, name)));
  const logins = book.work.flatMap(({ lab, owner, members }) =>
    lab === given.lab && pair.some((name) => isCalled(owner, name)) ? members : [],
  );
  const rowsIn = (from: Book): Confirmation[] =>
    confirmationsFor(logins, given, (login) =>
      findingsOf(from, studentLab(from, login, given.lab), ['similar', 'identical']).filter(isPair),
    );
  const rows = rowsIn(book);
  if (rows.length === 0 && rowsIn({ ...book, confirmations: [] }).length === 0)
    throw new UsageError(
      `${given.lab} lists no pair ${pair.join(' and ')}. Write both names as the report has them, with a comma.`,
    );
  return rows;
}

/** The confirmations in force for one lab of these students. */
export function confirmationsOf({ decisions }: Book, logins: readonly string[], lab: string): Decision[] {
  return decisions
    .of(...logins)
    .filter((one) => one.table === CONFIRMATIONS && one.lab === lab && isCounting(one));
}
