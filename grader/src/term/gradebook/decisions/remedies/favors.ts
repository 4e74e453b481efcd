/** Actions that change the terms of a lab for a student or group. */

import { plainTime } from '../../../../course/policy/dates.ts';
import { dueDatesOf } from '../../../../course/policy/grades/due-dates.ts';
import { UsageError } from '../../../../usage-error.ts';
import type { Book } from '../../facts/book/book.ts';
import { record } from '../record.ts';
import { newRows, removals, replacement } from '../replace-rows.ts';
import { type Action, localTimeIn, required, type Step, subjectsOf } from './action.ts';

const EXTENSIONS = 'extensions.csv';
const EXEMPTIONS = 'exemptions.csv';

export const EXTENSION: Action = {
  scope: 'work',
  fields: ['until', 'reason'],
  label: 'Grant an extension',
  command: ['enter', 'extension'],
  apply: (book, step, author) => {
    const { lab, values, name } = step;
    const { logins } = subjectsOf(book, step);
    const own = book.extensions.filter((row) => row.lab === lab && logins.includes(row.login));
    if (values.remove)
      return record(book, removals(book, EXTENSIONS, extensionsToRemove(book, step, own), 'Removed'), author);
    const until = localTimeIn(book, step, 'until');
    const deadline = book.course.labs.find(({ id }) => id === lab)?.deadline ?? '';
    if (until <= deadline)
      throw new UsageError(
        `An extension until ${plainTime(until)} has no effect, because the deadline is ${plainTime(deadline)}. Enter a later time.`,
      );
    const lacking = logins.filter((login) => !own.some((row) => row.login === login && row.until === until));
    if (!values.replaces) {
      const reason = required(step, 'reason');
      return record(
        book,
        newRows(
          EXTENSIONS,
          lacking.map((login) => ({ lab, login, until, reason })),
        ),
        author,
      );
    }
    const replaced = localTimeIn(book, step, 'replaces');
    const old = own.filter((row) => row.until === replaced);
    if (old.length === 0 && lacking.length > 0)
      throw new UsageError(`${name} has no extension until ${plainTime(replaced)} in ${lab}.`);
    const reason = values.reason || undefined;
    const corrected = old.filter((row) => until !== row.until || (reason ?? row.reason) !== row.reason);
    return record(
      book,
      corrected.map((row) => replacement(book, EXTENSIONS, [row], { until, reason })),
      author,
    );
  },
};

/** Throws `UsageError` if the step names no time, and the extensions end at different times. */
function extensionsToRemove(book: Book, step: Step, own: Book['extensions']): Book['extensions'] {
  const field = (['replaces', 'until'] as const).find((one) => step.values[one]);
  if (field !== undefined) {
    const until = localTimeIn(book, step, field);
    return own.filter((row) => row.until === until);
  }
  if (own.every(({ until }) => until === own[0]?.until)) return own;
  const rows = own.map(
    ({ source, login, until, reason }) => `\n  ${source}: ${login}, until ${until} (${reason})`,
  );
  throw new UsageError(
    `Nothing was changed: ${step.name} has several extensions in ${step.lab}. Name the one to remove with --until.${rows.join('')}`,
  );
}

interface GroupExtension {
  readonly text: string;
  readonly offer: Step & { readonly label: string };
}

/** If `step` gave an extension that other members of the group lack: a note that says so, and the step that gives it to all. */
export function groupExtension(book: Book, step: Step): GroupExtension | undefined {
  const { type, lab, values } = step;
  if (type !== 'extension' || values.remove) return undefined;
  const { owner, members } = subjectsOf(book, step).work;
  const until = localTimeIn(book, step, 'until');
  const others = members.flatMap((login) => {
    if (book.exemptions.some((row) => row.lab === lab && row.login === login)) return [];
    const { local } = dueDatesOf(book.course, lab, book.extensionsOf(login)).deadline;
    return local < until ? `${login} (${plainTime(local)})` : [];
  });
  if (others.length === 0) return undefined;
  // The others would read the member's own reason, which may be private.
  const reason = 'Extended for the whole group';
  return {
    text: `The other members of ${owner} keep their deadline: ${others.join(', ')}.`,
    offer: { type, lab, name: owner, values: { until, reason }, label: 'Extend it for the whole group' },
  };
}

export const EXEMPTION: Action = {
  scope: 'work',
  fields: ['reason'],
  label: 'Exempt from the lab',
  command: ['enter', 'exemption'],
  apply: (book, step, author) => {
    const { lab } = step;
    const { logins } = subjectsOf(book, step);
    const own = book.exemptions.filter((row) => row.lab === lab && logins.includes(row.login));
    const lacking = logins.filter((login) => !own.some((row) => row.login === login));
    if (step.values.remove) return record(book, removals(book, EXEMPTIONS, own, 'Removed'), author);
    const rows = lacking.map((login) => ({ lab, login, reason: required(step, 'reason') }));
    return record(book, newRows(EXEMPTIONS, rows), author);
  },
};
