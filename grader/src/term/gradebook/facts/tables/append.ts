/** Adds records to the end of a table. No other line changes, so git can merge the rows of two assistants. */

import { join } from 'node:path';
import { escapeFormula, tableToExtend, writeTable } from '../../../../files/csv.ts';
import { columnKey } from '../../../../files/headings.ts';
import { readTermTable } from '../people/student-column.ts';
import { DECIDED_TABLES } from '../records/decided-tables.ts';
import type { Cells } from '../records/records.ts';
import { RECORD_COLUMNS } from '../records/records.ts';
import { ADJUSTMENT_COLUMNS, ADJUSTMENT_DETAILS, ADJUSTMENTS } from './adjustment-rows.ts';

/** A row with a `source` keeps the cells of that row which it doesn't name. */
export function appendRecords(
  folder: string,
  file: string,
  rows: readonly { readonly cells: Cells; readonly source?: string | undefined }[],
): void {
  const path = join(folder, file);
  const old = tableToExtend(path, readTermTable);
  // All at once and in one order, so that two assistants add the same.
  const missing = [...new Set(columnsOfTable(file))].filter((name) => !old.columns.includes(columnKey(name)));
  const table = {
    ...old,
    header: [...old.header, ...missing],
    columns: [...old.columns, ...missing.map(columnKey)],
  };
  const sources = new Map(old.rows.map(({ source, cells }) => [source, cells]));
  const added = rows.map(({ cells, source = '' }) => ({
    cells: table.columns.map((key, index) => {
      // Git merges lines, so each row gets one. The texts of an exam keep their paragraphs.
      const text = file === ADJUSTMENTS ? cells[key] : cells[key]?.replace(/[\r\n]+/g, ' ');
      return text === undefined ? (sources.get(source)?.[index] ?? '') : escapeFormula(text);
    }),
  }));
  writeTable(path, table, [...old.rows, ...added]);
}

/** All columns that a table of decisions can have. */
export function columnsOfTable(file: string): readonly string[] {
  // An adjustment is revoked by one of the kind `revoke`.
  if (file === ADJUSTMENTS)
    return [
      ...ADJUSTMENT_COLUMNS,
      ...RECORD_COLUMNS.filter((name) => name !== 'revokes'),
      ...ADJUSTMENT_DETAILS,
    ];
  const { header = [], details = [] } = DECIDED_TABLES[file] ?? {};
  return [...header, ...RECORD_COLUMNS, ...details];
}

/** Whether `appendRecords` gives a table this column. */
export function isRecordColumn(file: string, name: string): boolean {
  return (file === ADJUSTMENTS || file in DECIDED_TABLES) && columnsOfTable(file).includes(name);
}
