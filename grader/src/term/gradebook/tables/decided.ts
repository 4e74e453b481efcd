/** The tables that buttons and commands write. Git keeps the rows of both sides, and the log tells which of them stand. */

import { join } from 'node:path';
import { parseLabId } from '../../../course/policy/lab-id.ts';
import type { Row, Table, ValidationErrors } from '../../../files/csv.ts';
import { parseDateOrTime } from '../../../files/times.ts';
import { groupBy } from '../../lookup.ts';
import { type DecisionLog, type LogLine, readLog } from './decision-log.ts';
import type { Folder } from './people/personal-rows.ts';
import { readTermTable } from './people/student-column.ts';

/** The text of a row, by `columnKey`. */
export type Cells = Readonly<Record<string, string>>;

interface Columns {
  /** What a row is about. */
  readonly matter: readonly string[];
  /** What it decides. */
  readonly value: readonly string[];
  /** Whether a matter can have only one such row. */
  readonly isExclusive?: (row: Cells) => boolean;
}

export const DECIDED_TABLES: Readonly<Record<string, Columns>> = {
  'confirmations.csv': { matter: ['lab', 'login', 'anomaly'], value: [] },
  'extensions.csv': { matter: ['lab', 'login'], value: ['until'] },
  'exemptions.csv': { matter: ['lab', 'login'], value: [] },
  'choices.csv': { matter: ['lab', 'owner'], value: ['commit'], isExclusive: () => true },
  'repositories.csv': { matter: ['lab', 'owner'], value: ['repository'], isExclusive: () => true },
  'submissions.csv': {
    matter: ['lab', 'owner', 'repository', 'commit'],
    value: ['submittedat', 'timesource'],
    isExclusive: ({ commit, timesource }) => !commit || timesource === 'staff',
  },
  'renames.csv': { matter: ['old'], value: ['new'] },
  'left.csv': { matter: ['login'], value: [] },
};

type TableRow = Pick<LogLine, 'table' | 'row'>;

/** A row about a matter that the log has. */
export interface DecidedRow extends TableRow {
  readonly source: string;
  /** Undefined if the row was typed. */
  readonly added: LogLine | undefined;
  /** The removal after which it is in the table again. */
  readonly removed: LogLine | undefined;
  /** `leftover`: only a merge brought it back. `overruled`: another row about the matter counts. */
  readonly state: 'counts' | 'leftover' | 'overruled';
}

export function cellsOf({ columns }: Table, { cells }: Pick<Row, 'cells'>): Cells {
  return Object.fromEntries(columns.map((key, at) => [key || `#${at}`, cells[at] ?? '']));
}

/** The cells that the log keeps. Undefined for a table that it doesn't cover. */
export function loggedCells({ table, row }: TableRow): Cells | undefined {
  const columns = DECIDED_TABLES[table];
  const names = columns && [...columns.matter, ...columns.value, 'reason'];
  return names && Object.fromEntries(Object.entries(row).filter(([name]) => names.includes(name)));
}

export function matterOf({ table, row }: TableRow): string {
  return `${table} ${meaningOf(row, DECIDED_TABLES[table]?.matter)}`;
}

/** Equal for rows that decide the same, also after a spreadsheet saved them. */
export function decisionOf(one: TableRow): string {
  return `${matterOf(one)} ${meaningOf(one.row, DECIDED_TABLES[one.table]?.value)}`;
}

function meaningOf(row: Cells, columns: readonly string[] = []): string {
  return JSON.stringify(
    columns.map((name) => {
      const text = row[name]?.trim() ?? '';
      if (name === 'lab') return parseLabId(text);
      if (name !== 'until' && name !== 'submittedat') return text.toLowerCase();
      return parseDateOrTime(text).value?.replace(/(?<=T\d\d:\d\d):00$/, '') ?? text;
    }),
  );
}

/** Whether a table can't have both rows. */
export function excludes(a: TableRow, b: TableRow): boolean {
  return (
    [a, b].every(({ table, row }) => DECIDED_TABLES[table]?.isExclusive?.(row)) && matterOf(a) === matterOf(b)
  );
}

function decidedRows(log: DecisionLog, file: string, table: Table): DecidedRow[] {
  const all = log.lines.filter((line) => line.table === file);
  if (all.length === 0) return [];
  const rowsOf = groupBy(
    table.rows.map((row) => ({ table: file, row: cellsOf(table, row), source: row.source })),
    matterOf,
  );
  return [...groupBy(all, matterOf)].flatMap(([matter, lines]) => {
    const own = rowsOf.get(matter) ?? [];
    const linesOf = groupBy(lines, decisionOf);
    const wasEdited = log
      .latest(lines)
      .every((line) => line.change === 'add' && !own.some((row) => decisionOf(row) === decisionOf(line)));
    const rows = own.map((one): DecidedRow => {
      const same = linesOf.get(decisionOf(one)) ?? [];
      const added = log
        .latest(same.filter((line) => log.isActive(line)))
        .find(({ change }) => change === 'add');
      const wasRemoved = same.some(({ change, row }) => change === 'remove' && row.reason === one.row.reason);
      const removed =
        added || wasEdited || !wasRemoved
          ? undefined
          : log.latest(same).find(({ change }) => change === 'remove');
      // Git restores a deleted row if the other side changed the next one. Without such a change, staff may have typed it again.
      const isLeftover = removed !== undefined && all.some((line) => log.areConcurrent(line, removed));
      return { ...one, added, removed, state: isLeftover ? 'leftover' : 'counts' };
    });
    const [newest] = log.latest(rows.flatMap(({ added }) => added ?? []));
    const winner = newest && rows.find(({ added }) => added === newest);
    return rows.map(
      (one): DecidedRow =>
        winner && one !== winner && one.state === 'counts' && excludes(one, winner)
          ? { ...one, state: 'overruled' }
          : one,
    );
  });
}

/** Reads a table with only the rows that count. */
export function readDecidedTable(
  folder: string,
  file: string,
  errors: ValidationErrors,
): Table & { readonly decided: readonly DecidedRow[] } {
  const stored = readTermTable(join(folder, file), errors);
  const log = readLog(folder);
  // `collect` adds rows without the log.
  if (file !== 'submissions.csv' && log.lines.every((line) => line.table !== file))
    return { ...stored, decided: [] };
  // A merge can also repeat the rows between two changes.
  const table = {
    ...stored,
    rows: [...groupBy(stored.rows, ({ cells }) => cells.join('\0')).values()].map(([first]) => first),
  };
  const decided = decidedRows(log, file, table);
  const ignored = new Set(decided.flatMap(({ state, source }) => (state === 'counts' ? [] : source)));
  return { ...table, decided, rows: table.rows.filter(({ source }) => !ignored.has(source)) };
}

export function leftoverNotes(rows: readonly DecidedRow[]): string[] {
  return rows
    .filter(({ state }) => state === 'leftover')
    .map(
      ({ source, removed }) =>
        `${source} is ignored: ${removed?.by} removed it, and a merge can bring such a row back. Delete the row. If it should count, enter it again with its command or button.`,
    );
}

export function tablesIn(folder: string): Folder {
  return { path: folder, table: (file) => readDecidedTable(folder, file, []) };
}
