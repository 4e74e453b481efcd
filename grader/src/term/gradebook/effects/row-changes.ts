/** The rows that a decision added, removed or revoked. They are found by comparing the tables before and after it. */

import { join } from 'node:path';
import { type Adjustment, notRevoked } from '../../../course/policy/adjustments.ts';
import { formatCount } from '../../../plain-text.ts';
import { groupBy } from '../../lookup.ts';
import type { Book } from '../book/book.ts';
import { misnamedFiles } from '../folder/misnamed-files.ts';
import { type Cells, cellsOf, DECIDED_TABLES } from '../tables/decided.ts';
import type { LogLine } from '../tables/decision-log.ts';
import { PERSONAL_FILES } from '../tables/people/personal-rows.ts';
import { readTermTable } from '../tables/people/student-column.ts';

export interface TableChange {
  readonly type: 'added' | 'removed';
  readonly table: string;
  readonly cells: Cells;
}

export interface AdjustmentChange {
  /** `restored`: its revocation was revoked. */
  readonly type: 'recorded' | 'revoked' | 'restored';
  readonly row: Adjustment;
}

/** A file that was not read is now set aside, or has become a table. */
interface FileChange {
  readonly type: 'moved';
}

export type RowChange = TableChange | AdjustmentChange | FileChange;

export interface StoredRows {
  /** By table, and then by a text that is equal for equal rows. */
  readonly tables: ReadonlyMap<string, ReadonlyMap<string, Cells>>;
  /** Also those of students who are not in the roster. */
  readonly adjustmentIds: ReadonlySet<string>;
  readonly adjustments: readonly Adjustment[];
  readonly logLines: readonly LogLine[];
  readonly unreadFileCount: number;
}

/** Staff's answer to the question of whom a row is about can rewrite any personal table. */
const TABLES: readonly string[] = [...new Set([...Object.keys(DECIDED_TABLES), ...PERSONAL_FILES])];

export function storedRows({ folder, adjustments, log }: Book): StoredRows {
  const rowsIn = (file: string): Cells[] => {
    const table = readTermTable(join(folder, file), []);
    return table.rows.map((row) => filledCells(cellsOf(table, row)));
  };
  const byText = (file: string): Map<string, Cells> =>
    new Map(rowsIn(file).map((cells) => [JSON.stringify(cells), cells]));
  return {
    tables: new Map(TABLES.map((file) => [file, byText(file)])),
    adjustmentIds: new Set(rowsIn('adjustments.csv').map(({ id = '' }) => id)),
    adjustments,
    logLines: log.lines,
    unreadFileCount: misnamedFiles(folder).length,
  };
}

/** A new column gives the old rows empty cells, which changes none of them. */
function filledCells(cells: Cells): Cells {
  const trimmed = Object.entries(cells).map(([column, text]) => [column, text.trim()]);
  return Object.fromEntries(trimmed.filter(([, text]) => text !== ''));
}

export function changedRows(before: StoredRows, after: StoredRows): RowChange[] {
  const onlyIn = (one: StoredRows, other: StoredRows, type: TableChange['type']): TableChange[] =>
    [...one.tables].flatMap(([table, rows]) =>
      [...rows].flatMap(([text, cells]) =>
        other.tables.get(table)?.has(text) ? [] : { type, table, cells },
      ),
    );
  // A new adjustment has a line of its own.
  const added = onlyIn(after, before, 'added').filter(
    ({ table, cells }) => table !== 'adjustments.csv' || before.adjustmentIds.has(cells.id ?? ''),
  );
  return [
    ...onlyIn(before, after, 'removed'),
    ...(added.length > 0 ? added : enteredAgain(before, after)),
    ...changedAdjustments(before, after),
    ...(after.unreadFileCount < before.unreadFileCount ? [{ type: 'moved' } as const] : []),
  ];
}

/** Only the log shows that a row was entered again, such as a choice that now also covers later work. */
function enteredAgain(before: StoredRows, after: StoredRows): TableChange[] {
  const known = new Set(before.logLines.map(({ id }) => id));
  return after.logLines
    .filter(({ id, change }) => change === 'add' && !known.has(id))
    .map(({ table, row }) => ({ type: 'added', table, cells: filledCells(row) }));
}

function changedAdjustments(before: StoredRows, after: StoredRows): AdjustmentChange[] {
  const idsOf = (rows: readonly Adjustment[]): Set<string> => new Set(rows.map(({ id }) => id));
  const known = idsOf(before.adjustments);
  const stoodBefore = idsOf(notRevoked(before.adjustments));
  const standsNow = idsOf(notRevoked(after.adjustments));
  const recorded = after.adjustments.filter(({ id }) => !before.adjustmentIds.has(id));
  const turned = after.adjustments.filter(
    ({ id }) => known.has(id) && stoodBefore.has(id) !== standsNow.has(id),
  );
  return [
    ...recorded.map((row): AdjustmentChange => ({ type: 'recorded', row })),
    ...turned.map((row): AdjustmentChange => ({ type: standsNow.has(row.id) ? 'restored' : 'revoked', row })),
  ];
}

export const MAX_LISTED_ADDITIONS = 8;

/** Each row that is gone gets a line, from which staff could enter it again. Many new rows of a table are only counted. */
export function describeRows(changes: readonly RowChange[]): string[] {
  const ofTables = changes.filter((one) => 'table' in one);
  const removed = ofTables.filter(({ type }) => type === 'removed');
  const added = ofTables.filter(({ type }) => type === 'added');
  return [
    ...removed.map(({ table, cells }) => `Removed from ${table}: ${describeCells(cells)}`),
    ...[...groupBy(added, ({ table }) => table)].flatMap(([table, rows]) =>
      rows.length > MAX_LISTED_ADDITIONS
        ? `Added ${formatCount(rows.length, 'row')} to ${table}.`
        : rows.map(({ cells }) => `Added to ${table}: ${describeCells(cells)}`),
    ),
    ...changes.filter((one) => 'row' in one).map(describeAdjustment),
  ];
}

/** The tool fills these in. */
const UNLISTED_COLUMNS: readonly string[] = ['by', 'at', 'sequence', 'codehash'];

function describeCells(cells: Cells): string {
  return Object.entries(cells)
    .flatMap(([column, text]) => (UNLISTED_COLUMNS.includes(column) ? [] : text))
    .join(', ')
    .replace(/\b([0-9a-f]{12})[0-9a-f]{28,}\b/g, '$1');
}

const VERBS: Readonly<Record<AdjustmentChange['type'], string>> = {
  recorded: 'Recorded as',
  revoked: 'Revoked',
  restored: 'Restored',
};

const WITH_NUMBER: readonly Adjustment['kind'][] = [
  'points',
  'misconduct',
  'late-registration',
  'carried-over',
];

function describeAdjustment({
  type,
  row: { id, kind, value, lab, login, reason },
}: AdjustmentChange): string {
  const sign = kind === 'points' && Number(value) > 0 ? '+' : '';
  const number = WITH_NUMBER.includes(kind) && value !== '' ? ` ${sign}${value}` : '';
  const where = lab === undefined ? '' : ` in ${lab}`;
  return `${VERBS[type]} ${id}: ${kind}${number}${where} for ${login}${type === 'recorded' ? '' : ` (${reason})`}`;
}
