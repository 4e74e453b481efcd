/** Splits the bytes of a table into rows and cells. */
import { CsvError, type Options, parse } from 'csv-parse/sync';
import { UsageError } from '../usage-error.ts';
import { decodeText } from './decode.ts';
import { type CsvRecord, findHeader, type Headed, isFilled, isKnownHeader } from './header.ts';
import { requireSize, requireTableLines } from './limits.ts';
import { isWorkbook, readWorkbook } from './workbook.ts';

/** How a program writes CSV. Files are written back in their own style, but always as UTF-8. */
export interface CsvStyle {
  /** A byte order mark, and the line `sep=;` with which Excel declares the delimiter. Usually empty. */
  readonly start: string;
  readonly delimiter: string;
  readonly lineEnd: string;
}

export const PLAIN: CsvStyle = { start: '', delimiter: ',', lineEnd: '\n' };

export interface Csv extends Headed {
  readonly style: CsvStyle;
  /** A line as it is written, counted from 1. A workbook has no lines. */
  readonly lineAt?: (line: number) => string;
}

/** Splits CSV from any common program, or an `.xlsx` workbook, into cells. Throws `UsageError`. */
export function parseCsv(bytes: Uint8Array, file: string, options: Pick<Options, 'trim'> = {}): Csv {
  requireSize(bytes.length, 'table', file);
  const { records, ...form } = isWorkbook(bytes)
    ? { style: PLAIN, records: numbered(readWorkbook(bytes, file)) }
    : parseText(decodeText(bytes, file, 'CSV UTF-8'), file, options);
  return { ...form, ...findHeader(records, file) };
}

function parseText(whole: string, file: string, options: Options): Omit<Csv, 'titles'> {
  requireTableLines(whole, file);
  // `copy` on Windows ends a file with Ctrl-Z, and joined files have several byte order marks.
  const text = (whole.endsWith('\x1a') ? whole.slice(0, -1) : whole).replace(/^\uFEFF+/gm, '');
  const [start = '', declared] = /^\uFEFF?(?:sep=([,;\t|])(?:\r\n|\n|\r))?/i.exec(whole) ?? [];
  const delimiter = declared ?? delimiterOf(text);
  let records: CsvRecord[];
  try {
    records = parseWithStrayQuotes(text, {
      delimiter,
      record_delimiter: text.includes('\r') ? ['\r\n', '\n', '\r'] : '\n',
      from_line: declared === undefined ? 1 : 2,
      relax_column_count: true,
      ...options,
    });
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    throw new UsageError(`${file} can't be read: ${error.message}; check the quotes`);
  }
  const conflict = records.find(({ cells }) => cells.length === 1 && cells[0]?.startsWith('<<<<<<< '));
  if (conflict !== undefined)
    throw new UsageError(`${file}, row ${conflict.line}: has a merge conflict from git; resolve it`);
  const lines = text.split(/\r\n|\n|\r/);
  return {
    style: { start, delimiter, lineEnd: /\r\n|\n|\r/.exec(text)?.[0] ?? '\n' },
    records,
    lineAt: (line) => lines[line - 1] ?? '',
  };
}

/** People type `Ann "Annie" Alder` without escaping it. That is safe to accept unless a quote may have swallowed other rows. */
function parseWithStrayQuotes(text: string, options: Options): CsvRecord[] {
  try {
    return parseRecords(text, options);
  } catch (error) {
    if (!(error instanceof CsvError) || error.code !== 'INVALID_OPENING_QUOTE') throw error;
    const records = parseRecords(text, { ...options, relax_quotes: true });
    if (records.some(({ cells }) => cells.some((cell) => /[\r\n]/.test(cell)))) throw error;
    return records;
  }
}

/** The parser is much slower if it reports line numbers. Most files need none, because each line is one record. */
function parseRecords(text: string, options: Options): CsvRecord[] {
  const plain: string[][] = parse(text, options);
  if (plain.length === text.match(/\r\n|\n|\r|.$/gs)?.length) return numbered(plain);
  const records = parse(text, { ...options, info: true }) as unknown as {
    record: string[];
    info: { lines: number };
  }[];
  return records.map(({ record, info }) => ({ cells: record, line: info.lines }));
}

function numbered(rows: readonly string[][]): CsvRecord[] {
  return rows.map((cells, index) => ({ cells, line: index + 1 }));
}

/** The most frequent delimiter outside quotes in the header. Without known headings, that is the first line that has any. */
function delimiterOf(text: string): string {
  let first: string | undefined;
  for (const [line] of text.matchAll(/[^\r\n]+/g)) {
    if (line.startsWith('# ') || !isFilled(line)) continue;
    const bare = line.replace(/"[^"]*"/g, '');
    const count = (delimiter: string) => bare.split(delimiter).length;
    const delimiter = [',', ';', '\t', '|'].reduce((best, one) => (count(one) > count(best) ? one : best));
    if (count(delimiter) === 1) continue;
    if (isKnownHeader(line.replaceAll('"', '').split(delimiter))) return delimiter;
    first ??= delimiter;
  }
  return first ?? ',';
}
