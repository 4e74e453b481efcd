/** Actions that record a decision with its author: adjustments, confirmations and releases. */

import type { AdjustmentKind } from '../../../../course/policy/adjustments.ts';
import { formatResit } from '../../../../course/policy/resits.ts';
import { UsageError } from '../../../../usage-error.ts';
import type { Finding } from '../../cases/finding.ts';
import { termOf } from '../../cases/term/term.ts';
import type { Book } from '../../facts/book/book.ts';
import { keptGroupIn, keptGroupKey } from '../../facts/book/kept-groups.ts';
import { labsLeft } from '../../facts/book/membership.ts';
import { CONFIRMATIONS } from '../../facts/records/decided-tables.ts';
import { requireDecidedRules } from '../../grades/age/rules.ts';
import { needsRelease, release, wasRevealed } from '../../release/release.ts';
import { membersOf } from '../adjust.ts';
import { confirmationsFor, confirmationsOf, dismissalsFor, openAnomalies } from '../confirm.ts';
import { decide, parseRequestName } from '../decide.ts';
import type { Author, NewDecision } from '../record.ts';
import { record } from '../record.ts';
import { newRows, removals } from '../replace-rows.ts';
import { findDecision, takeBack } from '../take-back.ts';
import { type Action, localTimeIn, required, type Step, subjectsOf } from './action.ts';

function adjustFor(
  book: Book,
  { name, lab, values }: Step,
  { by, at, key }: Author,
  kind: Exclude<AdjustmentKind, 'revoke'>,
  value: string,
): string[] {
  const request = parseRequestName(values.request || undefined);
  const decision = { name, lab: lab || undefined, kind, value, reason: values.reason ?? '', by, at, request };
  return decide(book.folder, book.course, decision, key).rows.map(({ id }) => id);
}

export const POINTS: Action = {
  scope: 'work',
  fields: ['points', 'reason'],
  label: 'Record the points',
  command: ['adjust'],
  apply: (book, step, author) => adjustFor(book, step, author, 'points', step.values.points ?? ''),
};

export const MISCONDUCT: Action = {
  scope: 'work',
  fields: ['points', 'reason'],
  label: 'Record misconduct, with a new score',
  command: ['adjust', '--kind', 'misconduct'],
  options: { points: 'value' },
  apply: (book, step, author) => adjustFor(book, step, author, 'misconduct', required(step, 'points')),
};

export const LIFT: Action = {
  scope: 'work',
  fields: ['reason'],
  label: 'Lift the limit',
  command: ['adjust', '--kind', 'lift-limit'],
  options: { commit: 'value' },
  apply: (book, step, author) => adjustFor(book, step, author, 'lift-limit', step.values.commit ?? ''),
};

export const REVOKE: Action = {
  scope: 'student',
  fields: ['id'],
  optional: ['reason'],
  label: 'Take back the decision',
  command: ['adjust', '--kind', 'revoke'],
  options: { id: 'value' },
  apply: (book, step, author) => {
    const { name, lab } = step;
    const reason = required(step, 'reason');
    // Without a lab, it names a student, even if a group has the same name.
    const logins =
      name === '' ? undefined : membersOf(book, lab ? name : name.replace(/^@?/, '@'), lab || undefined);
    return takeBack(book, [findDecision(book, required(step, 'id'), logins)], reason, author);
  },
};

export const RESIT: Action = {
  scope: 'work',
  fields: ['until', 'reason'],
  optional: ['from', 'cap'],
  label: 'Open a resit',
  command: ['resit'],
  apply: (book, step, author) => {
    const { cap, from } = step.values;
    const value = formatResit({
      until: localTimeIn(book, step, 'until'),
      from: from ? localTimeIn(book, step, 'from') : undefined,
      cap: cap ? Number(cap) : undefined,
    });
    return adjustFor(book, step, author, 'resit', value);
  },
};

/** Without a `finding`, it is about all anomalies of the lab. */
export const CONFIRM: Action = {
  scope: 'work',
  fields: [],
  optional: ['reason'],
  label: 'Keep the grade',
  command: ['confirm'],
  apply: (book, step, author) => {
    const { lab, values } = step;
    const { logins } = subjectsOf(book, step);
    const isMeant = (key: string): boolean => !values.finding || `${key} `.startsWith(`${values.finding} `);
    if (values.remove) {
      const old = confirmationsOf(book, logins, lab).filter(({ cells }) => isMeant(cells.anomaly ?? ''));
      return record(book, removals(book, CONFIRMATIONS, old, values.reason || 'Removed'), author);
    }
    const group = keptGroupIn(values.finding);
    if (group !== undefined) return record(book, [keptGroupRows(book, step, group)], author);
    const open = (login: string): Finding[] =>
      openAnomalies(book, login, lab).filter(({ key }) => isMeant(key));
    const { by, at } = author;
    const rows = confirmationsFor(logins, { lab, reason: values.reason ?? '', by, at }, open);
    const replacing = rows.find(({ anomaly }) => anomaly.startsWith('canvas-grade '));
    if (replacing && !values.finding)
      throw new UsageError(
        `This would also replace a grade that someone entered in Canvas. Name one finding, such as --finding '${replacing.anomaly}'.`,
      );
    return record(book, newRows(CONFIRMATIONS, rows), author);
  },
};

/** Puts all who have left a group back into it, for each lab that is over. They are one decision. */
function keptGroupRows(book: Book, step: Step, group: string): NewDecision {
  if (!subjectsOf(book, step).logins.some((login) => labsLeft(book, login, group).includes(step.lab)))
    return [];
  const about = { anomaly: keptGroupKey(group), reason: required(step, 'reason') };
  const rows = book.students.flatMap(({ login }) =>
    labsLeft(book, login, group).map((lab) => ({ lab, login, ...about })),
  );
  return newRows(CONFIRMATIONS, rows).flat();
}

export const DISMISS: Action = {
  scope: 'lab',
  fields: ['pair'],
  optional: ['reason'],
  label: 'Dismiss the suspicion',
  command: ['similarity'],
  options: { pair: 'dismiss' },
  apply: (book, step, author) => {
    const { by, at } = author;
    const pair = required(step, 'pair')
      .split(',')
      .map((name) => name.trim());
    const rows = dismissalsFor(book, pair, { lab: step.lab, reason: step.values.reason ?? '', by, at });
    // The rows of all students are one decision.
    return record(book, [newRows(CONFIRMATIONS, rows).flat()], author);
  },
};

export const RELEASE: Action = {
  scope: 'lab',
  fields: [],
  label: 'Release the lab',
  command: ['release'],
  apply: (book, { lab }, { by, at }) => {
    requireDecidedRules(book, [lab]);
    const term = termOf(book);
    if (book.releases.some((one) => one.lab === lab) && !needsRelease(term, lab)) return [];
    release(book, { lab, by, at, reveal: wasRevealed(term, lab) });
    return 'released';
  },
};
