import { basename } from 'node:path';
import { type Adjustment, notRevoked } from '../../course/policy/adjustments.ts';
import type { DatedCourse } from '../../course/policy/course.ts';
import { areOrderedByTime } from '../../course/policy/recorded-order.ts';
import { addRows, type Row, readExactFile, readTable, type ValidationErrors } from '../../files/csv.ts';
import { readInput } from '../../files/limits.ts';
import { UsageError } from '../../usage-error.ts';
import {
  adjust,
  adjustmentErrors,
  adjustmentsOf,
  attemptsIn,
  type Book,
  changeFolder,
  importsOf,
  isImported,
  type Mark,
  markIn,
  type NewAdjustment,
  type RecordedAdjustment,
  readBook,
  rowsOfExam,
  sameExam,
  studentLab,
  timeErrors,
} from '../gradebook/gradebook.ts';
import type { Packet } from './packet.ts';

const COLUMNS = ['packet', 'name', 'outcome', 'points', 'reason', 'by', 'at', 'comment'] as const;

type MarkedPacket = Pick<Packet, 'id'> & { readonly student: Pick<Packet['student'], 'name'> };

/** Adds rows for new packets to the marking sheet, and leaves existing rows unchanged. Throws `UsageError`. */
export function writeMarkingSheet(path: string, packets: readonly MarkedPacket[]): void {
  const errors: ValidationErrors = [];
  const { columns, rows } = readExactFile(path, errors);
  if (errors.length === 0 && columns.length > 0 && !columns.includes('packet'))
    errors.push(`${path}, row 1: missing column "packet"; add it, or rename this file`);
  if (errors.length > 0) throw new UsageError(errors.join('\n'));
  const known = new Set(rows.map((row) => row.cell('packet')));
  const added = packets.filter(({ id }) => !known.has(id));
  if (added.length > 0 || columns.length === 0)
    addRows(
      path,
      COLUMNS,
      added.map(({ id, student: { name } }) => ({ packet: id, name })),
      // Examiners may keep their copy as marking.xlsx next to it.
      readExactFile,
    );
}

export interface ImportedMarks {
  /** The new adjustments. */
  readonly rows: readonly RecordedAdjustment[];
  /** Marks that were not recorded, and why. */
  readonly skipped: readonly string[];
}

/**
 * Records the outcomes in a marking sheet as attempts, and its points as adjustments. A row with another outcome or date is a new attempt, and its
 * points replace the earlier ones. What staff revoked is not recorded again. If any row is invalid, throws a `UsageError` that lists
 * all errors, and records nothing.
 */
export function importMarks(folder: string, course: DatedCourse, file: string, now: string): ImportedMarks {
  return changeFolder(folder, () => recordMarks(readBook(folder, course), file, now));
}

function recordMarks(book: Book, file: string, now: string): ImportedMarks {
  const errors: ValidationErrors = [];
  const table = readTable(readInput(file, 'table'), basename(file), errors);
  const missing = ['packet', 'outcome', 'reason', 'by'].filter((name) => !table.columns.includes(name));
  if (table.columns.length > 0 && missing.length > 0)
    errors.push(`${table.source}: missing columns: ${missing.join(', ')}`);
  const sources = new Map<string, string>();
  const marks = errors.length > 0 ? [] : table.rows.flatMap((row) => readMark(row, book, sources, errors));
  errors.push(...contradictions(marks, book));
  if (errors.length > 0)
    throw new UsageError(`Nothing was recorded. Fix these errors first:\n  ${errors.join('\n  ')}`);
  const skipped: string[] = [];
  const planned = marks.flatMap((mark) => planAdjustments(mark, book, now, skipped));
  return {
    rows: adjust(
      book.folder,
      book.course,
      planned.map((row) => ({ ...row, sheet: row.lab })),
    ),
    skipped,
  };
}

/** Validates a row. `sources`: where each packet was found, to detect duplicates. */
function readMark(row: Row, book: Book, sources: Map<string, string>, errors: string[]): Mark[] {
  const mark = markIn(book, row);
  if (mark === undefined) return [];
  const { packet, lab, owner, login, outcome, points, reason, by, at } = mark;
  const own: string[] = [];
  if (!book.workOf(login).some((one) => one.lab === lab && one.owner === owner))
    own.push(`unknown packet "${packet}"; expected lab/group/login`);
  else own.push(...personErrors(row, book, login));
  const other = sources.get(packet);
  if (other !== undefined) own.push(`${packet} is already in ${other}`);
  sources.set(packet, row.source);
  if (outcome === undefined && row.cell('outcome') !== '')
    own.push(`outcome must be "passed", "failed" or "absent", not "${row.cell('outcome')}"`);
  if (points !== '') own.push(...adjustmentErrors('points', lab, points));
  own.push(...timeErrors(at));
  if (outcome === 'failed' || points !== '') {
    for (const [column, value] of Object.entries({ reason, by }))
      if (value === '') own.push(`"${column}" is required`);
  }
  errors.push(...own.map((error) => `${row.source}: ${error}`));
  return own.length > 0 ? [] : [mark];
}

/** A student's rows can differ only as attempts of different dates. Rows that were all imported before stay as they are. */
function contradictions(marks: readonly Mark[], book: Book): string[] {
  const exams = marks.filter(({ outcome }) => outcome !== undefined);
  const isNew = (mark: Mark): boolean => sameExam(importsOf(book, mark), mark) === undefined;
  const areOrdered = (a: Mark, b: Mark): boolean =>
    a.at !== '' && b.at !== '' && areOrderedByTime(a, b, book.course.timeZone);
  return exams.flatMap((mark, index) => {
    const other = exams
      .slice(0, index)
      .find(
        (one) =>
          one.login === mark.login &&
          one.outcome !== mark.outcome &&
          !areOrdered(one, mark) &&
          [one, mark].some(isNew),
      );
    return other === undefined
      ? []
      : `${mark.source}: an oral exam has one grade, but ${mark.login} has "${mark.outcome}" here and "${other.outcome}" in ${other.source}; empty one of them, or give each attempt its date in "at"`;
  });
}

/** A row must be about one student, and is compared with her earlier imports, so those must not be in question either. */
function personErrors(row: Row, { enrollment: { ids, questions } }: Book, login: string): string[] {
  const others = ids.othersIn(row, login).join(' or ');
  if (others !== '')
    return [`the packet is that of ${login}, but another column points to ${others}; correct one of the two`];
  const doubt = questions.doubtIn('adjustments.csv', login);
  return doubt === undefined ? [] : [doubt];
}

/** Compares a mark with earlier adjustments and returns the new ones. */
function planAdjustments(mark: Mark, book: Book, now: string, skipped: string[]): NewAdjustment[] {
  const { packet, lab, login, outcome, points, reason, comment, by, at } = mark;
  const all = adjustmentsOf(book, login);
  const imported = importsOf(book, mark);
  const common = { login, lab, by: by || 'oral exam', at: at || now };
  /** Whether the row was imported before. An import that revokes points lets them be recorded again. */
  const isKnown = (last: Adjustment | undefined): boolean => {
    const revocation = all.findLast((one) => one.kind === 'revoke' && one.value === last?.id);
    if (last === undefined || revocation === undefined || notRevoked(all).includes(last))
      return last !== undefined;
    if (!isImported(revocation))
      skipped.push(
        `${packet}: not recorded again, because ${revocation.id} revoked ${last.id} (${last.kind})`,
      );
    return !isImported(revocation);
  };

  const rows: NewAdjustment[] = [];
  const lastExam = sameExam(imported, mark);
  if (outcome !== undefined && !isKnown(lastExam)) {
    const { graded } = studentLab(book, login, lab);
    rows.push(
      ...rowsOfExam({
        ...common,
        outcome,
        commits: graded?.grading.commit ?? '',
        marks: [],
        note: reason,
        comment,
      }),
    );
  } else if (lastExam !== undefined) {
    const kept = attemptsIn(all).find(({ id }) => id === lastExam.id);
    if (kept && (kept.comment !== comment || (reason !== '' && kept.note !== reason)))
      skipped.push(
        `${packet}: the changed text is not recorded; revoke ${kept.id}, and record the exam again`,
      );
  }
  const isSame = ({ value }: Adjustment): boolean => points !== '' && Number(value) === Number(points);
  const given = imported.filter(({ kind }) => kind === 'points');
  for (const { id } of given.filter((one) => !isSame(one) && notRevoked(all).includes(one)))
    rows.push({ ...common, kind: 'revoke', value: id, reason: 'points removed' });
  if (points !== '' && !isKnown(given.slice(-1).find(isSame)))
    rows.push({ ...common, kind: 'points', value: points, reason });
  return rows;
}
