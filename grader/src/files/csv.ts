import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { stringify } from 'csv-stringify/sync';
import { UsageError } from '../usage-error.ts';
import { damageFinder } from './damaged-rows.ts';
import type { CsvRecord } from './header.ts';
import { columnKey } from './headings.ts';
import { MAX_TABLE_COLUMNS, readInput, requireSize, requireTableLines } from './limits.ts';
import { parseDecimal } from './numbers.ts';
import { type Csv, type CsvStyle, PLAIN, parseCsv } from './records.ts';
import { parseDateOrTime } from './times.ts';
import { isWorkbook } from './workbook.ts';
import { writeFile } from './write.ts';

export { columnKey, parseCsv };

/** Excel needs the byte order mark to recognize UTF-8. */
export const FOR_EXCEL: CsvStyle = { start: '\uFEFF', delimiter: ',', lineEnd: '\r\n' };

export function formatCsv(records: readonly (readonly string[])[], style: CsvStyle = PLAIN): string {
  const { start, delimiter, lineEnd } = style;
  return start + stringify([...records], { delimiter, record_delimiter: lineEnd, quoted_match: /[\r\n]/ });
}

/** Where a spreadsheet could see a formula: at the start of a cell, and after characters at which it may split the cell. */
const FORMULA = /((?:^|[;\t\r\n])[^\S\t\r\n]*)('*)(?=[=+@\-＝＋＠－])/g;

/** Adds an apostrophe to text that a spreadsheet would evaluate as a formula. Numbers are not changed. */
export function escapeFormula(text: string): string {
  return /^-\d+(\.\d+)?$/.test(text) ? text : text.replace(FORMULA, "$1'$2");
}

function unescapeFormula(cell: string): string {
  if (!cell.includes("'")) return cell;
  return cell.replace(FORMULA, (_, start: string, apostrophes: string) => start + apostrophes.slice(1));
}

/** Removes what can't be seen around pasted text, and the `="007"` with which exports protect leading zeros. */
function textOf(cell: string): string {
  const text = cell.trim();
  if (!/['=\u200b-\u2060]/.test(text)) return text;
  return unescapeFormula(
    text
      .replace(INVISIBLE_AT_ENDS, '')
      .trim()
      .replace(/^="([^"]*)"$/, '$1'),
  );
}

const INVISIBLE_AT_ENDS = /^[\u200b\u200e\u202a\u202d\u2060]|[\u200b\u200e\u202c\u2060]$/g;

/** A row of a table. */
export interface Row {
  /** Its file and line, such as `roster.csv, row 3`. */
  readonly source: string;
  /** As written in the file. */
  readonly cells: readonly string[];
  /** The text in a column, without the apostrophe that protects it from being a formula. Empty if there is no such column. */
  cell(column: string): string;
}

/** A CSV file or a workbook with a header. */
export interface Table {
  /** The file and line of the header. Absent if there is no file. */
  readonly source?: string;
  /** The name of the workbook that has this table, if any. */
  readonly workbook?: string | undefined;
  /** The line of the header. */
  readonly line?: number;
  /** The rows above the header. */
  readonly titles?: readonly Row[];
  readonly header: readonly string[];
  /** The columns of the header, by `columnKey`. */
  readonly columns: readonly string[];
  readonly rows: readonly Row[];
  readonly style: CsvStyle;
  /** The columns with contents that nothing has asked for so far. */
  readonly unreadColumns?: () => string[];
}

const NO_TABLE: Table = { header: [], columns: [], rows: [], style: PLAIN };

/** Functions that read input files add their error messages to this list, so that users see all of them at once. */
export type ValidationErrors = string[];

/** By file name. A server reads the same tables for each page, and comparing their bytes is much faster than parsing them. */
const lastTables = new Map<string, { bytes: Buffer; table: Table; errors: ValidationErrors }>();

/** The existing files of the table `NAME.csv`, which can also be saved as `NAME.xlsx`. */
export function tableFiles(path: string): string[] {
  return [...new Set([path, path.replace(/\.csv$/, '.xlsx')])].filter((one) => existsSync(one));
}

/** Reads the table `NAME.csv` from that file or from `NAME.xlsx`. A missing table has no columns and no rows. */
export function readTableFile(path: string, errors: ValidationErrors): Table {
  const [first = path, second] = tableFiles(path);
  const table = readExactFile(first, errors);
  if (second === undefined || table.columns.length === 0) return table;
  // People keep the workbook from which they saved the CSV file.
  const copy = readExactFile(second, []);
  if (isSameTable(table, copy)) return { ...table, workbook: copy.workbook };
  errors.push(
    `${basename(first)} and ${basename(second)} both exist, and differ; keep the one that is up to date, and move the other out of the folder`,
  );
  return NO_TABLE;
}

/** Reads a table, and throws `UsageError` with its errors. */
export function requireTable(path: string, read: typeof readTableFile = readTableFile): Table {
  const errors: ValidationErrors = [];
  const table = read(path, errors);
  if (errors.length > 0) throw new UsageError(errors.join('\n'));
  return table;
}

function isSameTable(a: Table, b: Table): boolean {
  const meaning = (text: string) =>
    parseDateOrTime(text).value?.replace(/(?<=T\d\d:\d\d):00$/, '') ?? Number(parseDecimal(text));
  const isSame = (x: string, y: string) => x === y || meaning(x) === meaning(y);
  const columns = a.columns.filter(Boolean);
  return (
    isDeepStrictEqual(columns, b.columns.filter(Boolean)) &&
    a.rows.length === b.rows.length &&
    a.rows.every((row, index) =>
      columns.every((name) => isSame(row.cell(name), b.rows[index]?.cell(name) ?? '')),
    )
  );
}

/** Like `readTableFile`, but ignores a copy in another format. */
export function readExactFile(path: string, errors: ValidationErrors): Table {
  const file = basename(path);
  if (!existsSync(path)) return NO_TABLE;
  try {
    const bytes = readInput(path, 'table', file);
    let last = lastTables.get(file);
    if (last === undefined || !last.bytes.equals(bytes)) {
      const found: ValidationErrors = [];
      last = { bytes, table: readTable(bytes, file, found), errors: found };
      lastTables.set(file, last);
    }
    for (const error of last.errors) errors.push(error);
    return last.table;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    errors.push(error.message);
    return NO_TABLE;
  }
}

/** Reads a table. Column names are compared without case, spaces, dashes and underscores. */
export function readTable(bytes: Uint8Array, file: string, errors: ValidationErrors): Table {
  const fail = (error: string) => {
    errors.push(error);
    return NO_TABLE;
  };
  let csv: Csv;
  try {
    csv = parseCsv(bytes, file, { trim: true });
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return fail(error.message);
  }
  const [header, ...body] = csv.records;
  if (header === undefined) return fail(`${file} is empty; add a header row`);
  const headerSource = `${file}, row ${header.line}`;
  if (header.cells.filter(Boolean).length === 1 && /\w[,;\t]\w/.test(header.cells.join('')))
    return fail(`${headerSource}: all columns are in one cell; split them with "Text to Columns"`);
  if (header.cells.length > MAX_TABLE_COLUMNS)
    return fail(`${headerSource}: too many columns; the limit is ${MAX_TABLE_COLUMNS}`);
  const columns = header.cells.map(columnKey);
  const duplicate = columns.find((name, index) => name !== '' && columns.indexOf(name) !== index);
  if (duplicate !== undefined) return fail(`${headerSource}: column ${duplicate} appears twice`);
  const indexes = new Map<string, number>();
  const indexOf = (column: string): number => {
    if (!indexes.has(column)) indexes.set(column, columns.indexOf(columnKey(column)));
    return indexes.get(column) ?? -1;
  };
  const rowOf = ({ cells, line }: CsvRecord): Row => ({
    source: `${file}, row ${line}`,
    cells,
    cell: (column) => textOf(cells[indexOf(column)] ?? ''),
  });
  const damageIn = damageFinder(csv);
  const rows = body.flatMap(({ cells, line }): Row[] => {
    const row = rowOf({ cells, line });
    // Joined and merged files repeat their header.
    if (columns.length > 1 && header.cells.every((name, index) => name === cells[index])) return [];
    const damage = damageIn({ cells, line });
    if (damage !== undefined) {
      errors.push(`${row.source}: ${damage}`);
      return [];
    }
    return [row];
  });
  const workbook = isWorkbook(bytes) ? file : undefined;
  const unreadColumns = (): string[] => {
    const read = new Set(indexes.values());
    return header.cells.filter(
      (name, index) => name !== '' && !read.has(index) && rows.some(({ cells }) => cells[index]),
    );
  };
  return {
    unreadColumns,
    source: headerSource,
    line: header.line,
    workbook,
    titles: csv.titles.map(rowOf),
    header: header.cells,
    columns,
    rows,
    style: csv.style,
  };
}

/** The text of a table with only these rows, in the style of its file. Throws `UsageError` for a workbook. */
export function formatTable(
  { titles = [], header, style, workbook }: Table,
  rows: readonly Pick<Row, 'cells'>[],
): string {
  if (workbook !== undefined)
    throw new UsageError(
      `This command must change ${workbook}, which would lose its formulas and formatting. Save it as ${workbook.replace(/\.xlsx$/, '.csv')} ("CSV UTF-8"), move the workbook to another folder, and try again.`,
    );
  // Empty cells beyond the header would look like the effect of an unquoted delimiter beside rows that have none.
  return formatCsv(
    [...titles.map(({ cells }) => cells), header, ...rows.map(({ cells }) => cells.slice(0, header.length))],
    style,
  );
}

/**
 * Adds rows to a CSV file, whose columns can be in any order, and the columns that these rows need. Creates the file with the
 * columns `header` if it is missing or empty. Throws `UsageError` if it can't be read or is a workbook.
 */
export function addRows<Column extends string>(
  path: string,
  header: readonly Column[],
  rows: readonly Readonly<Partial<Record<Column, string | undefined>>>[],
  read: typeof readTableFile = readTableFile,
): void {
  const old = tableToExtend(path, read);
  const missing = header.filter(
    (name) =>
      old.columns.length === 0 || (!old.columns.includes(columnKey(name)) && rows.some((row) => row[name])),
  );
  const table = {
    ...old,
    header: [...old.header, ...missing],
    columns: [...old.columns, ...missing.map(columnKey)],
  };
  const added = rows.map((row) => ({
    cells: table.columns.map((key) => {
      const column = header.find((name) => columnKey(name) === key);
      return escapeFormula((column && row[column]) ?? '');
    }),
  }));
  writeTable(path, table, [...table.rows, ...added]);
}

/** Like `requireTable`, but an empty file has no columns. */
export function tableToExtend(path: string, read: typeof readTableFile): Table {
  const isEmpty = tableFiles(path).every((one) => readInput(one, 'table').toString('utf8').trim() === '');
  return isEmpty ? NO_TABLE : requireTable(path, read);
}

/** Writes a table that got new rows. Throws `UsageError` instead of writing a file that can't be read again. */
export function writeTable(path: string, table: Table, rows: readonly Pick<Row, 'cells'>[]): void {
  const text = formatTable(table, rows);
  const changed = `With the new rows, ${basename(path)}`;
  requireSize(Buffer.byteLength(text), 'table', changed);
  requireTableLines(text, changed);
  writeFile(path, text);
}
