/** The action that gives more time: until a time, by some days, or by some days in each lab from today on. */

import { Temporal } from 'temporal-polyfill';
import { dayCount, plainTime } from '../../../../course/policy/dates.ts';
import { GROUP_REASON } from '../../../../course/policy/grades/schedule.ts';
import { UsageError } from '../../../../usage-error.ts';
import { groupBy } from '../../../lookup.ts';
import type { Book } from '../../facts/book/book.ts';
import type { Cells } from '../../facts/records/records.ts';
import type { ExtensionRow } from '../../facts/tables/extensions.ts';
import { DAYS_PROBLEM, EXTENSIONS, parseDays } from '../../facts/tables/extensions.ts';
import { membersOf } from '../adjust.ts';
import type { NewDecision } from '../record.ts';
import { record } from '../record.ts';
import { newRows, removals, replacement } from '../replace-rows.ts';
import type { Action, Step } from './action.ts';
import { localTimeIn, required, subjectsOf } from './action.ts';

export const EXTENSION: Action = {
  scope: 'work',
  fields: ['until', 'reason'],
  label: 'Grant an extension',
  command: ['enter', 'extension'],
  apply: (book, step, author) => {
    const { lab, values, name } = step;
    const logins = lab === '' ? membersOf(book, name, undefined) : subjectsOf(book, step).logins;
    const own = book.extensions.filter((row) => (row.lab ?? '') === lab && logins.includes(row.login));
    if (values.remove) {
      const removed = extensionsToRemove(book, step, own).map((row) => [
        ...removals(book, EXTENSIONS, [row], 'Removed').flat(),
        ...rowsOfOthers(book, row, logins),
      ]);
      return record(book, removed, author);
    }
    const time = timeIn(book, step, logins);
    const isSame = (row: ExtensionRow): boolean =>
      row.days === undefined
        ? row.until === time.until
        : `${row.days}` === time.days && (row.from ?? '') <= (time.from ?? '');
    const lacking = logins.filter((login) => !own.some((row) => row.login === login && isSame(row)));
    if (!values.replaces) {
      const reason = required(step, 'reason');
      const rows = lacking.map((login) => ({ lab, login, ...time, reason }));
      return record(book, newRows(EXTENSIONS, rows), author);
    }
    const replaced = localTimeIn(book, step, 'replaces');
    const old = own.filter((row) => row.until === replaced);
    if (old.length === 0 && lacking.length > 0)
      throw new UsageError(`${name} has no extension until ${plainTime(replaced)} in ${lab}.`);
    const reason = values.reason || undefined;
    const corrected = old.filter((row) => !isSame(row) || (reason ?? row.reason) !== row.reason);
    const decisions = [...groupBy(corrected, ({ source }) => source).values()].map(([row, ...partners]) => [
      ...replacement(book, EXTENSIONS, [row], { login: row.login, until: '', ...time, reason }),
      ...newRows(
        EXTENSIONS,
        partners.map(({ login }) => ({ lab, login, ...time, reason: reason ?? row.reason })),
      ).flat(),
      ...rowsOfOthers(book, row, logins),
    ]);
    return record(book, decisions, author);
  },
};

/** The cells that say how long a new extension lasts. Throws `UsageError` if they are invalid, or would change nothing. */
function timeIn(book: Book, step: Step, logins: readonly string[]): Partial<Cells> {
  const { lab, values } = step;
  if (values.until && values.days) throw new UsageError('Give either --until or --days.');
  if (lab === '' || values.days) {
    const today = Temporal.Instant.from(book.now).toZonedDateTimeISO(book.course.timeZone).toPlainDate();
    return { days: `${daysIn(step)}`, ...(lab === '' && { from: today.toString() }) };
  }
  if (!values.until) throw new UsageError('--until or --days is missing.');
  const until = localTimeIn(book, step, 'until');
  const [deadline = ''] = logins.map((login) => book.datesOf(login, lab).usual.local).sort();
  if (until <= deadline)
    throw new UsageError(
      `An extension until ${plainTime(until)} has no effect, because the deadline is ${plainTime(deadline)}. Enter a later time.`,
    );
  return { until };
}

function daysIn(step: Step): number {
  const text = required(step, 'days');
  const days = parseDays(text);
  if (days === undefined) throw new UsageError(`--days "${text}" ${DAYS_PROBLEM}.`);
  return days;
}

/** One for each row of the table. Throws `UsageError` if the step doesn't say which, and they differ. */
function extensionsToRemove(book: Book, step: Step, own: readonly ExtensionRow[]): ExtensionRow[] {
  const rows = [...groupBy(own, ({ source }) => source).values()].map(([first]) => first);
  const field = (['replaces', 'until'] as const).find((one) => step.values[one]);
  if (field !== undefined) {
    const until = localTimeIn(book, step, field);
    return rows.filter((row) => row.until === until);
  }
  if (step.values.days) {
    const days = daysIn(step);
    return rows.filter((row) => row.days === days);
  }
  if (rows.every(({ until, days }) => until === rows[0]?.until && days === rows[0]?.days)) return rows;
  const lines = rows.map(
    ({ source, login, until, days, reason }) =>
      `\n  ${source}: ${login}, ${days === undefined ? `until ${until}` : dayCount(days)} (${reason})`,
  );
  const options = new Set(rows.map(({ days }) => (days === undefined ? '--until' : '--days')));
  throw new UsageError(
    `Nothing was changed: ${step.name} has several extensions in ${step.lab || 'all labs'}. Name the one to remove with ${[...options].join(' or ')}.${lines.join('')}`,
  );
}

/** If a row names a group, the members whom the step isn't about keep its time. */
function rowsOfOthers(book: Book, { source }: ExtensionRow, logins: readonly string[]): NewDecision {
  const others = book.extensions.filter((row) => row.source === source && !logins.includes(row.login));
  const rows = others.map(({ lab, login, until, days, reason }) => ({
    lab,
    login,
    until,
    days: days?.toString(),
    reason,
  }));
  return newRows(EXTENSIONS, rows).flat();
}

interface GroupExtension {
  readonly text: string;
  readonly offer: Step & { readonly label: string };
}

/** If `step` gave an extension that other members of the group lack: a note that says so, and the step that gives it to all. */
export function groupExtension(book: Book, step: Step): GroupExtension | undefined {
  const { type, lab, values } = step;
  if (type !== 'extension' || values.remove || lab === '') return undefined;
  const { logins, work } = subjectsOf(book, step);
  const { owner, members } = work;
  const time = values.days ? { days: values.days } : { until: localTimeIn(book, step, 'until') };
  const until =
    time.until ??
    book.extensionsOf(logins[0] ?? '').find((one) => one.lab === lab && one.days === daysIn(step))?.until ??
    '';
  const others = members.flatMap((login) => {
    if (book.exemptions.some((row) => row.lab === lab && row.login === login)) return [];
    const { local } = book.datesOf(login, lab).deadline;
    return local < until ? `${login} (${plainTime(local)})` : [];
  });
  if (others.length === 0) return undefined;
  return {
    text: `The other members of ${owner} keep their deadline: ${others.join(', ')}.`,
    offer: {
      type,
      lab,
      name: owner,
      values: { ...time, reason: GROUP_REASON },
      label: 'Extend it for the whole group',
    },
  };
}
