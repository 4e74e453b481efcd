import { Temporal } from 'temporal-polyfill';
import { parseLocalTime } from '../../files/times.ts';
import { type Adjustment, isSanction } from './adjustments.ts';
import type { DatedCourse } from './course.ts';
import { deadlineAt, lastInstant } from './lateness.ts';
import { idNumber, isInSequence, recordedAt } from './recorded-order.ts';

/** A further attempt at a lab, for code that was first submitted after `from` and by `end`. */
export interface Resit {
  readonly row: Adjustment;
  readonly from: Temporal.Instant;
  /** The local time of `end`. */
  readonly until: string;
  readonly end: Temporal.Instant;
  readonly cap: number | undefined;
  /** It was opened after a score for misconduct. */
  readonly followsSanction: boolean;
}

/** What a row of the kind `resit` says. Times are local. */
export interface ResitTerms {
  readonly until: string;
  readonly cap?: number | undefined;
  readonly from?: string | undefined;
}

const VALUE = /^(.+?)(?: cap (100|\d\d?(?:\.\d+)?))?(?: from (.+))?$/s;

/** A value as staff typed it, with its times in ISO 8601. An invalid time stays as it is. */
export function plainResit(value: string, timeZone: string): string {
  const plain = (time: string): string => parseLocalTime(time, timeZone).value ?? time;
  const { until = '', from = '' } = parseResit(value) ?? {};
  return plain(until) + value.slice(until.length, value.length - from.length) + plain(from);
}

/** Splits a value such as `2027-05-20T23:59 cap 70 from 2027-05-01T00:00`. */
export function parseResit(value: string): ResitTerms | undefined {
  const [, until, cap, from] = VALUE.exec(value) ?? [];
  return until === undefined ? undefined : { until, cap: cap === undefined ? undefined : Number(cap), from };
}

export function formatResit({ until, cap, from }: ResitTerms): string {
  return `${until}${cap === undefined ? '' : ` cap ${cap}`}${from === undefined ? '' : ` from ${from}`}`;
}

/**
 * The resits among the rows in force of one lab, in the order in which they begin. Without a start of its own, a resit begins when it
 * is recorded, or when the attempts before it ended if that is earlier, but not before a sanction that it follows.
 * `cutoff` is the end of the first attempt.
 */
export function resitsOf(
  course: DatedCourse,
  rows: readonly Adjustment[],
  cutoff: Temporal.Instant,
): Resit[] {
  const { timeZone, resits } = course;
  const found: Resit[] = [];
  let sanctionedAt = -Infinity;
  for (const row of rows) {
    if (isSanction(row)) sanctionedAt = recordedAt(row, timeZone);
    const terms = row.kind === 'resit' ? parseResit(row.value) : undefined;
    if (terms === undefined) continue;
    const { until, cap = resits?.cap, from: start } = terms;
    // Work in the first instant of a given start belongs to the resit.
    const from =
      start === undefined
        ? Math.max(sanctionedAt, Math.min(recordedAt(row, timeZone), endBefore(row, found, cutoff)))
        : recordedAt({ at: start }, timeZone) - 1;
    const end = lastInstant(deadlineAt(course, until));
    const followsSanction = sanctionedAt > -Infinity;
    found.push({ row, from: Temporal.Instant.fromEpochMilliseconds(from), until, end, cap, followsSanction });
  }
  return found.sort((a, b) => Temporal.Instant.compare(a.from, b.from));
}

/** When the last attempt before the resit in `row` ended. A row that was added later and backdated doesn't move this time. */
function endBefore(row: Adjustment, earlier: readonly Resit[], cutoff: Temporal.Instant): number {
  const ends = earlier
    .filter((one) => !([one.row, row].every(isInSequence) && idNumber(one.row) > idNumber(row)))
    .map(({ end }) => end.epochMilliseconds);
  return ends.length === 0 ? cutoff.epochMilliseconds : Math.max(...ends);
}
