import { normalize } from 'node:path';
import { Temporal } from 'temporal-polyfill';
import * as z from 'zod';
import type { TimeSource, Times } from '../../../../course/policy/submissions.ts';
import type { Row, Table, ValidationErrors } from '../../../../files/csv.ts';
import { sha256 } from '../../../../files/hash.ts';
import { parseWholeNumber } from '../../../../files/numbers.ts';
import {
  type ParsedTime,
  parseArrival,
  parseDate,
  parseInstant,
  parseLocalTime,
} from '../../../../files/times.ts';
import { SubmissionTime } from '../../../../judging/result/schema.ts';
import type { Graded } from '../results/results.ts';
import { hasColumns, type KnownNames, parseLab, parseOwner } from './rows.ts';

/** A row of `submissions.csv`. */
export interface SubmissionRow {
  readonly lab: string;
  readonly owner: string;
  /** What staff wrote, if that is no valid name, such as "Lab Group 1". */
  readonly typedOwner?: string;
  /** A clone, a bundle or a plain folder, relative to the private folder. */
  readonly repository: string;
  /** The id of the commit, which is empty for a plain folder. */
  readonly commit: string;
  /** An instant in UTC, in the format of results. */
  readonly submittedAt: string | undefined;
  readonly timeSource: TimeSource;
  readonly sequence: number;
  /** A hash of the student's files without comments and formatting. `collect` writes it. */
  readonly codeHash?: string | undefined;
  /** When the submission's newest file was first pushed, to any branch. `collect` writes it for pushes after the lab's deadline. */
  readonly writtenAt?: string | undefined;
  /** The login that first pushed the newest code. `collect` writes it only for late work, and only if that person was no member. */
  readonly writtenBy?: string | undefined;
  /** In a row with `writtenBy`, when the members last pushed code on which the submission builds. Undefined if they pushed none. */
  readonly ownWorkAt?: string | undefined;
  readonly source: string;
}

export function timesOf({
  submittedAt: at,
  writtenAt,
}: Pick<SubmissionRow, 'submittedAt' | 'writtenAt'>): Times {
  return { at, writtenAt };
}

/** How far a time is trusted, by its source: 0 is best. Staff can correct the times of the platform. */
export const TRUST: Readonly<Record<TimeSource, number>> = {
  staff: 0,
  push: 1,
  workflow: 1,
  canvas: 1,
  'commit-unverified': 2,
  none: 3,
};
const WHOLE_SECOND_IN_UTC = z.regexes.datetime({ precision: 0 });
export const TIME_SOURCES = Object.keys(TRUST) as TimeSource[];

export function readSubmissions(table: Table, known: KnownNames, errors: ValidationErrors): SubmissionRow[] {
  const columns = ['lab', 'owner', 'repository', 'commit', 'submittedAt', 'timeSource', 'sequence'];
  if (!hasColumns(table, columns, errors)) return [];
  const seen = new Map<string, string>();
  return table.rows.flatMap((row): SubmissionRow[] => {
    const before = errors.length;
    const lab = parseLab(row, known, errors);
    const owner = parseOwner(row, errors);
    const timeSource = TIME_SOURCES.find((one) => one === (row.cell('timeSource').toLowerCase() || 'none'));
    // GitHub's times are in UTC, so one that has lost its offset is no local time.
    const isFromGitHub = row.cell('commit') !== '' && (timeSource === 'push' || timeSource === 'workflow');
    const timeZone = isFromGitHub ? undefined : known.course.timeZone;
    const submittedAt = readTime(row, 'submittedAt', timeZone, errors);
    const writtenAt = readTime(row, 'writtenAt', timeZone, errors);
    const ownWorkAt = readTime(row, 'ownWorkAt', timeZone, errors);
    const sequence = parseWholeNumber(row.cell('sequence') || '0') ?? Number.NaN;
    const repository = row.cell('repository');
    if (timeSource === undefined) {
      errors.push(
        `${row.source}: unknown timeSource "${row.cell('timeSource')}" (known: ${TIME_SOURCES.join(', ')})`,
      );
    }
    if (!Number.isSafeInteger(sequence)) errors.push(`${row.source}: sequence must be a whole number`);
    // A commit can have a row for each push and each source of its time.
    const commit = row.cell('commit').toLowerCase();
    const push = timeSource === 'staff' ? '' : `${submittedAt} ${sequence}`;
    const submission =
      commit === '' ? `folder ${folderName(repository)}` : `commit ${commit} ${String(timeSource)} ${push}`;
    const key = `${lab} ${owner?.toLowerCase()} ${submission}`;
    const other = repository === '' && commit === '' ? undefined : seen.get(key);
    seen.set(key, row.source);
    if (other !== undefined) errors.push(`${row.source}: ${repetitionError(commit, other)}`);
    if (errors.length > before || lab === undefined || owner === undefined || timeSource === undefined)
      return [];
    return [
      {
        lab,
        owner,
        ...(owner !== row.cell('owner') && { typedOwner: row.cell('owner') }),
        repository,
        commit,
        submittedAt,
        timeSource: submittedAt === undefined ? 'none' : timeSource,
        sequence,
        codeHash: row.cell('codeHash') || undefined,
        // A time that staff entered or corrected is also the time of the files.
        writtenAt:
          timeSource !== 'staff' && submittedAt && byTime(writtenAt, submittedAt) <= 0
            ? writtenAt
            : undefined,
        ...(isFromGitHub && row.cell('writtenBy') !== '' && { writtenBy: row.cell('writtenBy'), ownWorkAt }),
        source: row.source,
      },
    ];
  });
}

/** Reads a column with a time. `timeZone` is undefined in a row from GitHub, whose times need an offset. */
function readTime(
  row: Row,
  column: string,
  timeZone: string | undefined,
  errors: ValidationErrors,
): string | undefined {
  const text = row.cell(column);
  if (text === '') return undefined;
  const instant = instantOf(text, timeZone);
  if (instant !== undefined) return instant;
  const advice = timeZone === undefined ? ', or set timeSource to staff for a local time' : '';
  errors.push(`${row.source}: ${column} ${parseTime(text, timeZone).problem ?? 'is out of range'}${advice}`);
  return undefined;
}

function repetitionError(commit: string, otherRow: string): string {
  if (commit !== '') return `same owner, commit and timeSource as in ${otherRow}`;
  return `this folder is already in ${otherRow}; use a separate folder for each submission`;
}

/** Converts a time to UTC, in the format of results. Without `timeZone`, it needs an offset. Undefined if it is invalid. */
export function instantOf(text: string, timeZone?: string): string | undefined {
  // Almost all times have this format already, and Temporal is slow.
  if (WHOLE_SECOND_IN_UTC.test(text)) return text;
  return SubmissionTime.safeParse(parseTime(text, timeZone).value).data;
}

function parseTime(text: string, timeZone: string | undefined): ParsedTime {
  if (timeZone === undefined) return parseInstant(text);
  // As in `course.json`, a date needs its time of day.
  return (parseDate(text).value === undefined ? parseArrival : parseLocalTime)(text, timeZone);
}

/** Normalizes the path of a plain folder, so that results can be matched with rows. */
export function folderName(repository: string): string {
  return normalize(repository).replace(/(?<=.)\/+$/, '');
}

/** The file name for results of a plain folder. It doesn't depend on the files, so a new result replaces the old one. */
export function folderKey(repository: string): string {
  return sha256(folderName(repository));
}

/** Whether `collect` copied the folder from a download or from Canvas. Its files never change. */
export function isUpload({ commit, repository }: Pick<SubmissionRow, 'commit' | 'repository'>): boolean {
  return commit === '' && /^uploads\/lab\d+\/[^/]+\/[0-9a-f]{12}(-\d+)?$/.test(repository);
}

/**
 * Whether a result belongs to a row. The files in a plain folder can change, so its result must also have the time of the row,
 * unless it is an upload.
 */
export function isResultOfRow(row: SubmissionRow, { grading }: Pick<Graded, 'grading'>): boolean {
  const { commit, folder, submittedAt, timeSource } = grading;
  if (row.commit !== '') return commit?.startsWith(row.commit) === true;
  return (
    commit === undefined &&
    folder === folderName(row.repository) &&
    (isUpload(row) || (submittedAt === row.submittedAt && timeSource === row.timeSource))
  );
}

/** The row with the most trusted time. */
export function mostTrusted(rows: readonly SubmissionRow[]): SubmissionRow | undefined {
  return [...rows].sort(
    (a, b) =>
      TRUST[a.timeSource] - TRUST[b.timeSource] ||
      byTime(a.submittedAt, b.submittedAt) ||
      a.sequence - b.sequence,
  )[0];
}

function byTime(a: string | undefined, b: string | undefined): number {
  if (a === undefined || b === undefined) return Number(a === undefined) - Number(b === undefined);
  return Temporal.Instant.compare(a, b);
}
