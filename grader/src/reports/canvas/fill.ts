import { formatCsv, parseCsv } from '../../files/csv.ts';
import { Rational } from '../../gradebook/policy/rational.ts';
import { givenScore } from '../../gradebook/policy/standing.ts';
import { changesSince } from '../../gradebook/score.ts';
import type { StudentEntry, Term } from '../../gradebook/term.ts';
import { counted } from '../../plain-text.ts';
import { UsageError } from '../../usage-error.ts';
import { ID_COLUMNS, matchRows } from './match.ts';
import { formatScore, isSameValue, parseNumber, usesDecimalComma } from './numbers.ts';

interface Filled {
  readonly text: string;
  /** A message for each filled column. */
  readonly columns: readonly string[];
  /** The number of new scores. */
  readonly written: number;
  /** The number of scores that the export already had. */
  readonly kept: number;
  /** Messages about cells that had another value. */
  readonly replaced: readonly string[];
  /** Messages about labs, students and rows that were not filled, with the reason. */
  readonly skipped: readonly string[];
}

/** A column to fill. */
interface Target {
  readonly title: string;
  /** Undefined for the lab grade. */
  readonly lab: string | undefined;
  readonly column: number;
  readonly name: string;
  readonly pointsPossible: Rational;
}

/**
 * Fills released scores into a gradebook that was exported from Canvas. Students without a score keep the value of their cell.
 * Exempt students get `EX`. An existing `EX` stays, unless `shouldReplaceEx`. `columns` contains the names
 * of columns that can't be found by the name of their lab. `file` is the name of the export in errors. Throws `UsageError` if the export or `columns` is invalid.
 */
export function fillCanvas(
  term: Term,
  bytes: Uint8Array,
  file: string,
  columns: ReadonlyMap<string, string>,
  shouldReplaceEx = false,
): Filled {
  const { style, records } = parseCsv(bytes, file);
  const sheet = records.map(({ cells }) => [...cells]);
  const header = sheet[0]?.map((cell) => cell.trim()) ?? [];
  const idColumns = new Map(ID_COLUMNS.map((name) => [name, header.indexOf(name)]));
  if (idColumns.get('Student') === -1 || idColumns.get('ID') === -1) {
    throw new UsageError(
      'The export has no columns "Student" and "ID". Set the language of Canvas to English, and export the gradebook as CSV.',
    );
  }
  const possibleRow = sheet.findIndex(
    ([first = ''], index) => index > 0 && /^\s*Points Possible\s*$/i.test(first),
  );
  if (possibleRow === -1) throw new UsageError('The export has no row "Points Possible".');
  const skipped: string[] = [];
  const numbers = sheet
    .slice(possibleRow)
    .flatMap((row) => row.slice(ID_COLUMNS.length).map((cell) => cell.trim()));
  const hasDecimalComma = usesDecimalComma(numbers, style.delimiter);
  const pointsPossible = (column: number) =>
    parseNumber(sheet[possibleRow]?.[column]?.trim() ?? '', hasDecimalComma);
  const targets = findTargets(term, header, pointsPossible, columns, skipped);
  const rows = matchRows(term.students, sheet, possibleRow, idColumns, skipped);
  const replaced: string[] = [];
  let written = 0;
  let kept = 0;
  const filledColumns = targets.map((target) => {
    const { title, name, column } = target;
    const before = written;
    for (const [entry, row] of rows) {
      const cells = sheet[row];
      const old = cells?.[column]?.trim();
      if (cells === undefined || old === undefined) {
        skipped.push(`row ${row + 1} has no cell in column "${name}"`);
        continue;
      }
      const value = cellValue(term, entry, target, skipped);
      if (value === undefined) continue;
      const text = hasDecimalComma ? value.replace('.', ',') : value;
      const { login } = entry.student;
      if (isSameValue(old, value, hasDecimalComma)) kept++;
      else if (/^ex$/i.test(old) && !shouldReplaceEx) {
        skipped.push(
          `${login}, ${title}: the cell is EX; to replace it by ${text}, clear it in Canvas first`,
        );
      } else {
        if (old !== '') replaced.push(`${login}, ${title}: ${old} → ${text}`);
        cells[column] = text;
        written++;
      }
    }
    return `${title}: wrote ${counted(written - before, 'score')} to column "${name}"`;
  });
  return {
    text: formatCsv(sheet, style),
    columns: filledColumns,
    written,
    kept,
    replaced,
    skipped,
  };
}

/** A lab, or the lab grade, whose column has to be found. */
interface Wanted {
  readonly title: string;
  readonly lab: string | undefined;
  /** Its name in `--column`. */
  readonly key: string;
  readonly isReleased: boolean;
  /** Whether a column with this name is the right one. The name doesn't include the assignment number. */
  readonly isName: (name: string) => boolean;
  /** Names that are similar enough to suggest. */
  readonly similar: RegExp;
}

function wantedColumns(labs: Term['labs']): Wanted[] {
  const normalize = (text: string) => text.replace(/["“”]/g, '').trim().toLowerCase();
  return [
    ...labs.map(({ id, title, release }): Wanted => {
      const number = id.slice(3);
      // `Lab 3`, or `Lab 3: ` and the title in the policy. `Lab 3.1` and `Lab 3 quiz` are other assignments.
      const name = new RegExp(`^lab(?:oratory)?\\s*(?:exercise\\s*)?0*${number}(?:\\s*[:,–—-]\\s*(.+))?$`);
      return {
        title: `lab ${number}`,
        lab: id,
        key: id,
        isReleased: release !== undefined,
        isName: (given) => {
          const match = name.exec(normalize(given));
          return match !== null && [undefined, normalize(title)].includes(match[1]);
        },
        similar: new RegExp(`^lab\\D*0*${number}(?!\\d)`, 'i'),
      };
    }),
    {
      title: 'lab grade',
      lab: undefined,
      key: 'labs',
      isReleased: labs.every(({ release }) => release !== undefined),
      isName: (name) => /^(labs|lab\s+grade)$/.test(normalize(name)),
      similar: /^lab(s|\s+grade)\b/i,
    },
  ];
}

/** Finds the columns to fill, either in `columns` or by their names. */
function findTargets(
  { labs }: Term,
  header: readonly string[],
  pointsPossible: (column: number) => Rational | undefined,
  columns: ReadonlyMap<string, string>,
  skipped: string[],
): Target[] {
  const wanted = wantedColumns(labs);
  const unknown = [...columns.keys()].find((key) => !wanted.some((one) => one.key === key));
  if (unknown !== undefined)
    throw new UsageError(
      `--column: unknown lab ${unknown} (known: ${wanted.map(({ key }) => key).join(', ')}).`,
    );
  // Canvas adds the number of an assignment to its name. For a name without a number, it would create a new assignment.
  const assignments = header.flatMap((name, column) => {
    const plainName = /^(.*?)\s*\(\d+\)$/.exec(name)?.[1];
    return plainName === undefined ? [] : [{ name, plainName, column }];
  });
  const used = new Map<number, string>();
  return wanted.flatMap(({ title, lab, key, isName, similar, isReleased }): Target[] => {
    const given = columns.get(key);
    const [found, ...others] = assignments.filter(({ name, plainName }) =>
      given === undefined ? isName(plainName) : name === given,
    );
    if (found === undefined) {
      if (given !== undefined)
        throw new UsageError(
          `--column: the export has no assignment "${given}". Write its name with the number in parentheses.`,
        );
      const suggestion = assignments.find(({ plainName }) => similar.test(plainName))?.name;
      const hint =
        suggestion === undefined ? '' : `; if it is "${suggestion}", add --column ${key}="${suggestion}"`;
      skipped.push(`${title}: not in the export${hint}`);
      return [];
    }
    const { name, column } = found;
    if (others.length > 0) {
      const names = [found, ...others].map((one) => `"${one.name}"`).join(', ');
      throw new UsageError(`Several columns match ${title}: ${names}. Choose one with --column ${key}="…".`);
    }
    const other = used.get(column);
    if (other !== undefined) throw new UsageError(`--column: "${name}" can't be both ${other} and ${title}.`);
    used.set(column, title);
    if (!isReleased) {
      skipped.push(`${title}: not released`);
      return [];
    }
    const points = pointsPossible(column);
    if (points === undefined || points.compare(Rational.ZERO) <= 0) {
      skipped.push(`${title}: "Points Possible" of "${name}" must be a number above 0`);
      return [];
    }
    return [{ title, lab, name, column, pointsPossible: points }];
  });
}

/** The new value of a cell, with a decimal point. Undefined if the cell should not change. */
function cellValue(
  { book }: Term,
  { student: { login }, standing, labs }: StudentEntry,
  { lab, pointsPossible }: Target,
  skipped: string[],
): string | undefined {
  if (standing.held) {
    skipped.push(`${login}: open misconduct case`);
    return undefined;
  }
  const own = labs.filter((one) => lab === undefined || one.standing.lab === lab);
  for (const one of own) {
    const reasons = [
      ...one.blockers,
      ...(one.release === undefined ? ['not released for this student'] : []),
      ...changesSince(one.release, login, one.standing),
    ];
    if (reasons.length === 0) continue;
    skipped.push(`${login}, ${one.standing.lab}: ${reasons.join('; ')}`);
    return undefined;
  }
  const scale = (score: Rational) => formatScore(score.times(pointsPossible).over(Rational.of(100)));
  if (lab === undefined) {
    const { grade } = standing.grade;
    return grade === undefined ? undefined : scale(grade);
  }
  const [only] = own;
  if (only === undefined) return undefined;
  if (only.standing.line.work.kind === 'exempt') return 'EX';
  const score = givenScore(only.standing);
  if (score === undefined) return undefined;
  const isPassFail = book.course.labs.find(({ id }) => id === lab)?.grading === 'pass-fail';
  if (isPassFail) return formatScore(only.standing.passed ? pointsPossible : Rational.ZERO);
  return scale(score);
}
