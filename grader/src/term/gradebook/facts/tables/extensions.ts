/** `extensions.csv`. A row has a time in `until`, or else `days`. Without a lab, it is a standing extension. */

import type { Grant } from '../../../../course/policy/grades/schedule.ts';
import { parseLabId } from '../../../../course/policy/lab-id.ts';
import type { Row, Table, ValidationErrors } from '../../../../files/csv.ts';
import { parseDateOrTime, parseLocalTime } from '../../../../files/times.ts';
import type { KnownNames } from './rows.ts';
import { hasColumns, parseLab, parseStudent } from './rows.ts';
export const EXTENSIONS = 'extensions.csv';

const MAX_DAYS = 180;

export const DAYS_PROBLEM = `is not a number of days; write a whole number from 1 to ${MAX_DAYS}`;

/** A row that names a group stands for one of each member. */
export type ExtensionRow = Grant & { readonly login: string };

export function parseDays(text: string): number | undefined {
  const days = /^\+?\d+([.,]0+)?$/.test(text) ? Number.parseInt(text, 10) : 0;
  return days >= 1 && days <= MAX_DAYS ? days : undefined;
}

/** `membersOf` returns undefined for a name that is no group of the lab, or of any lab if that is undefined. */
export function readExtensions(
  table: Table,
  known: KnownNames,
  membersOf: (name: string, lab: string | undefined) => readonly string[] | undefined,
  errors: ValidationErrors,
): ExtensionRow[] {
  const columns = table.columns.includes('days')
    ? ['login', 'days', 'reason']
    : ['lab', 'login', 'until', 'reason'];
  if (!hasColumns(table, columns, errors)) return [];
  return table.rows.flatMap((row) => {
    const name = row.cell('login');
    const lab = row.cell('lab') === '' ? undefined : parseLabId(row.cell('lab'));
    const members = name === '' || known.students.has(name) ? undefined : membersOf(name, lab);
    if (members !== undefined && lab === undefined)
      errors.push(`${row.source}: ${name} is a group; add its lab, or name a student`);
    const logins = members ?? [parseStudent(row, known, errors) ?? []].flat();
    // Staff may have had a column `days` for their own notes, but not with `from` beside it.
    if (row.cell('until') !== '' && table.columns.includes('from') && /^[^\d]|\D$/.test(row.cell('days')))
      errors.push(
        `${row.source}: "${row.cell('days')}" in the column days is no number; if it is part of another cell, put quotes around that cell`,
      );
    const grant = parseGrant(row, known, errors);
    return grant === undefined ? [] : logins.map((login) => ({ login, ...grant }));
  });
}

export function parseGrant(row: Row, known: KnownNames, errors: ValidationErrors): Grant | undefined {
  const { cell, source } = row;
  const about = { reason: cell('reason'), source };
  const fail = (problem: string): undefined => void errors.push(`${source}: ${problem}`);
  if (cell('until') === '' && cell('days') === '') return fail('the time is missing; fill in until or days');
  if (cell('until') !== '') {
    const lab =
      cell('lab') === ''
        ? fail('the lab is missing; add it, or for all labs write days instead of until')
        : parseLab(row, known, errors);
    const { value: until, problem } = parseLocalTime(cell('until'), known.course.timeZone);
    if (until === undefined) return fail(`until ${problem}`);
    return lab === undefined ? undefined : { lab, until, ...about };
  }
  const days = parseDays(cell('days'));
  if (days === undefined) return fail(`"${cell('days')}" ${DAYS_PROBLEM}`);
  if (cell('lab') !== '') {
    const lab = parseLab(row, known, errors);
    return lab === undefined ? undefined : { lab, days, ...about };
  }
  const { value: from, problem } = cell('from') === '' ? {} : parseDateOrTime(cell('from'));
  return problem === undefined
    ? { lab: undefined, days, from: from?.slice(0, 10), ...about }
    : fail(`from ${problem}`);
}
