import { groupBy } from '../../gradebook/lookup.ts';
import type { StudentEntry } from '../../gradebook/term.ts';

/** The first columns of an export. They identify students and never contain scores. */
export const ID_COLUMNS = ['Student', 'ID', 'SIS User ID', 'SIS Login ID'] as const;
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
function identifiersOf({ student }: StudentEntry): readonly Identifier[] {
  return [
    { column: 'ID', value: student.canvasId, isUnique: true },
    { column: 'SIS User ID', value: student.studentId, isUnique: true },
    { column: 'SIS Login ID', value: student.sisLogin, isUnique: true },
    // At many universities, logins are email addresses. But students can have several addresses.
    { column: 'SIS Login ID', value: student.email, isUnique: false },
  ];
}

/**
 * Finds the row of each student. Students with two matching rows, conflicting ids or no row are added to `skipped` with the
 * reason, and so are rows without a student.
 */
export function matchRows(
  students: readonly StudentEntry[],
  sheet: readonly (readonly string[])[],
  possibleRow: number,
  idColumns: ReadonlyMap<IdColumn, number>,
  skipped: string[],
): Map<StudentEntry, number> {
  const cellOf = (row: number, name: IdColumn) => sheet[row]?.[idColumns.get(name) ?? -1]?.trim() ?? '';
  const rows = sheet.flatMap((_, index) =>
    index > possibleRow && cellOf(index, 'Student') !== '' ? [index] : [],
  );
  const isSame = (a: string, b: string) => a.toLowerCase() === b.toLowerCase();
  const byValue = new Map(
    ID_COLUMNS.map((column) => [column, groupBy(rows, (row) => cellOf(row, column).toLowerCase())]),
  );
  const rowsWith = ({ column, value }: Identifier) =>
    value === '' ? [] : (byValue.get(column)?.get(value.toLowerCase()) ?? []);
  const byRow = new Map<number, StudentEntry[]>();
  const withStudent = new Set<number>();
  for (const entry of students) {
    const { login, name } = entry.student;
    const identifiers = identifiersOf(entry);
    const found = [...new Set(identifiers.flatMap(rowsWith))];
    for (const row of found) withStudent.add(row);
    const [row, ...others] = found;
    if (row === undefined) {
      skipped.push(`${name} (${login}) is not in the export`);
      continue;
    }
    if (others.length > 0) {
      skipped.push(`${name} (${login}) matches rows ${found.map((index) => index + 1).join(', ')}`);
      continue;
    }
    const conflict = identifiers.find(({ column, value, isUnique }) => {
      const cell = cellOf(row, column);
      return isUnique && value !== '' && cell !== '' && !isSame(cell, value);
    });
    if (conflict === undefined) byRow.set(row, [...(byRow.get(row) ?? []), entry]);
    else {
      const { column, value } = conflict;
      skipped.push(
        `${name} (${login}) matches row ${row + 1}, but its ${column} is ${cellOf(row, column)}, not ${value}`,
      );
    }
  }
  const matched = new Map<StudentEntry, number>();
  for (const [row, [entry, ...others]] of byRow) {
    if (entry === undefined) continue;
    if (others.length === 0) matched.set(entry, row);
    else {
      const logins = [entry, ...others].map(({ student }) => student.login).join(' and ');
      skipped.push(`row ${row + 1} matches ${logins}`);
    }
  }
  for (const row of rows) {
    const name = cellOf(row, 'Student');
    if (!withStudent.has(row) && !/^(test student|student, test)$/i.test(name))
      skipped.push(`row ${row + 1}: ${name} is not in the roster`);
  }
  return matched;
}
