/** The worksheet's times are in the time zone of whoever downloaded it, but "11 mins late" holds in every zone. */

import type { DueDates } from '../../../course/policy/grades/assessment.ts';
import { sectionDatesOf } from '../../../course/policy/grades/due-dates.ts';
import { parseInstant, toUtc } from '../../../files/times.ts';
import {
  adjustmentsOf,
  type Book,
  oncePerLab,
  readUploads,
  type Status,
} from '../../../term/gradebook/gradebook.ts';

const MINUTE = 60_000;
/** The differences between time zones, in minutes. Whole hours are the most common. */
const SHIFTS = [60, 30, 15].flatMap((step) =>
  Array.from({ length: (24 * 60) / step }, (_, i) => [i * step, -i * step]).flat(),
);

export interface Worksheet {
  /** `corrected` is the time that Moodle's lateness implies, if that is not `at`. */
  readonly statuses: readonly (Status & { readonly corrected: string | undefined })[];
  /** The minutes to add to all times, so that they fit. 0 if no time zone explains them all. */
  readonly shift: number;
}

export const worksheetOf = oncePerLab((book, lab): Worksheet => {
  const statuses = (readUploads(book.folder).statuses ?? []).flatMap((one) => {
    const login = book.enrollment.byLogin.get(one.login)?.login;
    return one.lab === lab && login !== undefined ? { ...one, login } : [];
  });
  const ranges = statuses.map((one) => possibleShifts(book, one));
  const fitsAll = (minutes: number): boolean =>
    ranges.every(([min, max]) => min <= minutes && minutes <= max);
  // Punctual work alone only gives a bound.
  const shift = (ranges.some(([min]) => min > -Infinity) && SHIFTS.find(fitsAll)) || 0;
  return {
    shift,
    statuses: statuses.map((one, index) => {
      const [min, max] = ranges[index] ?? ANY;
      const minutes = Math.max(min, Math.min(max, shift));
      return { ...one, corrected: one.at && minutes !== 0 ? shifted(one.at, minutes) : undefined };
    }),
  };
});

export function shifted(at: string, minutes: number): string {
  return toUtc(Date.parse(at) + minutes * MINUTE);
}

/** Whether the worksheet that gave this time contradicts it. */
export function isContradicted(book: Book, lab: string, at: string | undefined): boolean {
  return worksheetOf(book, lab).statuses.some((one) => one.at === at && one.corrected !== undefined);
}

/** Whether the worksheet's time `at` stands for `ours`. */
export function isCorrectedTo(book: Book, lab: string, at: string, ours: string | undefined): boolean {
  return worksheetOf(book, lab).statuses.some((one) => one.at === at && (one.corrected ?? at) === ours);
}

type Range = readonly [min: number, max: number];
const ANY: Range = [-Infinity, Infinity];

/** By how many minutes a row's time must move to be as late as its status says. */
function possibleShifts(book: Book, { lab, login, state, at, secondsLate, extension }: Status): Range {
  if (at === undefined || secondsLate === undefined || !['submitted', 'draft'].includes(state)) return ANY;
  // Moodle then counts from another date.
  const hasResit = adjustmentsOf(book, login).some((one) => one.kind === 'resit' && one.lab === lab);
  if (extension !== undefined || hasResit) return ANY;
  const rangeWith = ({ deadline: { local, timeZone } }: DueDates): Range => {
    const early = Date.parse(parseInstant(local, timeZone).value ?? '') - Date.parse(at);
    const minutes = (seconds: number): number => Math.floor((early + seconds * 1000) / MINUTE);
    return [minutes(secondsLate.min ?? -Infinity), minutes(secondsLate.max)];
  };
  // Her section or our extension may be an override in Moodle, which the status doesn't name.
  const ranges = [book.datesOf(login, lab), ...sectionDatesOf(book.course, lab)].map(rangeWith);
  const distance = ([min, max]: Range): number => Math.max(0, min, -max);
  return ranges.reduce((best, range) => (distance(range) < distance(best) ? range : best));
}
