import { Temporal } from 'temporal-polyfill';
import { columnKey, type Row, type Table, type ValidationErrors } from '../files/csv.ts';
import { ADJUSTMENT_KINDS, type Adjustment, type AdjustmentKind } from './policy/adjustments.ts';
import type { Course } from './policy/course.ts';
import { dateOf } from './policy/dates.ts';
import { Rational } from './policy/rational.ts';
import type { Choice, Exemption, Extension } from './policy/standing.ts';
import { OWNER, type Student } from './roster.ts';

/** The labs and students that rows can refer to. */
export interface KnownNames {
  readonly course: Course;
  /** By lowercase login. */
  readonly students: ReadonlyMap<string, Student>;
}

export function hasColumns(
  table: Table,
  file: string,
  columns: readonly string[],
  errors: ValidationErrors,
): boolean {
  if (table.columns.length === 0) return false;
  const missing = columns.filter((name) => !table.columns.includes(columnKey(name)));
  if (missing.length > 0) {
    errors.push(`${file}, row 1: missing columns: ${missing.join(', ')} (required: ${columns.join(', ')})`);
  }
  return missing.length === 0;
}

/** The login in a row, as written in the roster. */
export function parseStudent(
  row: Row,
  { students }: KnownNames,
  errors: ValidationErrors,
): string | undefined {
  const login = row.cell('login');
  const student = students.get(login.toLowerCase());
  if (student === undefined) errors.push(`${row.source}: "${login}" is not in the roster`);
  return student?.login;
}

/** The login or group name in a row. It may not exist. */
export function parseOwner(row: Row, errors: ValidationErrors): string | undefined {
  const owner = row.cell('owner');
  if (OWNER.test(owner)) return owner;
  errors.push(`${row.source}: "${owner}" is not a valid login or group name`);
  return undefined;
}

/** The id of a lab, from `Lab 1`, `lab1` or `1`. */
export function parseLabId(text: string): string {
  const lab = text.toLowerCase().replace(/\s+/g, '');
  return /^\d$/.test(lab) ? `lab${lab}` : lab;
}

export function parseLab(row: Row, { course }: KnownNames, errors: ValidationErrors): string | undefined {
  const lab = parseLabId(row.cell('lab'));
  if (course.labs.some(({ id }) => id === lab)) return lab;
  errors.push(`${row.source}: "${row.cell('lab')}" is not a lab of this course`);
  return undefined;
}

type ExtensionRow = Extension & { readonly login: string };

export function readExtensions(
  table: Table,
  file: string,
  known: KnownNames,
  errors: ValidationErrors,
): ExtensionRow[] {
  if (!hasColumns(table, file, ['lab', 'login', 'until', 'reason'], errors)) return [];
  return table.rows.flatMap((row) => {
    const login = parseStudent(row, known, errors);
    const lab = parseLab(row, known, errors);
    const until = parseLocalTime(row.cell('until'));
    if (until === undefined) {
      errors.push(
        `${row.source}: until "${row.cell('until')}" is not a local time; write one such as 2020-02-23T23:59`,
      );
    } else if (login !== undefined && lab !== undefined) {
      return [{ login, lab, until, reason: row.cell('reason'), source: row.source }];
    }
    return [];
  });
}

type ExemptionRow = Exemption & { readonly login: string };

export function readExemptions(
  table: Table,
  file: string,
  known: KnownNames,
  errors: ValidationErrors,
): ExemptionRow[] {
  if (!hasColumns(table, file, ['lab', 'login', 'reason'], errors)) return [];
  return table.rows.flatMap((row) => {
    const login = parseStudent(row, known, errors);
    const lab = parseLab(row, known, errors);
    if (login === undefined || lab === undefined) return [];
    return [{ login, lab, reason: row.cell('reason'), source: row.source }];
  });
}

/** The columns of `adjustments.csv`, in the order of a new file. */
export const ADJUSTMENT_COLUMNS = ['id', 'login', 'lab', 'kind', 'value', 'reason', 'by', 'at'] as const;

export function readAdjustments(
  table: Table,
  file: string,
  known: KnownNames,
  errors: ValidationErrors,
): Adjustment[] {
  if (!hasColumns(table, file, ADJUSTMENT_COLUMNS, errors)) return [];
  const rows = table.rows.flatMap((row): Adjustment[] => {
    const before = errors.length;
    const { cell } = row;
    // If two assistants created the file, a merge can repeat its header.
    if (cell('login') === 'login' && cell('kind') === 'kind') return [];
    const value = cell('value');
    const required = { id: cell('id'), reason: cell('reason'), by: cell('by'), at: cell('at') };
    const login = parseStudent(row, known, errors);
    const kind = ADJUSTMENT_KINDS.find((one) => one === cell('kind'));
    const lab = row.cell('lab') === '' ? undefined : parseLab(row, known, errors);
    const problems = [
      ...(kind === undefined
        ? [`unknown kind "${cell('kind')}" (known: ${ADJUSTMENT_KINDS.join(', ')})`]
        : adjustmentErrors(kind, lab, value)),
      ...Object.entries(required).flatMap(([name, text]) => (text === '' ? [`"${name}" is missing`] : [])),
      ...timeErrors(required.at),
    ];
    errors.push(...problems.map((problem) => `${row.source}: ${problem}`));
    if (errors.length > before || login === undefined || kind === undefined) return [];
    return [{ ...required, login, lab, kind, value, source: row.source }];
  });
  const byId = new Map<string, Adjustment>();
  for (const row of rows) {
    const other = byId.get(row.id);
    if (other === undefined) byId.set(row.id, row);
    else if (!isSameRecord(row, other))
      errors.push(`${row.source}: id ${row.id} is already in ${other.source}; give this row another id`);
  }
  for (const row of rows) {
    if (row.kind !== 'revoke') continue;
    const target = byId.get(row.value);
    if (target === undefined) errors.push(`${row.source}: revokes ${row.value}, which does not exist`);
    else if (target.login !== row.login)
      errors.push(`${row.source}: revokes ${row.value}, which is about ${target.login}`);
    else if (rows.indexOf(target) >= rows.indexOf(row)) {
      errors.push(`${row.source}: revokes ${row.value}, which is not an earlier row`);
    }
  }
  return [...byId.values()];
}

/** Whether a merge has repeated a row that a command recorded. Only these rows have a tag in their id. */
function isSameRecord(a: Adjustment, b: Adjustment): boolean {
  return (
    /-[0-9a-f]{8,}$/.test(a.id) &&
    (['login', 'lab', 'kind', 'value'] as const).every((key) => a[key] === b[key])
  );
}

/** Error messages about the time of an adjustment. A missing time is not reported here. */
export function timeErrors(at: string): string[] {
  if (at === '' || dateOf(at) !== undefined) return [];
  return [`"${at}" is not a date or time; write one such as 2020-05-01 or 2020-05-01T10:00:00Z`];
}

/** Error messages about the lab and value of an adjustment. */
export function adjustmentErrors(kind: AdjustmentKind, lab: string | undefined, value: string): string[] {
  const isNumberFrom = (min: number) =>
    /^-?\d{1,3}(\.\d{1,9})?$/.test(value) && Number(value) >= min && Number(value) <= 100;
  const given = `"${value.length > 40 ? `${value.slice(0, 40)}…` : value}"`;
  const labErrors = lab === undefined ? [`${kind} requires a lab`] : [];
  switch (kind) {
    case 'points':
      return [
        ...labErrors,
        ...(isNumberFrom(-100)
          ? []
          : [`points must be a number from -100 to 100, such as -10 or 2.5, not ${given}`]),
      ];
    case 'misconduct':
      if (value === '') return [];
      return [
        ...labErrors,
        ...(isNumberFrom(0)
          ? []
          : [`misconduct must have a score from 0 to 100, or no value while the case is open, not ${given}`]),
      ];
    case 'late-registration':
      return [
        ...labErrors,
        ...(/^\d{1,3}$/.test(value) ? [] : [`late-registration must have a number of days, not ${given}`]),
      ];
    case 'revoke':
      return value === '' ? ['revoke requires the id of an adjustment as its value'] : [];
    case 'oral-not-passed':
      return value === '' ? [] : ['oral-not-passed has no value, because it does not change points'];
  }
}

/** The owner is a group, a student, or one member of a group. */
export interface ChoiceRow extends Choice {
  readonly lab: string;
  readonly owner: string;
}

export function readChoices(
  table: Table,
  file: string,
  known: KnownNames,
  errors: ValidationErrors,
): ChoiceRow[] {
  if (!hasColumns(table, file, ['lab', 'owner', 'commit', 'reason'], errors)) return [];
  const seen = new Map<string, string>();
  return table.rows.flatMap((row): ChoiceRow[] => {
    const lab = parseLab(row, known, errors);
    const owner = parseOwner(row, errors);
    const commit = row.cell('commit').toLowerCase();
    const isCommit = /^[0-9a-f]{7,64}$/.test(commit);
    if (!isCommit)
      errors.push(`${row.source}: "${commit}" is not a commit id of at least 7 hexadecimal digits`);
    if (lab === undefined || owner === undefined || !isCommit) return [];
    const key = `${lab} ${owner.toLowerCase()}`;
    const other = seen.get(key);
    if (other !== undefined) {
      errors.push(`${row.source}: ${other} already has a choice for ${owner} in ${lab}`);
      return [];
    }
    seen.set(key, row.source);
    return [{ lab, owner, commit, reason: row.cell('reason'), source: row.source }];
  });
}

/** Points from 0 to 100 for the other parts of the course, once they are graded. */
export interface Marks {
  readonly login: string;
  readonly project: Rational | undefined;
  readonly exam: Rational | undefined;
  readonly source: string;
}

export function readMarks(table: Table, file: string, known: KnownNames, errors: ValidationErrors): Marks[] {
  if (!hasColumns(table, file, ['login', 'project', 'exam'], errors)) return [];
  const seen = new Map<string, string>();
  return table.rows.flatMap((row): Marks[] => {
    const login = parseStudent(row, known, errors);
    const parsePoints = (column: string): Rational | undefined => {
      // Many European spreadsheets write a decimal comma.
      const text = row.cell(column).replace(',', '.');
      if (text === '') return undefined;
      if (/^\d+(\.\d+)?$/.test(text) && Number(text) <= 100) return Rational.parse(text);
      errors.push(`${row.source}: ${column} must be a number from 0 to 100, not "${row.cell(column)}"`);
      return undefined;
    };
    const [project, exam] = [parsePoints('project'), parsePoints('exam')];
    if (login === undefined) return [];
    const other = seen.get(login);
    if (other !== undefined) {
      errors.push(`${row.source}: ${login} is already in ${other}`);
      return [];
    }
    seen.set(login, row.source);
    return [{ login, project, exam, source: row.source }];
  });
}

function parseLocalTime(text: string): string | undefined {
  const match = /^(\d{4}-\d{2}-\d{2})[T ](\d{2}:\d{2})$/.exec(text);
  if (match === null) return undefined;
  try {
    const local = Temporal.PlainDateTime.from(`${match[1]}T${match[2]}`, { overflow: 'reject' });
    return local.toString({ smallestUnit: 'minute' });
  } catch {
    return undefined;
  }
}
