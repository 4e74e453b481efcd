import { basename } from 'node:path';
import { type Adjustment, inForce } from '../../course/policy/adjustments.ts';
import type { DatedCourse } from '../../course/policy/course.ts';
import { addRows, type Row, readExactFile, readTable, type ValidationErrors } from '../../files/csv.ts';
import { readInput } from '../../files/limits.ts';
import { parseDecimal } from '../../files/numbers.ts';
import { parseDateOrTime } from '../../files/times.ts';
import { UsageError } from '../../usage-error.ts';
import { adjust, type NewAdjustment, type RecordedAdjustment } from '../gradebook/actions/adjust.ts';
import { type Book, readBook } from '../gradebook/book/book.ts';
import { adjustmentErrors, isImported, timeErrors } from '../gradebook/tables/adjustment-rows.ts';
import { changeFolder } from '../gradebook/tables/change.ts';
import type { Packet } from './packet.ts';

const COLUMNS = ['packet', 'name', 'outcome', 'points', 'reason', 'by', 'at'] as const;

type MarkedPacket = Pick<Packet, 'id'> & { readonly student: Pick<Packet['student'], 'name'> };

/** Adds rows for new packets to the marking sheet, and leaves existing rows unchanged. Throws `UsageError`. */
export function writeMarkingSheet(path: string, packets: readonly MarkedPacket[]): void {
  const errors: ValidationErrors = [];
  const { columns, rows } = readExactFile(path, errors);
  if (errors.length === 0 && columns.length > 0 && !columns.includes('packet'))
    errors.push(`${path}, row 1: missing column "packet"; rename or delete this file`);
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

interface ImportedMarks {
  /** The new adjustments. */
  readonly rows: readonly RecordedAdjustment[];
  /** Marks that were not recorded, and why. */
  readonly skipped: readonly string[];
}

/**
 * Records the marks of a marking sheet as adjustments: `not-passed` as `oral-not-passed`, and points as `points`. `passed`,
 * changed points and deleted points revoke what an earlier import recorded. Adjustments that staff revoked are not recorded
 * again. If any row is invalid, throws a `UsageError` that lists all errors, and records nothing.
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
  if (errors.length > 0)
    throw new UsageError(`Nothing was recorded. Fix these errors first:\n  ${errors.join('\n  ')}`);
  const skipped: string[] = [];
  const planned = marks.flatMap((mark) => planAdjustments(mark, book.adjustments, now, skipped));
  return { rows: adjust(book.folder, book.course, planned, 'oral'), skipped };
}

/** A row of the marking sheet that someone filled in. */
interface Mark {
  readonly packet: string;
  readonly lab: string;
  readonly login: string;
  readonly outcome: string;
  readonly points: string;
  readonly reason: string;
  readonly by: string;
  readonly at: string;
}

/** Validates a row. `sources`: where each packet was found, to detect duplicates. */
function readMark(row: Row, book: Book, sources: Map<string, string>, errors: string[]): Mark[] {
  const outcome = row
    .cell('outcome')
    .toLowerCase()
    .replace(/[\s_]+/g, '-');
  const points = parseDecimal(row.cell('points')) ?? row.cell('points');
  if (outcome === '' && points === '') return [];
  const packet = row.cell('packet');
  const [reason, by] = [row.cell('reason'), row.cell('by')];
  const at = parseDateOrTime(row.cell('at')).value ?? row.cell('at');
  const [lab = '', owner = '', login = ''] = packet.split('/');
  const own: string[] = [];
  if (!book.work.some((one) => one.lab === lab && one.owner === owner && one.members.includes(login)))
    own.push(`unknown packet "${packet}"; expected lab/group/login`);
  const other = sources.get(packet);
  if (other !== undefined) own.push(`${packet} is already in ${other}`);
  sources.set(packet, row.source);
  if (!['passed', 'not-passed', ''].includes(outcome))
    own.push(`outcome must be "passed" or "not-passed", not "${row.cell('outcome')}"`);
  if (points !== '') own.push(...adjustmentErrors('points', lab, points));
  own.push(...timeErrors(at));
  if (outcome === 'not-passed' || points !== '') {
    for (const [column, value] of Object.entries({ reason, by }))
      if (value === '') own.push(`"${column}" is required`);
  }
  errors.push(...own.map((error) => `${row.source}: ${error}`));
  return own.length > 0 ? [] : [{ packet, lab, login, outcome, points, reason, by, at }];
}

/** Compares a mark with earlier adjustments and returns the new ones. */
function planAdjustments(
  { packet, lab, login, outcome, points, reason, by, at }: Mark,
  adjustments: readonly Adjustment[],
  now: string,
  skipped: string[],
): NewAdjustment[] {
  const all = adjustments.filter((one) => one.login === login);
  const current = inForce(all).filter((one) => one.lab === lab);
  const common = { login, lab, by: by || 'oral exam', at: at || now };

  const record = (kind: 'oral-not-passed' | 'points', value: string): NewAdjustment[] => {
    const last = all.findLast((one) => one.kind === kind && one.lab === lab && isImported(one));
    const revocation = all.findLast((one) => one.kind === 'revoke' && one.value === last?.id);
    const isSame = last !== undefined && Number(last.value) === Number(value);
    if (isSame && !current.includes(last) && revocation !== undefined && !isImported(revocation)) {
      skipped.push(`${packet}: not recorded again, because ${revocation.id} revoked ${last.id} (${kind})`);
      return [];
    }
    return [{ ...common, kind, value, reason }];
  };
  const revoke = (rows: readonly Adjustment[], defaultReason: string) =>
    rows.map(({ id }): NewAdjustment => {
      return { ...common, kind: 'revoke', value: id, reason: reason || defaultReason };
    });

  const failures = current.filter(({ kind }) => kind === 'oral-not-passed');
  if (outcome === 'passed') {
    for (const { id } of failures.filter((one) => !isImported(one)))
      skipped.push(
        `${packet}: ${id} (oral-not-passed) still applies, because it was recorded separately. Revoke it with \`report -- adjust\`.`,
      );
  }
  const recorded = current.filter((one) => one.kind === 'points' && isImported(one));
  const outdated = recorded.filter(({ value }) => points === '' || Number(value) !== Number(points));
  return [
    ...(outcome === 'not-passed' && failures.length === 0 ? record('oral-not-passed', '') : []),
    ...(outcome === 'passed' ? revoke(failures.filter(isImported), 'passed the oral exam') : []),
    ...revoke(outdated, 'points removed'),
    ...(points !== '' && recorded.length === outdated.length ? record('points', points) : []),
  ];
}
