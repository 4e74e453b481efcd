/** Actions that record a decision with its author: adjustments, confirmations and releases. */

import type { AdjustmentKind } from '../../../course/policy/adjustments.ts';
import { parseLabId } from '../../../course/policy/lab-id.ts';
import { formatResit } from '../../../course/policy/resits.ts';
import { confirmationsFor, dismissalsFor, openAnomalies } from '../actions/confirm.ts';
import { decide, parseRequestName } from '../actions/decide.ts';
import { needsRelease, release, wasRevealed } from '../actions/release.ts';
import { requireDecidedRules } from '../age/rules.ts';
import type { Finding } from '../attention/finding.ts';
import type { Book } from '../book/book.ts';
import { studentLab } from '../scores/student-lab.ts';
import { readDecidedTable } from '../tables/decided.ts';
import { CONFIRMATION_COLUMNS } from '../tables/decisions.ts';
import { termOf } from '../term.ts';
import { type Action, type Author, localTimeIn, required, type Step, subjectsOf } from './action.ts';
import { type Edit, replaceRows } from './edit.ts';

const CONFIRMATIONS = 'confirmations.csv';

function record(
  book: Book,
  { name, lab, values }: Step,
  { by, at, key }: Author,
  kind: AdjustmentKind,
  value: string,
): Edit[] {
  const request = parseRequestName(values.request || undefined);
  const decision = { name, lab: lab || undefined, kind, value, reason: values.reason ?? '', by, at, request };
  return decide(book.folder, book.course, decision, key).rows.map(({ login, id }) => ({
    kind: 'adjustment',
    login,
    id,
  }));
}

export const POINTS: Action = {
  scope: 'work',
  fields: ['points', 'reason'],
  label: 'Record the points',
  command: ['adjust'],
  apply: (book, step, author) => record(book, step, author, 'points', step.values.points ?? ''),
};

export const MISCONDUCT: Action = {
  scope: 'work',
  fields: ['points', 'reason'],
  label: 'Record misconduct, with a new score',
  command: ['adjust', '--kind', 'misconduct'],
  options: { points: 'value' },
  apply: (book, step, author) => record(book, step, author, 'misconduct', required(step, 'points')),
};

export const LIFT: Action = {
  scope: 'work',
  fields: ['reason'],
  label: 'Lift the limit',
  command: ['adjust', '--kind', 'lift-limit'],
  options: { commit: 'value' },
  apply: (book, step, author) => record(book, step, author, 'lift-limit', step.values.commit ?? ''),
};

export const REVOKE: Action = {
  scope: 'student',
  fields: ['id'],
  optional: ['reason'],
  label: 'Revoke the adjustment',
  command: ['adjust', '--kind', 'revoke'],
  options: { id: 'value' },
  // It names a student, even if a group has the same name.
  apply: (book, step, author) =>
    record(book, { ...step, name: step.name.replace(/^@?/, '@') }, author, 'revoke', required(step, 'id')),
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
    return record(book, step, author, 'resit', value);
  },
};

/** Without a `finding`, it is about all anomalies of the lab. */
export const CONFIRM: Action = {
  scope: 'work',
  fields: [],
  optional: ['reason'],
  label: 'Keep the grade',
  command: ['confirm'],
  apply: (book, step, { by, at }) => {
    const { lab, values } = step;
    const { logins } = subjectsOf(book, step);
    const isMeant = (key: string): boolean => !values.finding || `${key} `.startsWith(`${values.finding} `);
    if (values.remove) {
      const old = readDecidedTable(book.folder, CONFIRMATIONS, []).rows.filter(
        ({ cell }) =>
          parseLabId(cell('lab')) === lab &&
          logins.includes(
            book.enrollment.byLogin.get(book.enrollment.ids.loginFor(cell('login')))?.login ?? '',
          ) &&
          isMeant(cell('anomaly')),
      );
      return replaceRows(book.folder, CONFIRMATIONS, CONFIRMATION_COLUMNS, { old });
    }
    const open = (login: string): Finding[] =>
      openAnomalies(book, login, lab).filter(({ key }) => isMeant(key));
    const rows = confirmationsFor(logins, { lab, reason: values.reason ?? '', by, at }, open);
    const chooser = logins.find((login) =>
      open(login).some(({ remedies }) => remedies?.some(({ type }) => type === 'choose')),
    );
    const keeps = chooser && studentLab(book, chooser, lab).assessment.counted.submission?.first.commit;
    return replaceRows(book.folder, CONFIRMATIONS, CONFIRMATION_COLUMNS, {
      rows,
      details: keeps ? { keeps } : undefined,
    });
  },
};

export const DISMISS: Action = {
  scope: 'lab',
  fields: ['pair'],
  optional: ['reason'],
  label: 'Dismiss the suspicion',
  command: ['similarity'],
  options: { pair: 'dismiss' },
  apply: (book, step, { by, at }) => {
    const pair = required(step, 'pair')
      .split(',')
      .map((name) => name.trim());
    const rows = dismissalsFor(book, pair, { lab: step.lab, reason: step.values.reason ?? '', by, at });
    return replaceRows(book.folder, CONFIRMATIONS, CONFIRMATION_COLUMNS, { rows });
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
    return [{ kind: 'release' }];
  },
};
