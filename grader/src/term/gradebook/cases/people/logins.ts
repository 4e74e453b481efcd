/** Rules about students whose login has changed, and about rows that point to two students. */

import { byLogin, groupBy } from '../../../lookup.ts';
import { sameName } from '../../../names.ts';
import type { Book } from '../../facts/book/book.ts';
import { oncePerBook, oncePerLab } from '../../facts/book/once-per-lab.ts';
import { type Question, tanglesOf } from '../../facts/people/questions.ts';
import { loginsOf } from '../../facts/tables/enrollment.ts';
import type { StudentLab } from '../../grades/student-lab.ts';
import type { Found } from '../finding.ts';
import type { Remedy } from '../remedy.ts';

const loginHistory = oncePerLab(({ collected, enrollment, releases, formerRows, searches, rowsOf }, lab) => {
  const withGrades = new Set([
    ...formerRows.map(({ login }) => login),
    ...enrollment.notedLogins.filter(
      (login) => !enrollment.byLogin.has(login) && rowsOf(lab, login).length > 0,
    ),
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
  const { ids } = book.enrollment;
  const student = ids.withLogin(own);
  const [account] = accountsOf(own);
  const possible = gone.flatMap((old): (Found & { readonly old: string })[] => {
    const [before] = accountsOf(old);
    const entry = ids.earlierWith(old).at(-1);
    const self = entry && ids.successorsOf(entry).self;
    if (self !== undefined || (entry?.studentId && student?.studentId) || (entry?.email && student?.email)) {
      if (self !== login) return [];
      const text = `${login} had the login ${old}, whose work or rows no longer count`;
      return [{ kind: 'possible-rename', subject: old, text, old }];
    }
    if (before?.id !== undefined && account?.id !== undefined) return [];
    const withOld = rosters.filter((roster) => roster.has(old));
    if (withOld.length === 0 || withOld.some((roster) => roster.has(own))) return [];
    // The other login may be another student's, and this text is part of a student's export.
    const text = `${login} is new in the roster, and another login is gone`;
    return [{ kind: 'possible-rename', text, old }];
  });
  return [...groupBy(possible, ({ subject = '' }) => subject).values()].map((same): Found => {
    const [{ old: _, ...finding }] = same;
    const olds = same.map(({ old }) => old);
    const renames = olds.map((old): Remedy => ({ type: 'rename', old, new: login }));
    return { ...finding, remedies: [...renames, { type: 'left', login: olds.join() }] };
  });
}

const MAX_LISTED_ROWS = 5;

const openQuestions = oncePerBook(({ enrollment }) => {
  const questions = enrollment.questions.all();
  return { questions, tangles: tanglesOf(questions) };
});

/** All students whom a row may be about are held back. The text names none of them, because it is part of a student's export. */
export function unclearRows({ login }: StudentLab, book: Book): Found[] {
  const { questions, tangles } = openQuestions(book);
  const own = questions.filter(({ answers }) => answers.includes(login));
  return tangles
    .filter((tangle) => tangle.some(({ name }) => own.some((one) => sameName(one.name, name))))
    .map((tangle) => {
      const rows = tangle.flatMap((one) => one.rows);
      const sources = rows.slice(0, MAX_LISTED_ROWS).map(({ source }) => source);
      if (rows.length > sources.length) sources.push(`and ${rows.length - sources.length} more`);
      const text = tangle.some(({ entry }) => entry !== undefined)
        ? `${sources.join('; ')} may be about another student, because a login, id, name or address in the roster was someone else's before`
        : `${sources.join()} has the login, id, name or address of two different students`;
      return {
        kind: 'possible-rename',
        subject: sources[0] ?? '',
        text,
        isAboutMarks: rows.some(({ file }) => file === 'marks.csv'),
        remedies: answersTo(book, tangle),
      };
    });
}

/** The first remedy gives each row to the other student, and the last keeps it with its login. */
function answersTo({ enrollment: { ids } }: Book, tangle: readonly Question[]): Remedy[] {
  const describe = (login: string): string => {
    const student = ids.withLogin(login);
    if (student === undefined) return `${login}, who has left`;
    return student.name === '' ? login : `${student.name} (${login})`;
  };
  const count = Math.max(...tangle.map(({ answers }) => answers.length));
  return Array.from({ length: count }, (_, index): Remedy => {
    const chosen = tangle.map(({ name, entry, answers }) => {
      const login = answers[count - 1 - index] ?? answers.at(-1) ?? '';
      const rows = entry === undefined ? 'the row' : `the rows of ${name}`;
      return { login, text: `${rows} ${sameName(login, name) ? 'with' : 'to'} ${describe(login)}`, name };
    });
    const isKept = chosen.every(({ login, name }) => sameName(login, name));
    return {
      type: 'rename',
      old: chosen.map(({ name }) => name).join(),
      new: chosen.map(({ login }) => login).join(),
      label: `${isKept ? 'Keep' : 'Give'} ${chosen.map(({ text }) => text).join(', and ')}`,
    };
  });
}
