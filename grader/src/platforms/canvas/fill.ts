import { formatCount } from '../../plain-text.ts';
import type { StudentEntry, Term, WrittenGrade } from '../../term/gradebook/gradebook.ts';
import { UsageError } from '../../usage-error.ts';
import { outdatedNotes, platformValue, whySkipped } from '../feedback/platform-value.ts';
import { CanvasChanges, type Cell } from './changes.ts';
import { findTargets, type Target } from './columns.ts';
import { readExport } from './export.ts';
import { matchRows } from './match.ts';
import { gradeOf, isSameValue } from './numbers.ts';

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
  /** Scores in the file that have changed since their release. */
  readonly outdated: readonly string[];
  /** Released scores that have no cell to go into. */
  readonly undeliveredCount: number;
  /** Cells that repeat the export, in rows that the file needs for other cells. */
  readonly copiedCount: number;
  /** Messages about settings of Canvas that would change or hide the new scores. */
  readonly warnings: readonly string[];
  /** Grades in the export that aren't those of an earlier file. */
  readonly differences: readonly string[];
  readonly unrecorded: readonly WrittenGrade[];
}

/** What Canvas exports for an assignment that the student doesn't have. */
const UNASSIGNED = /^n\/a$/i;

/**
 * Turns a Canvas export into a file with the released scores. Canvas imports every cell, even an empty one, so columns and rows
 * without a score are left out. Exempt students get `EX`. An existing `EX` stays. `columns` and `only`
 * are as for `findTargets`. `file` is the name of the export in errors. Throws `UsageError` if the export or `columns` is invalid.
 */
export function fillCanvas(
  term: Term,
  bytes: Uint8Array,
  file: string,
  columns: ReadonlyMap<string, string>,
  only?: readonly string[],
): Filled {
  const sheet = readExport(bytes, file);
  const skipped: string[] = [];
  const targets = findTargets(term.book.course, sheet, columns, only, skipped).filter(({ lab, title }) => {
    const why = whySkipped(term, lab);
    if (why === undefined) return true;
    skipped.push(`${title}: ${why}`);
    return false;
  });
  const rows = matchRows(term.students, sheet, skipped);
  const values = new Map<number, Map<number, string>>();
  const scores: Cell[] = [];
  const replaced: string[] = [];
  const outdated: string[] = [];
  const counts = { written: 0, kept: 0, undeliveredCount: 0 };

  const writeCell = (entry: StudentEntry, target: Target, row: number, value: string): void => {
    const where = cellName(entry, target);
    const old = sheet.cell(row, target.column) ?? '';
    const text = sheet.hasDecimalComma ? value.replace('.', ',') : value;
    const isNew = !isSameValue(old, value, sheet.hasDecimalComma);
    outdated.push(...outdatedNotes(entry, target.lab));
    const cells = values.get(row) ?? new Map<number, string>();
    values.set(row, cells.set(target.column, old));
    if (isNew && /^ex$/i.test(old)) {
      skipped.push(`${where}: the cell is EX; to replace it by ${text}, clear it in Canvas first`);
      return;
    }
    scores.push({ login: entry.student.login, target, value, isNew });
    counts[isNew ? 'written' : 'kept']++;
    if (!isNew) return;
    cells.set(target.column, text);
    if (old !== '') replaced.push(`${where}: ${old} → ${text}`);
  };

  const fillCell = (entry: StudentEntry, target: Target): void => {
    const released = platformValue(term.book.course, entry, target.lab, skipped);
    if (released.kind === 'held') return;
    const value = gradeOf(released, target.pointsPossible);
    const row = rows.get(entry);
    if (row !== undefined) {
      const old = sheet.cell(row, target.column) ?? '';
      if (value !== undefined && !UNASSIGNED.test(old)) {
        writeCell(entry, target, row, value);
        return;
      }
      const why = whyNotFilled(value, old);
      if (why !== undefined) skipped.push(`${cellName(entry, target)}: ${why}`);
    }
    if (value !== undefined && value !== 'EX') counts.undeliveredCount++;
  };

  const messages = targets.map((target) => {
    const before = counts.written;
    for (const entry of term.students) fillCell(entry, target);
    return `${target.title}: wrote ${formatCount(counts.written - before, 'score')} to column "${target.name}"`;
  });
  const filledCells = [...values.values()].flatMap((cells) => [...cells.keys()]);
  const filledColumns = [...new Set(filledCells)];
  const changes = new CanvasChanges(
    term.book,
    sheet,
    new Map([...rows].map(([{ student }, row]) => [student.login, row])),
  );
  for (const [entry, row] of rows)
    for (const target of targets) {
      const isCopied = filledColumns.includes(target.column) && values.get(row)?.has(target.column) === false;
      if (isCopied && changes.wouldUndo(entry.student.login, target))
        throw new UsageError(
          `${file} is older than a score that was written for ${cellName(entry, target)}, and the import would erase that score. Export the gradebook again, after you have imported the file with that score.`,
        );
    }
  return {
    ...counts,
    warnings: changes.warnings(scores),
    differences: changes.differences(),
    unrecorded: changes.unrecorded(scores),
    text: sheet.format(filledColumns, values),
    columns: messages,
    replaced,
    outdated,
    skipped: [...new Set(skipped)],
    copiedCount: values.size * filledColumns.length - filledCells.length,
  };
}

function cellName({ student }: StudentEntry, { title }: Target): string {
  return `${student.login}, ${title}`;
}

/** Explains a cell that has no value to get, or that is unassigned. Undefined if staff have nothing to do about it. */
function whyNotFilled(value: string | undefined, old: string): string | undefined {
  if (!UNASSIGNED.test(old))
    return `no score to write, so ${old === '' ? 'the cell stays empty' : `Canvas keeps ${old}`}`;
  if (value === undefined || value === 'EX') return undefined;
  return 'the cell is N/A; assign it to the student in Canvas, and export again';
}
