/** Who was in which group, and when. */

import { lastInstant } from '../../../../course/policy/lateness.ts';
import { isBy } from '../../../../course/policy/submissions.ts';
import { byLogin } from '../../../lookup.ts';
import { sameName } from '../../../names.ts';
import type { Owner } from '../tables/owners.ts';
import { readUploads } from '../tables/uploads.ts';
import type { Authorship } from './authors.ts';
import { authorsOfUpload } from './authors.ts';
import type { Book } from './book.ts';
import { hasKeptGroup } from './kept-groups.ts';
import { oncePerLab } from './once-per-lab.ts';
import { workOfUpload } from './rows-of.ts';

const searchesByAuthor = oncePerLab(({ searches, enrollment }, lab) =>
  byLogin(
    searches
      .filter((search) => search.lab === lab)
      .flatMap((search) =>
        search.authors.map((login) => ({ login: enrollment.byLogin.get(login)?.login ?? '', search })),
      ),
  ),
);

const uploadsByAuthor = oncePerLab((book, lab) =>
  byLogin(
    readUploads(book.folder)
      .uploads.filter((note) => note.lab === lab)
      .flatMap((note) => {
        const owner = workOfUpload(book, note)?.owner;
        if (owner !== undefined)
          return note.authors.map((name) => ({
            login: book.enrollment.byLogin.get(name)?.login ?? '',
            owner,
          }));
        // A group that has no members now. The upload of a single student has its own finding.
        return authorsOfUpload(book, note).filter(
          (one) => !book.enrollment.byLogin.has(one.owner) && !isSettled(book, one),
        );
      }),
  ),
);

/** Whether staff have already let a released score go with its group. */
function isSettled({ confirmations }: Book, { lab, login }: Authorship): boolean {
  return confirmations.some(
    (row) => row.lab === lab && row.login === login && row.anomaly.startsWith('vanished-score '),
  );
}

/** The other groups that had work while a member of `owner` was in them. */
export function groupsLeft(book: Book, lab: string, owner: string, login: string): string[] {
  if (hasKeptGroup(book.confirmations, lab, login)) return [];
  // If the repository was renamed with its group, no work is lost.
  const id = book.searchesOf(lab, owner)[0]?.repository?.id;
  const authoredBy = searchesByAuthor(book, lab);
  const others = authoredBy(login)
    .filter(({ search }) => id === undefined || search.repository?.id !== id)
    .map(({ search }) => search.owner);
  // A new export of groups moves students in earlier labs too, which staff may not intend.
  if (book.hasGroupsForAllLabs(lab))
    others.push(...uploadsByAuthor(book, lab)(login).map((one) => one.owner));
  return [...new Set(others)].filter((other) => !sameName(other, owner));
}

/** The labs that are over, in which a student has left `group`. */
export function labsLeft(book: Book, login: string, group: string): string[] {
  return book
    .workOf(login)
    .filter(({ lab }) => !isBy(book.now, lastInstant(book.datesOf(login, lab).usual)))
    .filter(({ lab, owner }) => groupsLeft(book, lab, owner, login).some((one) => sameName(one, group)))
    .map(({ lab }) => lab);
}

/** Whether a student, under any of their logins, was first seen in a group only after `at`. */
export function joinedAfter(book: Book, lab: string, owner: string, login: string, at = ''): boolean {
  if (hasKeptGroup(book.confirmations, lab, login)) return false;
  const own = book
    .searchesOf(lab, owner)
    .flatMap(({ members = [] }) => members)
    .filter((one) => book.enrollment.byLogin.get(one.login)?.login === login);
  return own.length > 0 && own.every(({ since = '' }) => Date.parse(since) > Date.parse(at));
}

/** Whether a login is that of a present or former member, under any of their logins. */
export function wasEverMember(book: Book, { lab, owner, members }: Owner, login: string): boolean {
  const { loginNow } = book.enrollment;
  const renamed = book.collected.accounts.filter(({ renamedTo = '' }) => sameName(renamedTo, login));
  const logins = [login, ...renamed.map((one) => one.login)].map(loginNow);
  const known = book.searchesOf(lab, owner).flatMap((search) => search.members ?? []);
  return [...members, ...known.map((one) => one.login)].some((one) => logins.includes(loginNow(one)));
}
