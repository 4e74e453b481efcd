/** Changes that can't be a new row: a cell of the roster or of another table that staff write, and the name of a file. */

import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Row, Table } from '../../../files/csv.ts';
import { escapeFormula, requireTable, writeTable } from '../../../files/csv.ts';
import { sha256 } from '../../../files/hash.ts';
import { columnKey } from '../../../files/headings.ts';
import { UsageError } from '../../../usage-error.ts';
import { readTermTable } from '../facts/people/student-column.ts';
import { FILE_EDITS, rowInEdit } from '../facts/records/decided-tables.ts';
import type { Cells } from '../facts/records/records.ts';
import { movePath } from '../folder/journal.ts';
import type { NewRow } from './record.ts';

/** Changes cells of a row, and returns the record of that. */
export function editRow(folder: string, file: string, source: string, cells: Cells): NewRow {
  const table = requireTable(join(folder, file), readTermTable);
  const row = table.rows.find((one) => one.source === source);
  const before = row === undefined ? {} : filledCells(table, row);
  const changed = Object.entries(cells).map(([name, text]) => [columnKey(name), escapeFormula(text)]);
  const after = Object.fromEntries(
    Object.entries({ ...before, ...Object.fromEntries(changed) }).filter(([, text]) => text),
  );
  const edit = { file, before: JSON.stringify(before), after: JSON.stringify(after) };
  redoEdit(folder, edit, 'forward');
  return { table: FILE_EDITS, cells: edit };
}

/** Renames a file, and returns the record of that. */
export function renameFile(folder: string, file: string, movedto: string): NewRow {
  const edit = { file, movedto, checksum: checksumOf(folder, file) };
  redoEdit(folder, edit, 'forward');
  return { table: FILE_EDITS, cells: edit };
}

/** Makes a recorded change, or its opposite. Throws `UsageError` if the row or the file has changed since. */
export function redoEdit(folder: string, edit: Cells, direction: 'forward' | 'back'): void {
  const { file = '', movedto } = edit;
  if ([file, movedto ?? ''].some((name) => name !== basename(name)))
    throw new UsageError(`${FILE_EDITS} names a file outside ${folder}. Restore it from git or a backup.`);
  const inDirection = <T>(before: T, after: T): [T, T] =>
    direction === 'forward' ? [before, after] : [after, before];
  if (movedto) move(folder, ...inDirection(file, movedto), edit.checksum);
  else replaceRow(folder, file, ...inDirection(rowInEdit(edit.before), rowInEdit(edit.after)));
}

function move(folder: string, from: string, to: string, checksum: string | undefined): void {
  if (checksumOf(folder, from) !== checksum)
    throw new UsageError(`${from} has changed since. Take back the later change first, or rename the file.`);
  if (existsSync(join(folder, to)))
    throw new UsageError(`${to} already exists in ${folder}. Move it away first.`);
  movePath(join(folder, from), join(folder, to));
}

function checksumOf(folder: string, file: string): string {
  if (!existsSync(join(folder, file))) throw new UsageError(`${file} is no longer in ${folder}.`);
  return `c${sha256(readFileSync(join(folder, file))).slice(0, 12)}`;
}

/** Changes only the cells that differ, since staff may have edited the others. */
function replaceRow(folder: string, file: string, from: Cells, to: Cells): void {
  const path = join(folder, file);
  const table = requireTable(path, readTermTable);
  const columns = Object.keys({ ...from, ...to }).filter((key) => from[key] !== to[key]);
  const rowWith = (wanted: Cells): Row | undefined => {
    const [similar, other] = table.rows.filter((row) =>
      [...columns, 'id'].every((key) => filledCells(table, row)[key] === wanted[key]),
    );
    return (
      table.rows.find((row) => isDeepStrictEqual(filledCells(table, row), wanted)) ??
      (other ? undefined : similar)
    );
  };
  const changed = rowWith(from);
  if (changed === undefined && rowWith(to) === undefined)
    throw new UsageError(
      `This row of ${file} has changed since. Take back the later change first, or write ${columns.map((key) => `"${to[key] ?? ''}"`).join(' and ')} in it yourself.`,
    );
  const cellsOf = ({ cells }: Row): string[] =>
    table.columns.map((key, index) => (columns.includes(key) ? to[key] : cells[index]) ?? '');
  writeTable(
    path,
    table,
    table.rows.map((row) => (row === changed ? { cells: cellsOf(row) } : row)),
  );
}

function filledCells({ columns }: Table, { cells }: Row): Cells {
  return Object.fromEntries(
    columns.flatMap((key, index) => (cells[index] ? [[key || `#${index}`, cells[index]]] : [])),
  );
}
