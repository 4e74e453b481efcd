/** Rules about students whose login or group has changed. */

import { byLogin } from '../../lookup.ts';
import { sameName } from '../../names.ts';
import type { Book } from '../book/book.ts';
import type { StudentLab } from '../scores/student-lab.ts';
import { loginsOf } from '../tables/enrollment.ts';
import { type Found, oncePerLab } from './finding.ts';

const searchesByAuthor = oncePerLab(({ searches, enrollment }, lab) =>
  byLogin(
    searches
      .filter((search) => search.lab === lab)
      .flatMap((search) =>
        search.authors.map((login) => ({ login: enrollment.byLogin.get(login)?.login ?? '', search })),
      ),
  ),
);

export function changedGroups({ login, work: { lab, owner } }: StudentLab, book: Book): Found[] {
  // If the repository was renamed with its group, no work is lost.
  const id = book.searchesOf(lab, owner)[0]?.repository?.id;
  const authoredBy = searchesByAuthor(book, lab);
  const others = authoredBy(login)
    .filter(({ search }) => id === undefined || search.repository?.id !== id)
    .map(({ search }) => search.owner)
    .filter((other) => !sameName(other, owner));
  return [...new Set(others)].map((other) => {
    const remedy = book.isOwner(lab, other)
      ? 'correct groups.csv'
      : `to count it, add "${other},${owner}" to renames.csv (old,new)`;
    const text = `the group of ${login} has changed, so the work of ${other} no longer counts; ${remedy}, or confirm the grade`;
    return { kind: 'group-changed', subject: `${other} ${owner}`, text };
  });
}

const loginHistory = oncePerLab(({ collected, enrollment, releases, formerRows, searches }) => {
  const withGrades = new Set([
    ...formerRows.map(({ login }) => login),
    ...searches.flatMap(({ authors }) => authors),
    ...releases.flatMap(({ scores = {} }) =>
      Object.keys(scores).filter((login) => scores[login]?.points !== undefined),
    ),
  ]);
  return {
    accountsOf: byLogin(collected.accounts),
    rosters: releases.map((release) => new Set(loginsOf(release))),
    /** Logins that disappeared without an explanation, with something that affects a grade. */
    gone: [...withGrades].filter((login) => !enrollment.byLogin.has(login) && !enrollment.left.has(login)),
  };
});

export function changedLogins({ login, work: { lab } }: StudentLab, book: Book): Found[] {
  const { accountsOf, rosters, gone } = loginHistory(book, lab);
  const own = login.toLowerCase();
  const student = book.enrollment.byLogin.get(own);
  const [account] = accountsOf(own);
  const possible = gone.flatMap((old): Found[] => {
    const [before] = accountsOf(old);
    const field = (['studentId', 'email'] as const).find((name) => before?.[name] && student?.[name]);
    if (field !== undefined) {
      if (before?.[field] !== student?.[field]) return [];
      const text = `${login} had the login ${old}, whose work and rows no longer count; add "${old},${login}" to renames.csv (old,new), or ${old} to left.csv (login)`;
      return [{ kind: 'possible-rename', subject: old, text }];
    }
    if (before?.id !== undefined && account?.id !== undefined) return [];
    const withOld = rosters.filter((roster) => roster.has(old));
    if (withOld.length === 0 || withOld.some((roster) => roster.has(own))) return [];
    // The other login may be another student's, and this text is part of a student's export.
    const text = `${login} is new in the roster, and another login is gone; add "OLD,${login}" to renames.csv (old,new) if it is the same student, or the other login to left.csv (login)`;
    return [{ kind: 'possible-rename', text }];
  });
  const found = [...new Map(possible.map((one) => [one.subject, one])).values()];
  if (account?.renamedTo === undefined) return found;
  const text = `${login} is now ${account.renamedTo} on GitHub; change the login in roster.csv`;
  return [...found, { kind: 'renamed-login', category: 'chore', subject: account.renamedTo, text }];
}
