import { createRequire } from 'node:module';
import { parse } from 'node:path';
import type * as SheetJs from '@e965/xlsx';
import type * as Zip from 'fflate';
import { UsageError } from '../usage-error.ts';
import { MAX_TABLE_COLUMNS, MAX_TABLE_LINES, requireSize } from './limits.ts';

const SECONDS_PER_DAY = 86_400;
/** Spreadsheets show this many digits. The rest is noise from binary arithmetic. */
const PRECISION = 15;

/** Whether a file is a zip archive, as `.xlsx` is, or in the container of `.xls` and of encrypted workbooks. */
export function isWorkbook(bytes: Uint8Array): boolean {
  return ['504b0304', 'd0cf11e0'].includes(Buffer.from(bytes.subarray(0, 4)).toString('hex'));
}

/** The rows of the table in an `.xlsx` file as text, with dates in ISO 8601. Throws `UsageError`. */
export function readWorkbook(bytes: Uint8Array, file: string): string[][] {
  // The libraries are large and rarely needed, so they stay out of the bundles.
  const load = createRequire(import.meta.url);
  const library: typeof SheetJs = load('@e965/xlsx');
  const zip: typeof Zip = load('fflate');
  let book: SheetJs.WorkBook;
  let asksToCompute: boolean;
  try {
    const unpacked = decompress(zip, bytes, file);
    asksToCompute = /<calcPr\b[^>]*fullCalcOnLoad="(1|true)"/.test(unpacked.toString('latin1'));
    book = library.read(unpacked, {
      dense: true,
      cellNF: true,
      cellHTML: false,
      sheetStubs: true,
    });
    // The library leaves out a sheet that it can't parse.
    if (book.SheetNames.some((name) => book.Sheets[name] === undefined)) throw unreadable(file);
  } catch (error) {
    throw error instanceof UsageError ? error : unreadable(file);
  }
  const sheet = chooseSheet(book, file);
  const epoch = book.Workbook?.WBProps?.date1904 ? Date.UTC(1904, 0, 1) : Date.UTC(1899, 11, 30);
  const rows: string[][] = [];
  let width = 0;
  let size = 0;
  const put = (row: number, column: number, text: string): void => {
    if (row >= MAX_TABLE_LINES || column >= MAX_TABLE_COLUMNS)
      throw new UsageError(
        `${file} is too large: the limit is ${MAX_TABLE_LINES} rows and ${MAX_TABLE_COLUMNS} columns. Check that it is the right file.`,
      );
    rows[row] ??= [];
    rows[row][column] = text;
    width = Math.max(width, column + 1);
    size += text.length;
    requireSize(size + rows.length * width, 'table', file);
  };
  // Libraries that can't compute formulas store 0 for each, and ask the spreadsheet to compute them.
  const isUncomputed =
    asksToCompute &&
    cellsOf(sheet).every((cells) => cells.every(({ f, v }) => f === undefined || !v || v === '0'));
  // `forEach` skips the holes of sparse sheets.
  cellsOf(sheet).forEach((cells, r) => {
    cells.forEach((cell, c) => {
      if (cell.f !== undefined && (isUncomputed || cell.t === 'z' || cell.v === undefined))
        throw new UsageError(
          `${file}, cell ${library.utils.encode_cell({ r, c })}: the formula has no value; open the file in a spreadsheet and save it`,
        );
      const text = formatCell(library, cell, epoch);
      if (text !== '') put(r, c, text);
    });
  });
  // A cell that spans rows, such as the name of a group, belongs to each of them.
  for (const { s: first, e: last } of sheet?.['!merges'] ?? []) {
    const text = rows[first.r]?.[first.c];
    for (let row = first.r + 1; text && row <= Math.min(last.r, rows.length); row++)
      if (rows[row] !== undefined) put(row, first.c, text);
  }
  return Array.from(rows, (row) => Array.from({ length: width }, (_, column) => row?.[column] ?? ''));
}

function unreadable(file: string): UsageError {
  return new UsageError(
    `${file} is damaged, has a password or is in another format; save it as .xlsx without a password, or as "CSV UTF-8"`,
  );
}

/** The archive without compression and pictures. SheetJS itself would unpack any amount. */
function decompress(zip: typeof Zip, bytes: Uint8Array, file: string): Buffer {
  let total = 0;
  const parts = zip.unzipSync(bytes, {
    filter: ({ name, size, originalSize }) => {
      if (!/\.(xml|rels|vml)$/i.test(name)) return false;
      total += Math.max(size, originalSize);
      requireSize(total, 'table', `The content of ${file}`);
      return true;
    },
  });
  if (!('[Content_Types].xml' in parts)) throw unreadable(file);
  return Buffer.from(zip.zipSync(parts, { level: 0 }));
}

function cellsOf(sheet: SheetJs.WorkSheet | undefined): SheetJs.CellObject[][] {
  return sheet?.['!data'] ?? [];
}

/** The visible sheet that is named like the file, or the only one with a table. */
function chooseSheet(book: SheetJs.WorkBook, file: string): SheetJs.WorkSheet | undefined {
  const names = book.SheetNames.filter(
    (name, index) =>
      !book.Workbook?.Sheets?.[index]?.Hidden &&
      cellsOf(book.Sheets[name]).some((row) => row.some(({ v }) => v !== undefined && v !== '')),
  );
  const wanted = parse(file).name;
  const named = names.find((name) => name.trim().toLowerCase() === wanted.toLowerCase());
  const tables = names.filter((name) => !isNotes(book.Sheets[name]));
  if (named === undefined && names.length > 1 && tables.length !== 1)
    throw new UsageError(
      `${file} has several sheets (${names.join(', ')}); name the one with the table "${wanted}", or hide the others`,
    );
  return book.Sheets[named ?? tables[0] ?? names[0] ?? ''];
}

/** Whether a sheet is one column with sentences. A column of single words may be a list of logins. */
function isNotes(sheet: SheetJs.WorkSheet | undefined): boolean {
  const rows = cellsOf(sheet).map((row) => row.filter(({ v }) => v !== undefined));
  return rows.every((row) => row.length <= 1) && rows.some(([cell]) => /\S \S/.test(String(cell?.v)));
}

function formatCell({ SSF }: typeof SheetJs, cell: SheetJs.CellObject, epoch: number): string {
  const { t: type, v: value, w: shown } = cell;
  if (type === 'e') return shown ?? '#ERROR!';
  if (typeof value !== 'number') return String(value ?? '');
  const format = String(cell.z ?? '').replace(/"[^"]*"|\\.|\[[^\]]*\]/g, '');
  if (SSF.is_date(format)) {
    const time: string | null = new Date(epoch + Math.round(value * SECONDS_PER_DAY) * 1000).toJSON();
    if (time === null || value < 1) return shown ?? '#ERROR!';
    return time.replace(Number.isInteger(value) && !/h/i.test(format) ? /T.*/ : /\.000Z/, '');
  }
  if (format.includes('%')) return `${Number((value * 100).toPrecision(PRECISION))}%`;
  // A spreadsheet has replaced the last digits of such a long id with zeros.
  if (value >= 10 ** PRECISION) return value.toExponential();
  // Student ids can have leading zeros.
  if (Number.isInteger(value)) return /^0[0 -]+$/.test(format) && shown ? shown : String(value);
  return String(Number(value.toPrecision(PRECISION)));
}
