import type { Student, StudentEntry } from '../../term/gradebook/gradebook.ts';
import { groupBy } from '../../term/lookup.ts';
import type { CanvasExport } from './export.ts';

/** As an export calls them. Only Canvas itself gives the address. */
const ID_COLUMNS = ['ID', 'SIS User ID', 'SIS Login ID', 'Email'] as const;
type IdColumn = (typeof ID_COLUMNS)[number];

/** A value that identifies a student in a column. */
interface Identifier {
  readonly column: IdColumn;
  /** Empty if the roster doesn't contain it. */
  readonly value: string;
  /** A row with another value belongs to another student. */
  readonly isUnique: boolean;
}

/** GitHub logins are not used: they could be the university login of another student. */
function identifiersOf(student: Student): readonly Identifier[] {
  return [
    { column: 'ID', value: student.canvasId, isUnique: true },
    { column: 'SIS User ID', value: student.studentId, isUnique: true },
    { column: 'SIS Login ID', value: student.sisLogin, isUnique: true },
    // At many universities, logins are email addresses. But students can have several addresses.
    { column: 'SIS Login ID', value: student.email, isUnique: false },
    { column: 'Email', value: student.email, isUnique: false },
  ];
}

/** Spreadsheets drop the leading zeros of numbers, in the roster or in the export. */
function keyOf(id: string): string {
  return /^\d+$/.test(id) ? id.replace(/^0+(?=\d)/, '') : id.toLowerCase();
}

interface Candidates<T> {
  readonly found: readonly T[];
  /** Says which id of the first one is not the student's, if any. */
  readonly conflict: string | undefined;
}

/** Returns a function that finds the rows or users with one of a student's ids. */
export function byIds<T>(
  all: readonly T[],
  idOf: (one: T, column: IdColumn) => string,
): (student: Student) => Candidates<T> {
  const byValue = new Map(
    ID_COLUMNS.map((column) => [column, groupBy(all, (one) => keyOf(idOf(one, column)))]),
  );
  const having = ({ column, value }: Identifier): readonly T[] => {
    const similar = value === '' ? [] : (byValue.get(column)?.get(keyOf(value)) ?? []);
    const exact = similar.filter((one) => idOf(one, column).toLowerCase() === value.toLowerCase());
    return exact.length > 0 ? exact : similar;
  };
  return (student) => {
    const identifiers = identifiersOf(student);
    const found = [...new Set(identifiers.flatMap(having))];
    const [conflict] = identifiers.flatMap(({ column, value, isUnique }) => {
      const other = found[0] === undefined ? '' : idOf(found[0], column);
      const differs = isUnique && value !== '' && other !== '' && keyOf(other) !== keyOf(value);
      return differs ? `its ${column} is ${other}, not ${value}` : [];
    });
    return { found, conflict };
  };
}

/**
 * Finds the row of each student. Students with two matching rows, conflicting ids or no row are added to `skipped` with the
 * reason, and so are rows without a student.
 */
export function matchRows(
  students: readonly StudentEntry[],
  { header, studentRows: rows, cell, nameIn, lineOf }: CanvasExport,
  skipped: string[],
): Map<StudentEntry, number> {
  const rowsOf = byIds(rows, (row, column) =>
    column === 'Email' ? '' : (cell(row, header.indexOf(column)) ?? ''),
  );
  const byRow = new Map<number, StudentEntry[]>();
  const withStudent = new Set<number>();
  for (const entry of students) {
    const { login, name } = entry.student;
    const { found, conflict } = rowsOf(entry.student);
    for (const row of found) withStudent.add(row);
    const [row, ...others] = found;
    if (row === undefined) {
      skipped.push(`${name} (${login}) is not in the export; check their studentId in the roster`);
      continue;
    }
    if (others.length > 0) {
      skipped.push(`${name} (${login}) matches rows ${found.map(lineOf).join(', ')}`);
      continue;
    }
    if (conflict === undefined) byRow.set(row, [...(byRow.get(row) ?? []), entry]);
    else skipped.push(`${name} (${login}) matches row ${lineOf(row)}, but ${conflict}`);
  }
  const matched = new Map<StudentEntry, number>();
  for (const [row, [entry, ...others]] of byRow) {
    if (entry === undefined) continue;
    if (others.length === 0) matched.set(entry, row);
    else {
      const logins = [entry, ...others].map(({ student }) => student.login).join(' and ');
      skipped.push(`row ${lineOf(row)} matches ${logins}`);
    }
  }
  for (const row of rows) {
    const name = nameIn(row);
    if (!withStudent.has(row) && !/^(test student|student, test)$/i.test(name))
      skipped.push(`row ${lineOf(row)}: ${name} is not in the roster`);
  }
  return matched;
}
