/** Changes to the private folder, as data from which they can be undone. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  columnKey,
  escapeFormula,
  type Row,
  requireTable,
  type Table,
  writeTable,
} from '../../../files/csv.ts';
import { sha256 } from '../../../files/hash.ts';
import { UsageError } from '../../../usage-error.ts';
import { movePath } from '../folder/journal.ts';
import type { Cells } from '../tables/decided.ts';
import { cellsOf, excludes, loggedCells, readDecidedTable } from '../tables/decided.ts';
import type { Details, LogLine, NewLine } from '../tables/decision-log.ts';
import { readTermTable } from '../tables/people/student-column.ts';

interface RowEdit {
  readonly kind: 'rows';
  readonly file: string;
  readonly columns: readonly string[];
  /** Where the added rows go. The order of rows can decide which of two extensions is reported. */
  readonly index: number;
  readonly removed: readonly Cells[];
  readonly added: readonly Cells[];
  readonly details?: Details | undefined;
}

interface MoveEdit {
  readonly kind: 'move';
  readonly from: string;
  readonly to: string;
  readonly hash: string;
}

export type Edit =
  | RowEdit
  | MoveEdit
  /** The record of the edited rows. */
  | { readonly kind: 'log'; readonly lines: readonly LogLine[] }
  /** `adjustments.csv` only grows, so a revocation undoes this. */
  | { readonly kind: 'adjustment'; readonly login: string; readonly id: string }
  /** Students may have seen it, so it is final. */
  | { readonly kind: 'release' };

interface Replacement {
  /** The rows to replace, by their `source`. */
  readonly old?: readonly { readonly source: string }[];
  /** Each keeps the cells of the old row at its position that it doesn't name. */
  readonly rows?: readonly Readonly<Record<string, string | undefined>>[];
  /** What the log says about the new rows. With it, even an equal row is a new decision. */
  readonly details?: Details | undefined;
}

/** Replaces rows of a table, and creates it with `columns` if it is missing. Returns no edit if nothing changes. */
export function replaceRows(
  folder: string,
  file: string,
  columns: readonly string[],
  { old = [], rows = [], details }: Replacement,
): Edit[] {
  const table = requireTable(join(folder, file), readTermTable);
  const { decided, rows: counting } = readDecidedTable(folder, file, []);
  const found = old.flatMap(({ source }) => table.rows.find((row) => row.source === source) ?? []);
  const removed = found.map((row) => cellsOf(table, row));
  // Git merges lines, so each row gets one.
  const added = rows.map(
    (row, index): Cells => ({
      ...removed[index],
      ...Object.fromEntries(
        Object.entries(row).flatMap(([name, text]) =>
          text === undefined ? [] : [[columnKey(name), escapeFormula(text.replace(/[\r\n]+/g, ' '))]],
        ),
      ),
    }),
  );
  const overruled = decided.filter(
    (one) => one.state === 'overruled' && removed.some((row) => excludes(one, { table: file, row })),
  );
  removed.push(...overruled.map(({ row }) => row));
  if (
    details === undefined &&
    added.length === removed.length &&
    added.every((row, index) => isSame(row, removed[index] ?? {}))
  )
    return [];
  const index = found[0] === undefined ? table.rows.length : table.rows.indexOf(found[0]);
  const edit: RowEdit = {
    kind: 'rows',
    file,
    columns,
    index,
    removed,
    added,
    details,
  };
  // Rows that only a merge brought back or repeated are dropped.
  const kept = new Set(
    [...counting, ...decided.filter(({ state }) => state === 'overruled')].map(({ source }) => source),
  );
  editRows(
    folder,
    edit,
    table.rows.flatMap(({ source }) => (kept.has(source) ? [] : source)),
  );
  return [edit];
}

/** What the log says about an edit. */
export function linesOf(edit: Edit): Omit<NewLine, 'by' | 'at'>[] {
  if (edit.kind !== 'rows') return [];
  const { file: table, removed, added, details } = edit;
  const logged = (rows: readonly Cells[]): Cells[] =>
    rows.map((row) => loggedCells({ table, row })).filter((row) => row !== undefined);
  return [
    ...logged(removed).map((row) => ({ change: 'remove', table, row, result: details?.result }) as const),
    ...logged(added).map((row) => ({ change: 'add', table, row, ...details }) as const),
  ];
}

export function moveFile(folder: string, from: string, to: string): Edit[] {
  if (!existsSync(join(folder, from))) throw new UsageError(`${from} is no longer in ${folder}.`);
  if (existsSync(join(folder, to)))
    throw new UsageError(`${to} already exists in ${folder}. Move it away first.`);
  movePath(join(folder, from), join(folder, to));
  return [{ kind: 'move', from, to, hash: hashOf(folder, to) }];
}

function hashOf(folder: string, file: string): string {
  return sha256(readFileSync(join(folder, file)));
}

/**
 * Takes back edits of rows and files. Throws `UsageError` if someone has changed the same ones since. A table stays even if it is
 * empty now, because git can't merge its deletion with new rows.
 */
export function revert(folder: string, edits: readonly Edit[]): void {
  for (const edit of edits.toReversed()) {
    if (edit.kind === 'rows') editRows(folder, { ...edit, removed: edit.added, added: edit.removed });
    if (edit.kind !== 'move') continue;
    if (existsSync(join(folder, edit.to)) && hashOf(folder, edit.to) !== edit.hash)
      throw new UsageError(`${edit.to} has changed since. Undo the later change first, or edit the file.`);
    moveFile(folder, edit.to, edit.from);
  }
}

function editRows(
  folder: string,
  { file, columns, index, removed, added }: RowEdit,
  leftovers: readonly string[] = [],
): void {
  const path = join(folder, file);
  const old = requireTable(path, readTermTable);
  const missing = columns.filter(
    (name) =>
      !old.columns.includes(columnKey(name)) &&
      (old.columns.length === 0 || added.some((row) => row[columnKey(name)])),
  );
  const table: Table = {
    ...old,
    header: [...old.header, ...missing],
    columns: [...old.columns, ...missing.map(columnKey)],
  };
  const rows: Pick<Row, 'cells'>[] = old.rows.filter(({ source }) => !leftovers.includes(source));
  for (const cells of removed) {
    const position = rows.findLastIndex((row) => isSame(cellsOf(table, row), cells));
    if (position < 0) throw changedSince(file);
    rows.splice(position, 1);
  }
  rows.splice(
    index,
    0,
    ...added.map((row) => ({ cells: table.columns.map((key, at) => row[key || `#${at}`] ?? '') })),
  );
  // A row needs a cell for each new column.
  writeTable(
    path,
    table,
    rows.map(({ cells }) => ({ cells: table.columns.map((_, at) => cells[at] ?? '') })),
  );
}

export function changedSince(file: string): UsageError {
  return new UsageError(
    `These rows of ${file} have changed since. Undo the later change first, or edit the file.`,
  );
}

function isSame(a: Cells, b: Cells): boolean {
  return Object.keys({ ...a, ...b }).every((key) => (a[key] ?? '').trim() === (b[key] ?? '').trim());
}
