import type { StudentEntry } from '../../term/gradebook/gradebook.ts';
import { groupBy } from '../../term/lookup.ts';
import type { CanvasExport } from './export.ts';

const ID_COLUMNS = ['ID', 'SIS User ID', 'SIS Login ID'] as const;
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

/** Spreadsheets drop the leading zeros of numbers, in the roster or in the export. */
function keyOf(id: string): string {
  return /^\d+$/.test(id) ? id.replace(/^0+(?=\d)/, '') : id.toLowerCase();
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
  const cellOf = (row: number, name: IdColumn) => cell(row, header.indexOf(name)) ?? '';
  const isSame = (a: string, b: string) => keyOf(a) === keyOf(b);
  const byValue = new Map(
    ID_COLUMNS.map((column) => [column, groupBy(rows, (row) => keyOf(cellOf(row, column)))]),
  );
  const rowsWith = ({ column, value }: Identifier) => {
    const similar = value === '' ? [] : (byValue.get(column)?.get(keyOf(value)) ?? []);
    const exact = similar.filter((row) => cellOf(row, column).toLowerCase() === value.toLowerCase());
    return exact.length > 0 ? exact : similar;
  };
  const byRow = new Map<number, StudentEntry[]>();
  const withStudent = new Set<number>();
  for (const entry of students) {
    const { login, name } = entry.student;
    const identifiers = identifiersOf(entry);
    const found = [...new Set(identifiers.flatMap(rowsWith))];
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
    const conflict = identifiers.find(({ column, value, isUnique }) => {
      const cell = cellOf(row, column);
      return isUnique && value !== '' && cell !== '' && !isSame(cell, value);
    });
    if (conflict === undefined) byRow.set(row, [...(byRow.get(row) ?? []), entry]);
    else {
      const { column, value } = conflict;
      skipped.push(
        `${name} (${login}) matches row ${lineOf(row)}, but its ${column} is ${cellOf(row, column)}, not ${value}`,
      );
    }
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
