import type { Rational } from '../../course/policy/rational.ts';
import { columnKey, formatCsv, parseCsv } from '../../files/csv.ts';
import { roundedIdIn } from '../../files/damaged-rows.ts';
import { sha256 } from '../../files/hash.ts';
import { plainId } from '../../files/numbers.ts';
import { UsageError, unlessInvalid } from '../../usage-error.ts';
import { parseNumber, usesDecimalComma } from './numbers.ts';

/** Canvas expects these in the order of the export, and rejects a file without `Section`. */
const IDENTIFYING = [
  'Student',
  'LastName',
  'FirstName',
  'ID',
  'SIS User ID',
  'SIS Login ID',
  'Integration ID',
  'Root Account',
  'Section',
];

/** A gradebook as Canvas exports it. Rows and columns count from 0. */
export interface CanvasExport {
  readonly header: readonly string[];
  readonly studentRows: readonly number[];
  readonly hasDecimalComma: boolean;
  /** Of its cells. */
  readonly hash: string;
  isPostedManually(column: number): boolean;
  cell(row: number, column: number): string | undefined;
  nameIn(row: number): string;
  lineOf(row: number): number | undefined;
  pointsPossible(column: number): Rational | undefined;
  /** The file to import: the identifying columns and `columns`, and only the rows of `values`, with their new cells by column. */
  format(columns: readonly number[], values: ReadonlyMap<number, ReadonlyMap<number, string>>): string;
}

/** Throws `UsageError` if the file is not an export. */
export function readExport(bytes: Uint8Array, file: string): CanvasExport {
  const { style, records } = parseCsv(bytes, file);
  const header =
    records[0]?.cells.map(
      (name) => IDENTIFYING.find((one) => columnKey(one) === columnKey(name)) ?? name.trim(),
    ) ?? [];
  const names = header.includes('Student') ? ['Student'] : ['LastName', 'FirstName'];
  if (![...names, 'ID'].every((name) => header.includes(name))) {
    throw new UsageError(
      `${file} has no columns "Student" and "ID", or "LastName", "FirstName" and "ID". Set the language of Canvas to English, and export the gradebook as CSV.`,
    );
  }
  for (const { cells, line } of records) {
    const problem = roundedIdIn(cells, header);
    if (problem !== undefined) throw new UsageError(`${file}, row ${line}: ${problem}`);
  }
  const sheet = [
    header,
    ...records
      .slice(1)
      .map(({ cells }) =>
        cells.map((text, column) => (header[column]?.endsWith('ID') ? plainId(text) : text)),
      ),
  ];
  const possibleRow = sheet.findIndex((cells) => cells.some((text) => columnKey(text) === 'pointspossible'));
  if (possibleRow === -1)
    throw new UsageError(`${file} has no row "Points Possible". Export the gradebook again.`);
  const isIdentifying = (column: number) => IDENTIFYING.includes(header[column] ?? '');
  const cell = (row: number, column: number) => sheet[row]?.[column]?.trim();
  const nameIn = (row: number) => names.flatMap((name) => cell(row, header.indexOf(name)) || []).join(', ');
  const numbers = sheet
    .slice(possibleRow)
    .flatMap((cells) => cells.filter((_, column) => !isIdentifying(column)).map((text) => text.trim()));
  const hasDecimalComma = usesDecimalComma(numbers, style.delimiter);
  const studentRows = [...sheet.keys()].filter((row) => row > possibleRow && nameIn(row) !== '');
  return {
    header,
    studentRows,
    hasDecimalComma,
    hash: sha256(JSON.stringify(sheet)).slice(0, 12),
    isPostedManually: (column) =>
      sheet.slice(1, possibleRow).some((cells) => columnKey(cells[column] ?? '') === 'manualposting'),
    cell,
    nameIn,
    lineOf: (row) => records[row]?.line,
    pointsPossible: (column) => parseNumber(cell(possibleRow, column) ?? '', hasDecimalComma),
    format(columns, values) {
      const kept = [...header.keys()].filter((column) => isIdentifying(column) || columns.includes(column));
      const rank = (column: number) =>
        isIdentifying(column) ? IDENTIFYING.indexOf(header[column] ?? '') : IDENTIFYING.length;
      kept.sort((a, b) => rank(a) - rank(b));
      const rows = [0, possibleRow, ...studentRows.filter((row) => values.has(row))];
      return formatCsv(
        rows.map((row) => kept.map((column) => values.get(row)?.get(column) ?? sheet[row]?.[column] ?? '')),
        style,
      );
    },
  };
}

/** Whether a file looks like one from `format`. Besides assignments, which end with their id, an export has totals. */
export function isFilledExport(bytes: Uint8Array): boolean {
  const sheet = unlessInvalid(() => readExport(bytes, ''));
  return sheet?.header.every((name) => IDENTIFYING.includes(name) || /\(\d+\)$/.test(name)) === true;
}
