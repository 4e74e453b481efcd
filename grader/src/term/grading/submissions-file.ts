import { join } from 'node:path';
import { parseLabId } from '../../course/policy/lab-id.ts';
import { columnKey, escapeFormula, requireTable, writeTable } from '../../files/csv.ts';
import { parseWholeNumber } from '../../files/numbers.ts';
import { parseInstant } from '../../files/times.ts';
import {
  changeFolder,
  columnsOfTable,
  instantOf,
  OUTSIDER_COLUMNS,
  readDecidedTable,
  readTermTable,
  SUBMISSION_COLUMNS,
  type SubmissionRow,
} from '../gradebook/gradebook.ts';

const ALL_COLUMNS = [...SUBMISSION_COLUMNS, ...OUTSIDER_COLUMNS];
type Column = (typeof ALL_COLUMNS)[number];

/** A push that belongs in `submissions.csv`. */
export type SubmissionLine = Omit<SubmissionRow, 'source'>;

/**
 * Appends the lines that `submissions.csv` doesn't have yet, and gives the others what `collect` found out about their files, or the time of
 * their folder. All other rows, columns and cells stay as they are. Throws `UsageError` if the file can't be read.
 */
export function addLines(folder: string, lines: readonly SubmissionLine[]): void {
  changeFolder(folder, () => {
    const path = join(folder, 'submissions.csv');
    const table = requireTable(path, readTermTable);
    const used = lines.some(({ writtenBy }) => writtenBy !== undefined) ? ALL_COLUMNS : SUBMISSION_COLUMNS;
    // A new table has room for decisions, so that all its rows have the same columns.
    const needed = table.header.length === 0 ? columnsOfTable('submissions.csv') : used;
    const header = [...table.header, ...needed.filter((name) => !table.columns.includes(columnKey(name)))];
    const columns = header.map((title, index) =>
      ALL_COLUMNS.find((name) => columnKey(name) === (table.columns[index] ?? columnKey(title))),
    );
    const counting = new Set(
      readDecidedTable(folder, 'submissions.csv', []).rows.map(({ source }) => source),
    );
    const rows = table.rows.map((row) => ({
      key: counting.has(row.source) ? keyOf((name) => row.cell(name)) : '',
      cells:
        header.length === table.header.length
          ? [...row.cells]
          : header.map((_, index) => row.cells[index] ?? ''),
    }));
    const known = new Map(rows.map(({ key, cells }) => [key, cells]));
    let isChanged = table.header.length === 0;
    for (const line of lines) {
      const cell = (name: Column): string => String(line[name] ?? '');
      const key = keyOf(cell);
      const old = known.get(key);
      if (old === undefined) {
        const cells = columns.map((name) => (name === undefined ? '' : escapeFormula(cell(name))));
        rows.push({ key, cells });
        known.set(key, cells);
        isChanged = true;
      } else if (
        line.commit === '' &&
        instantOf(old[columns.indexOf('submittedAt')] ?? '') !== line.submittedAt
      ) {
        for (const name of ['submittedAt', 'timeSource'] as const) old[columns.indexOf(name)] = cell(name);
        isChanged = true;
      } else {
        for (const name of ['codeHash', 'writtenAt', ...OUTSIDER_COLUMNS] as const) {
          if (line[name] === undefined || old[columns.indexOf(name)] === line[name]) continue;
          old[columns.indexOf(name)] = escapeFormula(line[name]);
          isChanged = true;
        }
      }
    }
    if (!isChanged) return;
    // A short row can have got a cell beyond its end.
    writeTable(
      path,
      { ...table, header },
      rows.map(({ cells }) => ({ cells: Array.from(cells, (cell = '') => cell) })),
    );
  });
}

/** Identifies a push. The repository stands for the owner, whose login can change. */
function keyOf(cell: (name: Column) => string): string {
  // A plain folder has one row.
  if (cell('commit') === '') return `${parseLabId(cell('lab'))}\0${cell('repository')}`.toLowerCase();
  const at = cell('submittedAt');
  return [
    parseLabId(cell('lab')),
    cell('repository'),
    cell('commit'),
    // Parsing is slow, and `collect` writes this form.
    /^[\d-]{10}T[\d:]{8}Z$/.test(at) ? at : parseInstant(at).value,
    cell('timeSource'),
    parseWholeNumber(cell('sequence') || '0'),
  ]
    .join('\0')
    .toLowerCase();
}
