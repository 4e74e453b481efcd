/** Reads the tables of decisions other than `adjustments.csv`, and tells which of their rows are in force. */

import { join } from 'node:path';
import type { Row, Table, ValidationErrors } from '../../../../files/csv.ts';
import { groupBy } from '../../../lookup.ts';
import type { Folder } from '../people/personal-rows.ts';
import { readTermTable } from '../people/student-column.ts';
import { type DecisionLog, readLog } from '../upgrade/decision-log.ts';
import { DECIDED_TABLES } from './decided-tables.ts';
import { withLog } from './logged-records.ts';
import type { DecisionRecord } from './records.ts';
import { NO_TARGET, revokedIn } from './records.ts';
import type { TableRecord, Unsettled } from './row-records.ts';
import { recordsOfRows, SAME_ROW } from './row-records.ts';

export interface DecidedTable extends Table {
  /** Of `submissions.csv`, only the rows about a submission that has a recorded decision. */
  readonly records: readonly TableRecord[];
  /** One for each row that an old term's log has removed, and that a merge brought back. */
  readonly leftoverNotes: readonly string[];
}

/** A book is opened several times for each decision, and `readTermTable` returns the same rows while the file is the same. */
const known = new WeakMap<
  Table['rows'],
  { log: DecisionLog; table: DecidedTable; errors: ValidationErrors }
>();

/** Reads any table of the private folder, with only the rows that count. */
export function readDecidedTable(folder: string, file: string, errors: ValidationErrors): DecidedTable {
  const stored = readTermTable(join(folder, file), errors);
  if (!(file in DECIDED_TABLES)) return { ...stored, records: [], leftoverNotes: [] };
  const log = readLog(folder);
  // All missing tables have the same rows.
  let read = stored.rows.length === 0 ? undefined : known.get(stored.rows);
  if (read?.log !== log) {
    const found: ValidationErrors = [];
    read = { log, table: withRecords(file, stored, log, found), errors: found };
    known.set(stored.rows, read);
  }
  errors.push(...read.errors);
  return read.table;
}

function withRecords(file: string, stored: Table, log: DecisionLog, errors: ValidationErrors): DecidedTable {
  // `collect` writes most of these rows, and they are no decisions.
  const all = file === 'submissions.csv' ? withoutCopies(stored.rows) : stored.rows;
  const decided = file === 'submissions.csv' ? withDecisions(all, log) : all;
  const { records: unsettled, leftoverNotes } = withLog(log, file, recordsOfRows(file, decided, errors));
  const records = withStates(withTargets(unsettled));
  const counting = new Set(records.filter(isCounting).map(({ source }) => source));
  const ignored = new Set(decided.filter(({ source }) => !counting.has(source)));
  const rows = all.filter((row) => !ignored.has(row));
  return { ...stored, rows: file === 'submissions.csv' ? rows : withoutCopies(rows), records, leftoverNotes };
}

/** Whether a record is a decision that counts, and no revocation. */
export function isCounting({ state, revokes }: DecisionRecord): boolean {
  return state === 'in force' && revokes === undefined;
}

/** A merge can repeat the rows between two changes, with or without the empty cells of new columns. */
function withoutCopies(rows: readonly Row[]): Row[] {
  return [...groupBy(rows, textOfRow).values()].map(([first]) => first);
}

/** Equal for the copies of a row. */
export function textOfRow({ cells }: Row): string {
  return cells.join('\0').replace(/\0+$/, '');
}

function withDecisions(rows: readonly Row[], log: DecisionLog): readonly Row[] {
  const idOf = (commit = '', repository = ''): string => (commit || repository).trim().toLowerCase();
  const ids = new Set([
    ...rows.flatMap(({ cell }) =>
      cell('key') || cell('revokes') ? idOf(cell('commit'), cell('repository')) : [],
    ),
    ...log.lines.flatMap(({ table, row }) =>
      table === 'submissions.csv' ? idOf(row.commit, row.repository) : [],
    ),
  ]);
  return ids.size === 0 ? [] : rows.filter(({ cell }) => ids.has(idOf(cell('commit'), cell('repository'))));
}

/** Gives each revocation of a typed row the id of that row. If the row stands below it, it may be a new one, so it counts and staff are asked. */
function withTargets(records: readonly Unsettled[]): Unsettled[] {
  const above = new Map<string, string>();
  return records.map((one) => {
    above.set(`${one.name} ${one.decision}`, one.id);
    if (!one.revokes?.startsWith(SAME_ROW)) return one;
    const revokes = above.get(`${one.revokes} ${one.decision}`);
    if (revokes !== undefined) return { ...one, revokes };
    const saw = (other: DecisionRecord): boolean =>
      !(other.isTyped && other.value === one.value) && one.saw(other);
    return { ...one, revokes: NO_TARGET, saw };
  });
}

function withStates(records: readonly Unsettled[]): TableRecord[] {
  const isRevoked = revokedIn(records);
  const standing = records.filter(({ id, revokes }) => revokes === undefined && !isRevoked(id));
  const overruled = new Set([...groupBy(standing, ({ slot }) => slot).values()].flatMap(overruledAmong));
  return records.map((one) => ({
    ...one,
    state: isRevoked(one.id) ? 'revoked' : overruled.has(one) ? 'overruled' : 'in force',
  }));
}

/** The newest recorded row counts. The reader of the table decides about rows that are all typed. */
function overruledAmong(rivals: readonly Unsettled[]): Unsettled[] {
  const recorded = rivals.filter(({ isTyped }) => !isTyped);
  if (rivals.length === 1 || recorded.length === 0) return [];
  const [newest] = recorded.sort((a, b) => (`${a.at} ${a.id}` < `${b.at} ${b.id}` ? 1 : -1));
  return rivals.filter((one) => one !== newest && (!one.isTyped || one.slot === one.matter));
}

/** The record of a row that `readDecidedTable` has none for. */
export function recordOfRow(folder: string, file: string, source: string): TableRecord {
  const { rows } = readDecidedTable(folder, file, []);
  const idOf = ({ cell }: Row): string => cell('commit') || cell('repository');
  const id = rows.filter((row) => row.source === source).map(idOf)[0];
  // Its name depends on the rows that decide the same.
  const found = recordsOfRows(
    file,
    rows.filter((row) => idOf(row) === id),
    [],
  ).find((one) => one.source === source);
  if (found === undefined) throw new Error(`${source} is not in force`);
  return { ...found, state: 'in force' };
}

export function tablesIn(folder: string): Folder {
  return { path: folder, table: (file) => readDecidedTable(folder, file, []) };
}

/** Whether only one of two records can count. */
export function isRival(
  a: DecisionRecord & Partial<TableRecord>,
  b: DecisionRecord & Partial<TableRecord>,
): boolean {
  return a.slot !== undefined && a.slot === b.slot;
}
