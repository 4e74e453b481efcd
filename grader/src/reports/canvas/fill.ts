import type { Course } from '../../course/policy/course.ts';
import { isPractice } from '../../course/policy/lab-grade.ts';
import { Rational } from '../../course/policy/rational.ts';
import { changesSince, pointsOf } from '../../gradebook/score.ts';
import type { StudentEntry, Term } from '../../gradebook/term.ts';
import { counted } from '../../plain-text.ts';
import { findTargets, type Target } from './columns.ts';
import { readExport } from './export.ts';
import { matchRows } from './match.ts';
import { formatScore, isSameValue } from './numbers.ts';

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
  /** Released scores that have no cell to go into. */
  readonly undeliveredCount: number;
  /** Cells that repeat the export, in rows that the file needs for other cells. */
  readonly copiedCount: number;
}

/**
 * Turns a Canvas export into a file with the released scores. Canvas imports every cell, even an empty one, so columns and rows
 * without a score are left out. Exempt students get `EX`. An existing `EX` stays, unless `shouldReplaceEx`. `columns` and `only`
 * are as for `findTargets`. `file` is the name of the export in errors. Throws `UsageError` if the export or `columns` is invalid.
 */
export function fillCanvas(
  term: Term,
  bytes: Uint8Array,
  file: string,
  columns: ReadonlyMap<string, string>,
  shouldReplaceEx = false,
  only?: readonly string[],
): Filled {
  const sheet = readExport(bytes, file);
  const skipped: string[] = [];
  const targets = findTargets(term.book.course, sheet, columns, only, skipped).filter(({ lab, title }) => {
    const isReleased = term.labs.every(
      ({ id, release }) => !dependsOn(term.book.course, lab, id) || release !== undefined,
    );
    if (!isReleased) skipped.push(`${title}: not released`);
    return isReleased;
  });
  const rows = matchRows(term.students, sheet, skipped);
  const values = new Map<number, Map<number, string>>();
  const replaced: string[] = [];
  const counts = { written: 0, kept: 0, undeliveredCount: 0 };

  const fillCell = (entry: StudentEntry, target: Target): void => {
    const where = `${entry.student.login}, ${target.title}`;
    if (!isReady(term.book.course, entry, target, skipped)) return;
    const value = cellValue(term, entry, target);
    const row = rows.get(entry);
    const old = row === undefined ? '' : (sheet.cell(row, target.column) ?? '');
    const isAssigned = !/^n\/a$/i.test(old);
    if (value === undefined) {
      if (old !== '' && isAssigned) skipped.push(`${where}: no score to write, so Canvas keeps ${old}`);
      return;
    }
    if (row === undefined || !isAssigned) {
      if (value === 'EX') return;
      counts.undeliveredCount++;
      if (!isAssigned)
        skipped.push(`${where}: the cell is N/A; assign it to the student in Canvas, and export again`);
      return;
    }
    const text = sheet.hasDecimalComma ? value.replace('.', ',') : value;
    const cells = values.get(row) ?? new Map<number, string>();
    values.set(row, cells.set(target.column, old));
    if (isSameValue(old, value, sheet.hasDecimalComma)) counts.kept++;
    else if (/^ex$/i.test(old) && !shouldReplaceEx)
      skipped.push(`${where}: the cell is EX; to replace it by ${text}, clear it in Canvas first`);
    else {
      if (old !== '') replaced.push(`${where}: ${old} → ${text}`);
      cells.set(target.column, text);
      counts.written++;
    }
  };

  const messages = targets.map((target) => {
    const before = counts.written;
    for (const entry of term.students) fillCell(entry, target);
    return `${target.title}: wrote ${counted(counts.written - before, 'score')} to column "${target.name}"`;
  });
  const filledCells = [...values.values()].flatMap((cells) => [...cells.keys()]);
  const filledColumns = [...new Set(filledCells)];
  return {
    ...counts,
    text: sheet.format(filledColumns, values),
    columns: messages,
    replaced,
    skipped: [...new Set(skipped)],
    copiedCount: values.size * filledColumns.length - filledCells.length,
  };
}

/** Whether the column of `target`, or of the lab grade without one, depends on `lab`. */
function dependsOn(course: Course, target: string | undefined, lab: string): boolean {
  return target === undefined ? !isPractice(course, lab) : target === lab;
}

/** Whether Canvas may get a value for this student. Adds what stays behind to `skipped`. */
function isReady(
  course: Course,
  { student: { login }, standing, labs }: StudentEntry,
  { lab }: Target,
  skipped: string[],
): boolean {
  if (standing.held) {
    skipped.push(`${login}: open misconduct case`);
    return false;
  }
  return labs
    .filter((one) => dependsOn(course, lab, one.standing.lab))
    .every((one) => {
      const holds = [
        ...one.blockers,
        ...(one.release === undefined ? ['not released for this student'] : []),
      ];
      const reasons = [...holds, ...changesSince(one.release, login, one.standing)];
      if (reasons.length > 0) skipped.push(`${login}, ${one.standing.lab}: ${reasons.join('; ')}`);
      // After a change, a lab still has its released score, but the lab grade is a draft.
      return (lab === undefined ? reasons : holds).length === 0;
    });
}

/** The value of a cell, with a decimal point. Undefined without a score. */
function cellValue(
  { book: { course } }: Term,
  { standing, labs }: StudentEntry,
  { lab, pointsPossible }: Target,
): string | undefined {
  const scale = (score: Rational) => formatScore(score.times(pointsPossible).over(Rational.of(100)));
  if (lab === undefined) return standing.grade.grade && scale(standing.grade.grade);
  const released = labs.find((one) => one.standing.lab === lab)?.score.released ?? {};
  if (released.exempt) return 'EX';
  const points = pointsOf(released);
  if (points === undefined) return undefined;
  if (course.labs.find(({ id }) => id === lab)?.grading !== 'pass-fail') return scale(points);
  const isPassed = points.exceeds(Rational.of(course.passAbove)) && !released.oralNotPassed;
  return formatScore(isPassed ? pointsPossible : Rational.ZERO);
}
