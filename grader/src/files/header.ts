/** Finds the header of a table below titles and headings of groups of columns. */
import { UsageError } from '../usage-error.ts';
import { isKeyHeading, isNameHeading } from './headings.ts';

/** Such as `Marks` or `ID`, but not the login `AnnAlder`. Letters of scripts without case count too. */
const CAPITALIZED_WORD = /^(\p{Lu}[\p{Ll}\p{M}]*|[\p{Lu}\p{Lo}\p{M}]+):?$/u;

export interface CsvRecord {
  readonly cells: readonly string[];
  readonly line: number;
}

export interface Headed {
  /** Titles, comments and other headings above the header. */
  readonly titles: readonly CsvRecord[];
  /** The header and the rows, without empty ones. */
  readonly records: readonly CsvRecord[];
}

/** Throws `UsageError` if a row above the header may have data, as after sorting the header along with the rows. */
export function findHeader(all: readonly CsvRecord[], file: string): Headed {
  const records = withWidestHeader(all.filter(({ cells }) => cells.some(isFilled)));
  const start = headerIndex(records, file);
  const titles = records.splice(0, start);
  const [first, second] = records;
  if (first === undefined || second === undefined || !continuesHeader(first.cells, second.cells))
    return { titles, records };
  const cells = Array.from({ length: Math.max(first.cells.length, second.cells.length) }, (_, index) =>
    isFilled(second.cells[index]) ? (second.cells[index] ?? '') : (first.cells[index] ?? ''),
  );
  return { titles: [...titles, first], records: [{ cells, line: second.line }, ...records.slice(2)] };
}

/** If one of two merged copies of a file got more columns, the file has both headers. The wider one takes the place of the first. */
function withWidestHeader(records: CsvRecord[]): CsvRecord[] {
  const first = records.find(({ cells }) => !isTitle(cells));
  if (first === undefined) return records;
  const isVersion = ({ cells, line }: CsvRecord): boolean =>
    line > first.line && cells.every((cell, index) => cell === (first.cells[index] ?? cell));
  const versions = records.filter(isVersion);
  if (versions.every(({ cells }) => cells.length === first.cells.length)) return records;
  const { cells } = versions.reduce((a, b) => (b.cells.length > a.cells.length ? b : a), first);
  return records.flatMap((one) => (one === first ? { ...first, cells } : isVersion(one) ? [] : one));
}

export function isFilled(cell: string | undefined): boolean {
  return cell !== undefined && cell.trim() !== '';
}

/** Whether a row has several headings, of which one says whom a row is about. */
export function isKnownHeader(cells: readonly string[]): boolean {
  return cells.filter(isFilled).length > 1 && cells.some(isKeyHeading);
}

/** The first row with known headings. If there is none, as in another language, the first that isn't a title. */
function headerIndex(records: readonly CsvRecord[], file: string): number {
  const index = records.findIndex(({ cells }) => isKnownHeader(cells) && !isTitle(cells));
  const header = records[index];
  if (header === undefined) {
    const start = records.findIndex(({ cells }) => !isTitle(cells));
    const nameCount = records[start]?.cells.filter(startsWithLetter).length ?? 0;
    return nameCount > 1 ? start : 0;
  }
  const table = records.slice(index);
  const stray = records.slice(0, index).find(({ cells }) => !isTitle(cells) && !isCaption(cells, table));
  if (stray !== undefined) throw new UsageError(aboveHeaderError(`${file}, row ${stray.line}`, header.line));
  return index;
}

export function aboveHeaderError(source: string, headerLine: number): string {
  return `${source}: is above the header in row ${headerLine}; move it below the header, or delete it if it is a title`;
}

function startsWithLetter(cell: string): boolean {
  return /^\s*\p{L}/u.test(cell);
}

/** Strict, so that rows that were sorted above the header are never dropped. A single lowercase word is a column or a login. */
function isTitle(cells: readonly string[]): boolean {
  const [first = '', ...others] = cells.filter(isFilled);
  if (others.length === 0) return !/^[a-z\d_-]+$/.test(first);
  return /^# \S/.test(first) || (others.length === 1 && first.endsWith(':'));
}

/**
 * Whether a row above `table` has only words that describe it, such as `Details,,Values,`. Unlike a row of the table, it has no
 * number, address, login or full name, and it leaves a column empty that all others fill, or repeats its words across columns.
 */
function isCaption(cells: readonly string[], table: readonly CsvRecord[]): boolean {
  const header = table[0]?.cells ?? [];
  const isWords = (cell: string, index: number): boolean => {
    const text = cell.trim();
    if (!text.includes(' ')) return text === '' || CAPITALIZED_WORD.test(text);
    const isFullName = isNameHeading(header[index] ?? '') && / \p{Lu}/u.test(text);
    return startsWithLetter(text) && !text.includes('@') && !isFullName;
  };
  const hasGap = header.some(
    (_, index) => !isFilled(cells[index]) && table.every((row) => isFilled(row.cells[index])),
  );
  const isRepeated = cells.every((cell, index) => cell === cells[index - 1] || cell === cells[index + 1]);
  return cells.every(isWords) && (hasGap || isRepeated);
}

/** Whether `below` names the columns under a heading that spans them, as `,project,exam` does under `login,Marks,`. */
function continuesHeader(header: readonly string[], below: readonly string[]): boolean {
  const isAboutStudent = (heading: string): boolean => isKeyHeading(heading) || isNameHeading(heading);
  return (
    isKnownHeader(header) &&
    below.filter(isFilled).every(startsWithLetter) &&
    below.some((cell, index) => isFilled(cell) && !isFilled(header[index])) &&
    below.every(
      (cell, index) => !isFilled(cell) || !isAboutStudent(header[index] ?? '') || isAboutStudent(cell),
    )
  );
}
