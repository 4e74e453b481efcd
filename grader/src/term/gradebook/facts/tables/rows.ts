import type { Course } from '../../../../course/policy/course.ts';
import type { Choice, Exemption } from '../../../../course/policy/grades/grades.ts';
import { LAB_ID, parseLabId } from '../../../../course/policy/lab-id.ts';
import { columnKey, type Row, type Table, type ValidationErrors } from '../../../../files/csv.ts';
import { NameMap, ownerName } from '../../../names.ts';
import { reportMissingLab } from '../../folder/folder-errors.ts';
import type { Student } from './roster.ts';

/** The labs and students that rows can refer to. */
export interface KnownNames {
  readonly course: Course;
  readonly students: NameMap<Pick<Student, 'login'>>;
}

export function hasColumns(table: Table, columns: readonly string[], errors: ValidationErrors): boolean {
  if (table.columns.length === 0) return false;
  const missing = columns.filter((name) => !table.columns.includes(columnKey(name)));
  if (missing.length > 0) {
    errors.push(`${table.source}: missing columns: ${missing.join(', ')} (required: ${columns.join(', ')})`);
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
  const student = students.get(login);
  if (login === '') errors.push(`${row.source}: the login is missing; add it`);
  else if (student === undefined)
    errors.push(
      `${row.source}: "${login}" is not in the roster; correct the login, or add it to left.csv or renames.csv`,
    );
  return student?.login;
}

/** The login or group name in a row. It may not exist. */
export function parseOwner(row: Row, errors: ValidationErrors, column = 'owner'): string | undefined {
  const owner = row.cell(column);
  // A title such as "Lab Group 1" stands for its group, but a path is in the wrong column.
  if (/^[\p{L}\p{N}][^/\\]*$/u.test(owner)) return ownerName(owner);
  errors.push(`${row.source}: "${owner}" is not a valid login or group name`);
  return undefined;
}

export function parseLab(row: Row, { course }: KnownNames, errors: ValidationErrors): string | undefined {
  const lab = parseLabId(row.cell('lab'));
  if (course.labs.some(({ id }) => id === lab)) return lab;
  if (LAB_ID.test(lab)) reportMissingLab(errors, lab, row.source);
  else errors.push(`${row.source}: "${row.cell('lab')}" is not a lab of this course`);
  return undefined;
}

type ExemptionRow = Exemption & { readonly login: string };

export function readExemptions(table: Table, known: KnownNames, errors: ValidationErrors): ExemptionRow[] {
  if (!hasColumns(table, ['lab', 'login', 'reason'], errors)) return [];
  return table.rows.flatMap((row) => {
    const login = parseStudent(row, known, errors);
    const lab = parseLab(row, known, errors);
    if (login === undefined || lab === undefined) return [];
    return [{ login, lab, reason: row.cell('reason'), source: row.source }];
  });
}

/** The owner is a group, a student, or one member of a group. */
export interface ChoiceRow extends Choice {
  readonly lab: string;
  readonly owner: string;
}

export function readChoices(table: Table, known: KnownNames, errors: ValidationErrors): ChoiceRow[] {
  if (!hasColumns(table, ['lab', 'owner', 'commit', 'reason'], errors)) return [];
  const seen = new NameMap<string>();
  return table.rows.flatMap((row): ChoiceRow[] => {
    const lab = parseLab(row, known, errors);
    const owner = parseOwner(row, errors);
    const commit = row.cell('commit').toLowerCase();
    const isCommit = /^[0-9a-f]{7,64}$/.test(commit);
    if (!isCommit)
      errors.push(`${row.source}: "${commit}" is not a commit id of at least 7 hexadecimal digits`);
    if (lab === undefined || owner === undefined || !isCommit) return [];
    const key = `${lab} ${owner}`;
    const other = seen.get(key);
    if (other !== undefined) {
      errors.push(`${row.source}: ${other} already has a choice for ${owner} in ${lab}`);
      return [];
    }
    seen.set(key, row.source);
    return [{ lab, owner, commit, reason: row.cell('reason'), source: row.source }];
  });
}
