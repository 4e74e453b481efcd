/** Finds rows whose cells are not what their author meant. */
import { type CsvRecord, isFilled } from './header.ts';
import { canHaveIds, isAddressHeading, isIdHeading, isNameHeading, isTextHeading } from './headings.ts';
import type { Csv } from './records.ts';

const ROUNDED = /^\d([.,]\d+E\+?|E\+)\d+$/i;

/** What the cells of a column look like. */
interface Shape {
  readonly index: number;
  /** Matches each value of the column. */
  readonly fits: RegExp;
  /** Matches what can hardly be a value of another column. */
  readonly typical: RegExp;
}

/** Returns a function that says what is wrong with a row of `csv`, and what to do. It returns undefined for a sound row. */
export function damageFinder(csv: Csv): (row: CsvRecord) => string | undefined {
  const header = csv.records[0]?.cells ?? [];
  const { delimiter } = csv.style;
  const splitIn = splitFinder(csv, header);
  return (row) => {
    const { cells } = row;
    if (cells.slice(header.length).some(isFilled))
      return `has ${cells.length} cells, but the header has ${header.length}; put quotes around text that contains ${JSON.stringify(delimiter)}`;
    const split = splitIn(row);
    if (split !== undefined)
      return `${JSON.stringify(split)} seems to be one value that ${JSON.stringify(delimiter)} splits in two; put quotes around it, or else around each of the two values`;
    return roundedIdIn(cells, header);
  };
}

/** Says which id in a row a spreadsheet has saved as a long number, such as `2.02611E+11`, and what to do. */
export function roundedIdIn(cells: readonly string[], header: readonly string[]): string | undefined {
  const index = cells.findIndex((cell, column) => ROUNDED.test(cell) && canHaveIds(header[column] ?? ''));
  if (index === -1) return undefined;
  return `a spreadsheet has rounded the id in column ${header[index]} to ${cells[index]}; format the column as text, and copy the ids again from their source`;
}

/**
 * Returns a function that finds a value with an unquoted delimiter. Such a value shifts the rest of its row, which still fits the
 * header if its last cells are empty or left out.
 */
function splitFinder(
  { records, style: { delimiter }, lineAt }: Csv,
  header: readonly string[],
): (row: CsvRecord) => string | undefined {
  if (lineAt === undefined || !',;'.includes(delimiter)) return () => undefined;
  const textColumns = [...header.keys()].filter((index) => isTextHeading(header[index] ?? ''));
  const shapes = header.flatMap(shapeOf);
  // Some programs end each row with a delimiter, so a surplus cell means something only if other rows have none.
  const hasRowWithoutSurplus = records.slice(1).some(({ cells }) => cells.length <= header.length);

  return ({ cells, line }) => {
    const hasSurplus = hasRowWithoutSurplus && cells.length > header.length;
    /** The cell at `index` with the next one, as they are written. Undefined if one of them is quoted. */
    const joined = (index: number): string | undefined =>
      [delimiter, `${delimiter} `]
        .map((between) => `${cells[index]}${between}${cells[index + 1]}`)
        .find((text) => lineAt(line).includes(text));
    const isSplitText = (index: number): boolean => {
      if (!isFilled(cells[index]) || !/^\p{L}/u.test(cells[index + 1] ?? '')) return false;
      const later = shapes.filter((shape) => shape.index > index && isFilled(cells[shape.index]));
      const misfits = later.filter((shape) => !shape.fits.test(cells[shape.index] ?? ''));
      if (misfits.some((shape) => shape.typical.test(cells[shape.index + 1] ?? ''))) return true;
      if (later.length > 0 && misfits.length === 0) return false;
      // People write a space after a comma in text. "Text to Columns" leaves one before a first name.
      const isSpaced = joined(index)?.includes(`${delimiter} `) === true && /[,;]\S/.test(lineAt(line));
      return hasSurplus || (isSpaced && !isNameHeading(header[index + 1] ?? ''));
    };
    const isSplitNumber = (index: number): boolean => /^-?\d{1,3},\d\d?%?$/.test(joined(index) ?? '');
    const splits = textColumns
      .filter(isSplitText)
      .concat(hasSurplus ? [...cells.keys()].filter(isSplitNumber) : []);
    return splits.map(joined).find((text) => text !== undefined);
  };
}

function shapeOf(heading: string, index: number): Shape[] {
  if (isAddressHeading(heading)) return [{ index, fits: /@/, typical: /.@./ }];
  return isIdHeading(heading) ? [{ index, fits: /\d/, typical: /^\w*\d{4}$/ }] : [];
}
