/** Rules about students whose login has changed. */

import { byLogin, groupBy } from '../../lookup.ts';
import type { Book } from '../book/book.ts';
import { oncePerLab } from '../book/once-per-lab.ts';
import type { StudentLab } from '../scores/student-lab.ts';
import { loginsOf } from '../tables/enrollment.ts';
import type { Found } from './finding.ts';
import type { Remedy } from './remedy.ts';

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
  const possible = gone.flatMap((old): (Found & { readonly old: string })[] => {
    const [before] = accountsOf(old);
    const field = (['studentId', 'email'] as const).find((name) => before?.[name] && student?.[name]);
    if (field !== undefined) {
      if (before?.[field] !== student?.[field]) return [];
      const text = `${login} had the login ${old}, whose work and rows no longer count`;
      return [{ kind: 'possible-rename', subject: old, text, old }];
    }
    if (before?.id !== undefined && account?.id !== undefined) return [];
    const withOld = rosters.filter((roster) => roster.has(old));
    if (withOld.length === 0 || withOld.some((roster) => roster.has(own))) return [];
    // The other login may be another student's, and this text is part of a student's export.
    const text = `${login} is new in the roster, and another login is gone`;
    return [{ kind: 'possible-rename', text, old }];
  });
  const found = [...groupBy(possible, ({ subject = '' }) => subject).values()].map((same): Found => {
    const [{ old: _, ...finding }] = same;
    const olds = same.map(({ old }) => old);
    const renames = olds.map((old): Remedy => ({ type: 'rename', old, new: login }));
    return { ...finding, remedies: [...renames, { type: 'left', login: olds.join() }] };
  });
  if (account?.renamedTo === undefined) return found;
  const text = `${login} is now ${account.renamedTo} on GitHub`;
  const remedies: Remedy[] = [{ type: 'login', old: login, new: account.renamedTo }];
  return [...found, { kind: 'renamed-login', category: 'chore', subject: account.renamedTo, text, remedies }];
}
