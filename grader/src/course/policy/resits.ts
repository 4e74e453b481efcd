import { Temporal } from 'temporal-polyfill';
import { parseInstant } from '../../files/times.ts';
import type { Adjustment } from './adjustments.ts';
import type { DatedCourse } from './course.ts';
import { lastInstant } from './lateness.ts';
import { isBy } from './submissions.ts';

/** A further attempt at a lab, for code that was first pushed after `from` and by `end`. */
export interface Resit {
  readonly row: Adjustment;
  readonly from: Temporal.Instant;
  /** The local time of `end`. */
  readonly until: string;
  readonly end: Temporal.Instant;
  readonly cap: number | undefined;
}

/** The value of a row of the kind `resit`. */
export const RESIT_VALUE: RegExp = /^(\d{4}-\d\d-\d\dT\d\d:\d\d)(?: cap (100|\d\d?(?:\.\d+)?))?$/;

/**
 * The resits among the rows in force of one lab, in order. An attempt ends when the next one opens, and the next one also takes the
 * pushes that came too late for it. `cutoff` is the end of the first attempt.
 */
export function resitsOf(
  { timeZone, slipDays, resits }: DatedCourse,
  rows: readonly Adjustment[],
  cutoff: Temporal.Instant,
): Resit[] {
  const found: Resit[] = [];
  for (const row of rows.filter(({ kind }) => kind === 'resit')) {
    const [, until = '', cap = resits?.cap] = RESIT_VALUE.exec(row.value) ?? [];
    const opened = Temporal.Instant.from(parseInstant(row.at, timeZone).value ?? cutoff);
    const last = found.pop();
    const from = earlierOf(opened, last?.end ?? cutoff);
    if (last !== undefined) found.push({ ...last, end: from });
    const end = lastInstant({ local: until, timeZone }, slipDays.graceMinutes);
    found.push({ row, from, until, end, cap: cap === undefined ? undefined : Number(cap) });
  }
  return found;
}

export function isInResit({ from, end }: Resit, at: string | undefined): boolean {
  return isBy(at, end) && !isBy(at, from);
}

function earlierOf(a: Temporal.Instant, b: Temporal.Instant): Temporal.Instant {
  return Temporal.Instant.compare(a, b) < 0 ? a : b;
}
