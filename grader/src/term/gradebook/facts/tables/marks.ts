import type { Course } from '../../../../course/policy/course.ts';
import { finalParts } from '../../../../course/policy/grades/final-grade.ts';
import { Rational } from '../../../../course/policy/rational.ts';
import { columnKey, type Table, type ValidationErrors } from '../../../../files/csv.ts';
import { parseDecimal } from '../../../../files/numbers.ts';
import { hasColumns, type KnownNames, parseStudent } from './rows.ts';

/** A student's row in `marks.csv`. */
export interface Marks {
  readonly login: string;
  /** In percent, for each part of the final grade that is graded so far. */
  readonly points: ReadonlyMap<string, Rational>;
  /** The parts that the student didn't attend in any attempt. They have 0 points. */
  readonly absences: readonly string[];
  /** Columns that seem to have points, but are not parts of the final grade. `#3` is a third column without a name. */
  readonly ignored: readonly string[];
  readonly source: string;
}

/** Columns that identify a student, and may have small numbers. */
const ABOUT_STUDENT = [
  'login',
  'id',
  'studentId',
  'ID number',
  'canvasId',
  'SIS user ID',
  'section',
  'group',
];
/** Points on any scale, such as `130`, `80 %` or `40/50`, a letter or a verdict. Ids and dates are longer. */
const LIKE_MARK = /^(\+?\d{1,4}([.,]\d+)?\s*(%|\p{L}+|(\/|(out )?of)\s*\d+)?|[A-F][+-]?|(pass|fail)(ed)?)$/iu;

/** The parts of the final grade other than the labs, including those without a share. */
export function partNames(course: Course): string[] {
  return finalParts(course).map(({ name }) => name);
}

/** The column or field of a part in an output whose other ones are `taken`. */
export function partField(name: string, taken: readonly string[]): string {
  return taken.some((other) => columnKey(other) === columnKey(name)) ? `finalGrade.${name}` : name;
}

export function readMarks(table: Table, known: KnownNames, errors: ValidationErrors): Marks[] {
  const required = finalParts(known.course)
    .filter(({ share }) => share > 0)
    .map(({ name }) => name);
  if (!hasColumns(table, ['login', ...required], errors)) return [];
  const names = partNames(known.course);
  const expected = new Set([...ABOUT_STUDENT, ...names.flatMap(columnsOf)].map(columnKey));
  const others = table.header
    .map((name, index) => ({ name: name || `#${index + 1}`, index }))
    .filter(({ name }) => !expected.has(columnKey(name)));
  const seen = new Map<string, string>();
  return table.rows.flatMap((row): Marks[] => {
    const login = parseStudent(row, known, errors);
    const points = new Map<string, Rational>();
    const absences: string[] = [];
    for (const { name, outOf } of finalParts(known.course)) {
      for (const column of columnsOf(name)) {
        const text = row.cell(column);
        const value = parsePoints(text, outOf);
        if (value !== undefined) points.set(name, Rational.max(value, points.get(name) ?? value));
        // Moodle exports a missing grade as a dash.
        else if (text !== '' && text !== '-' && !isAbsent(text))
          errors.push(
            `${row.source}: ${column} must be a number from 0 to ${outOf}, not "${text}"; for a no-show, write "absent"`,
          );
      }
      if (!points.has(name) && columnsOf(name).some((column) => isAbsent(row.cell(column)))) {
        points.set(name, Rational.ZERO);
        absences.push(name);
      }
    }
    if (login === undefined) return [];
    const other = seen.get(login);
    if (other !== undefined) {
      errors.push(`${row.source}: ${login} is already in ${other}`);
      return [];
    }
    seen.set(login, row.source);
    const ignored = others
      .filter(({ index }) => LIKE_MARK.test(row.cells[index]?.trim() ?? ''))
      .map(({ name }) => name);
    return [{ login, points, absences, ignored, source: row.source }];
  });
}

function isAbsent(cell: string): boolean {
  return cell.toLowerCase() === 'absent';
}

/** Such as `83.50` or `absent`. Undefined until the part is graded. */
export function formatMark(marks: Marks | undefined, part: string): string | undefined {
  return marks?.absences.includes(part) ? 'absent' : marks?.points.get(part)?.toFixed2();
}

/** The better of a part's two marks counts. */
function columnsOf(part: string): string[] {
  return [part, resitColumn(part)];
}

function resitColumn(part: string): string {
  return `${part} resit`;
}

/** In percent. */
function parsePoints(cell: string, outOf = 100): Rational | undefined {
  const text = parseDecimal(cell.replace(/%$/, ''));
  const max = cell.endsWith('%') ? 100 : outOf;
  if (text === undefined || Number(text) < 0 || Number(text) > max) return undefined;
  return Rational.parse(text).times(Rational.of(100)).over(Rational.of(max));
}

/** One note for each column whose points don't count. */
export function ignoredMarksNotes(course: Course, marks: readonly Marks[]): string[] {
  const parts = finalParts(course).flatMap(({ name, share }) => (share > 0 ? name : []));
  return [...new Set(marks.flatMap(({ ignored }) => ignored))].map((column) => {
    const named = parts.filter((part) => columnKey(column).includes(columnKey(part)));
    const resits = (named.length > 0 ? named : parts).map((part) => `"${resitColumn(part)}"`);
    return [
      `marks.csv: column "${column}" is ignored.`,
      ...(resits.length === 0
        ? []
        : [`If it is another attempt, put its scores in a column named ${resits.join(' or ')}.`]),
      'If it is a separate part of the grade, add it to `finalGrade` in course.json.',
    ].join(' ');
  });
}
