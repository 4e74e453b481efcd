/** The order of staff's decisions. It follows from the rows themselves, because a merge decides their order in the file. */
import { parseInstant, parseLocalTime } from '../../files/times.ts';
import type { Adjustment } from './adjustments.ts';
import { timeCache } from './time-cache.ts';

const DATE_LENGTH = 'YYYY-MM-DD'.length;
const cached = timeCache<number>();
const cachedDay = timeCache<string>();

/** By time, and then by id. A row with only a date follows the student's rows of that day that have a lower id. */
export function inRecordedOrder(rows: readonly Adjustment[], timeZone: string): readonly Adjustment[] {
  if (rows.length < 2) return rows;
  const withDates = new Set(rows.filter((row) => !hasClock(row)).map(({ login }) => login));
  const latestOfDay = new Map<string, number>();
  return rows
    .toSorted(byId)
    .map((row) => {
      const own = recordedAt(row, timeZone);
      // Finding the local day is slow.
      if (!withDates.has(row.login)) return { row, time: own };
      const day = `${row.login} ${dayOf(row, timeZone)}`;
      const latest = Math.max(own, latestOfDay.get(day) ?? own);
      latestOfDay.set(day, latest);
      return { row, time: hasClock(row) ? own : latest };
    })
    .sort((a, b) => a.time - b.time)
    .map(({ row }) => row);
}

/** Whether their times tell which of two rows is the later one. */
export function areOrderedByTime(
  a: Pick<Adjustment, 'at'>,
  b: Pick<Adjustment, 'at'>,
  timeZone: string,
): boolean {
  if (!hasClock(a) || !hasClock(b)) return dayOf(a, timeZone) !== dayOf(b, timeZone);
  return recordedAt(a, timeZone) !== recordedAt(b, timeZone);
}

/** A new row gets a higher number than all rows that its author has. */
export function byId(a: Adjustment, b: Adjustment): number {
  return idNumber(a) - idNumber(b) || (a.id < b.id ? -1 : a.id > b.id ? 1 : 0);
}

/** Whether the id continues the numbers that commands give. Imports number each packet from 1, and staff can type any id. */
export function isInSequence({ id }: Adjustment): boolean {
  return /^a\d/.test(id);
}

/** 7 for `a7-n1-3f9c2b1d`. Ids without a number come last. */
export function idNumber({ id }: Pick<Adjustment, 'id'>): number {
  return Number(/^\D*(\d+)/.exec(id)?.[1] ?? Number.MAX_SAFE_INTEGER);
}

/** In milliseconds. A date stands for the start of that day. */
export function recordedAt({ at }: Pick<Adjustment, 'at'>, timeZone: string): number {
  if (/T\d\d:\d\d:[0-5]\dZ$/.test(at)) return Date.parse(at);
  return cached(`${at} ${timeZone}`, () => Date.parse(parseInstant(at, timeZone).value ?? '') || 0);
}

/** Commands write UTC, but staff write local dates. */
function dayOf({ at }: Pick<Adjustment, 'at'>, timeZone: string): string {
  return cachedDay(`${at} ${timeZone}`, () =>
    (parseLocalTime(at, timeZone).value ?? at).slice(0, DATE_LENGTH),
  );
}

function hasClock({ at }: Pick<Adjustment, 'at'>): boolean {
  return at.length > DATE_LENGTH;
}
