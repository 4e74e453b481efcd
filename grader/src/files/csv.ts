import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { type Options, parse } from 'csv-parse/sync';
import { stringify } from 'csv-stringify/sync';
import { UsageError } from '../usage-error.ts';
import { MAX_TABLE_COLUMNS, readInput, requireSize, requireTableLines } from './limits.ts';
import { writeFile } from './write.ts';

/** How a program writes CSV. Files are written back in their own style. */
interface CsvStyle {
  /** A byte order mark, and the line `sep=;` with which Excel declares the delimiter. Usually empty. */
  readonly start: string;
  readonly delimiter: string;
  readonly lineEnd: string;
}

const PLAIN: CsvStyle = { start: '', delimiter: ',', lineEnd: '\n' };
/** Excel needs the byte order mark to recognize UTF-8. */
export const FOR_EXCEL: CsvStyle = { start: '\uFEFF', delimiter: ',', lineEnd: '\r\n' };

interface Csv {
  readonly style: CsvStyle;
  readonly records: readonly { readonly cells: readonly string[]; readonly line: number }[];
}

/**
 * Parses CSV from any common spreadsheet: with or without a byte order mark, with commas, semicolons or tabs, and with LF,
 * CRLF or CR. Throws `UsageError`.
 */
export function parseCsv(bytes: Uint8Array, file: string, options: Options = {}): Csv {
  requireSize(bytes.length, 'table', file);
  let text: string;
  try {
    text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    throw new UsageError(`${file} is not UTF-8; save it as "CSV UTF-8"`);
  }
  if (text.includes('\0')) throw new UsageError(`${file} is a binary file, not CSV`);
  requireTableLines(text, file);
  const [start = '', declared] = /^\uFEFF?(?:sep=([,;\t])(?:\r\n|\n|\r))?/i.exec(text) ?? [];
  const delimiter = declared ?? delimiterOf(text);
  try {
    const records = parseRecords(text, {
      bom: true,
      delimiter,
      from_line: declared === undefined ? 1 : 2,
      relax_column_count: true,
      ...options,
    });
    return {
      style: { start, delimiter, lineEnd: /\r\n|\n|\r/.exec(text)?.[0] ?? '\n' },
      records,
    };
  } catch (error) {
    throw new UsageError(`${file} can't be read: ${error instanceof Error ? error.message : String(error)}`);
  }
}

/** The parser is much slower if it reports line numbers. Most files need none, because each line is one record. */
function parseRecords(text: string, options: Options): Csv['records'] {
  const plain: string[][] = parse(text, options);
  const lineCount = text.match(/\r\n|\n|\r|.$/gs)?.length;
  if (plain.length === lineCount) return plain.map((cells, index) => ({ cells, line: index + 1 }));
  const numbered = parse(text, { ...options, info: true }) as unknown as {
    record: string[];
    info: { lines: number };
  }[];
  return numbered.map(({ record, info }) => ({ cells: record, line: info.lines }));
}

/** The most frequent delimiter in the header, outside quotes. */
function delimiterOf(text: string): string {
  const header = (/^[^\S\r\n]*\S[^\r\n]*/m.exec(text)?.[0] ?? '').replace(/"[^"]*"/g, '');
  const count = (delimiter: string) => header.split(delimiter).length;
  return [',', ';', '\t'].reduce((best, one) => (count(one) > count(best) ? one : best));
}

export function formatCsv(records: readonly (readonly string[])[], style: CsvStyle = PLAIN): string {
  const { start, delimiter, lineEnd } = style;
  return start + stringify([...records], { delimiter, record_delimiter: lineEnd, quoted_match: /[\r\n]/ });
}

/** Where a spreadsheet could see a formula: at the start of a cell, and after characters at which it may split the cell. */
const FORMULA = /(^\s*|[;\t\r\n]\s*)('*)(?=[=+@\-＝＋＠－])/g;

/** Adds an apostrophe to text that a spreadsheet would evaluate as a formula. Numbers are not changed. */
export function escapeFormula(text: string): string {
  return /^-\d+(\.\d+)?$/.test(text) ? text : text.replace(FORMULA, "$1'$2");
}

function unescapeFormula(cell: string): string {
  if (!cell.includes("'")) return cell;
  return cell.replace(FORMULA, (_, start: string, apostrophes: string) => start + apostrophes.slice(1));
}

/** A row of a table. */
export interface Row {
  /** Its file and line, such as `roster.csv, row 3`. The header is row 1. */
  readonly source: string;
  /** As written in the file. */
  readonly cells: readonly string[];
  /** The text in a column, without the apostrophe that protects it from being a formula. Empty if there is no such column. */
  cell(column: string): string;
}

/** A CSV file with a header. */
export interface Table {
  readonly header: readonly string[];
  /** The columns of the header, by `columnKey`. */
  readonly columns: readonly string[];
  readonly rows: readonly Row[];
  readonly style: CsvStyle;
}

/** Functions that read input files add their error messages to this list, so that users see all of them at once. */
export type ValidationErrors = string[];

/** By file name. A server reads the same tables for each page, and comparing their bytes is much faster than parsing them. */
const lastTables = new Map<string, { bytes: Buffer; table: Table; errors: ValidationErrors }>();

/** Reads a table. A missing file has no columns and no rows. */
export function readTableFile(path: string, errors: ValidationErrors): Table {
  const file = basename(path);
  if (!existsSync(path)) return newTable([]);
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
    return newTable([]);
  }
}

/** Reads a table. Column names are compared without case, spaces, dashes and underscores. */
export function readTable(bytes: Uint8Array, file: string, errors: ValidationErrors): Table {
  const fail = (error: string) => {
    errors.push(error);
    return newTable([]);
  };
  let csv: Csv;
  try {
    csv = parseCsv(bytes, file, {
      skip_empty_lines: true,
      skip_records_with_empty_values: true,
      trim: true,
    });
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return fail(error.message);
  }
  const [header, ...body] = csv.records;
  if (header === undefined) return fail(`${file} is empty; add a header row`);
  if (header.cells.length > MAX_TABLE_COLUMNS)
    return fail(`${file}, row 1: too many columns; the limit is ${MAX_TABLE_COLUMNS}`);
  const columns = header.cells.map(columnKey);
  const duplicate = columns.find((name, index) => name !== '' && columns.indexOf(name) !== index);
  if (duplicate !== undefined) return fail(`${file}, row 1: column ${duplicate} appears twice`);
  const indexes = new Map<string, number>();
  const indexOf = (column: string): number => {
    if (!indexes.has(column)) indexes.set(column, columns.indexOf(columnKey(column)));
    return indexes.get(column) ?? -1;
  };
  const rows = body.flatMap(({ cells, line }): Row[] => {
    const source = `${file}, row ${line}`;
    if (cells.slice(columns.length).some((cell) => cell !== '')) {
      errors.push(`${source}: has ${cells.length} cells, but the header has ${columns.length}`);
      return [];
    }
    const cell = (column: string) => unescapeFormula(cells[indexOf(column)] ?? '');
    return [{ source, cells, cell }];
  });
  return { header: header.cells, columns, rows, style: csv.style };
}

function newTable(header: readonly string[]): Table {
  return { header, columns: header.map(columnKey), rows: [], style: PLAIN };
}

export function columnKey(name: string): string {
  return name.toLowerCase().replace(/[\s_-]+/g, '');
}

/** The text of a table with only these rows, in the style of its file. */
export function formatTable({ header, style }: Table, rows: readonly Pick<Row, 'cells'>[]): string {
  return formatCsv([header, ...rows.map(({ cells }) => cells)], style);
}

/**
 * Adds rows to a CSV file, whose columns can be in any order. Creates the file with the columns `header` if it is missing or
 * empty. Throws `UsageError` if it can't be read.
 */
export function addRows<Column extends string>(
  path: string,
  header: readonly Column[],
  rows: readonly Readonly<Partial<Record<Column, string | undefined>>>[],
): void {
  const errors: ValidationErrors = [];
  const isNew = !existsSync(path) || readInput(path, 'table').toString('utf8').trim() === '';
  const table = isNew ? newTable(header) : readTableFile(path, errors);
  if (errors.length > 0) throw new UsageError(errors.join('\n'));
  const added = rows.map((row) => ({
    cells: table.columns.map((key) => {
      const column = header.find((name) => columnKey(name) === key);
      return escapeFormula((column && row[column]) ?? '');
    }),
  }));
  const text = formatTable(table, [...table.rows, ...added]);
  // Never write a file that can't be read again.
  const changed = `With the new rows, ${basename(path)}`;
  requireSize(Buffer.byteLength(text), 'table', changed);
  requireTableLines(text, changed);
  writeFile(path, text);
}
