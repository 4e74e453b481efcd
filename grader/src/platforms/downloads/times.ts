/** When an upload was made. No date of a file counts. */

import { sectionDatesOf } from '../../course/policy/grades/due-dates.ts';
import { lastInstant } from '../../course/policy/lateness.ts';
import { isBy } from '../../course/policy/submissions.ts';
import { type ParsedTime, parseArrival, parseInstant, parseLocalTime } from '../../files/times.ts';
import {
  type Book,
  knowsDeadline,
  seenIn,
  type UploadNote,
  wasCompleted,
  whyImpossible,
} from '../../term/gradebook/gradebook.ts';
import type { Author } from './authors.ts';
import type { Found } from './found.ts';

export interface Time extends Pick<UploadNote, 'times' | 'at' | 'isTimeAssumed'> {
  /** It has no time, but a person can say that it was on time. */
  readonly mayBeOnTime?: boolean;
}

const NO_TIME: Time = { times: [], at: undefined, isTimeAssumed: false };

/** A time that staff have written, in UTC. Moodle's worksheet never has offsets, not even in an hour that the clocks repeat. */
export function possibleTime(book: Book, lab: string, text: string, isOfWorksheet = false): ParsedTime {
  const { timeZone } = book.course;
  const parsed = (isOfWorksheet ? parseInstant : parseArrival)(text, timeZone);
  if (parsed.value === undefined) return parsed;
  const why = whyImpossible(book, lab, parsed.value);
  const advice = isOfWorksheet ? `your Moodle profile must have the time zone ${timeZone}` : 'check its date';
  const problem = parseLocalTime(text, timeZone).problem ?? (why && `"${text}" ${why}; ${advice}`);
  return problem === undefined ? parsed : { problem };
}

/** The distinct times that `--times` has for an author. */
export function givenTimes(book: Book, lab: string, { rows, work }: Author, errors: Set<string>): string[] {
  const times = rows.flatMap(({ id, time, source }) => {
    if (time === '') return [];
    const { value, problem } = possibleTime(book, lab, time, id !== '');
    if (problem !== undefined && work !== undefined) errors.add(`${source}: ${problem}`);
    return value ?? [];
  });
  return [...new Set(times)].sort();
}

/** The first download that had an upload. */
export type Sighting = Readonly<Record<'seenIn' | 'seenAt' | 'collectedAt', string>>;

interface Evidence extends Sighting {
  /** Of the download that is collected now. */
  readonly hash: string;
  readonly given: readonly string[];
  /** A person says that it was on time. */
  readonly isVouched: boolean;
}

/** An upload gets a time only if exactly one is possible. Without a time, the student is held back. */
export function decideTime(
  book: Book,
  lab: string,
  { upload, author: { work, unassigned }, isPunctual, namesLab }: Found,
  { hash: current, given, seenIn: first, seenAt, isVouched }: Evidence,
): Time {
  const { course, datesOf, adjustments } = book;
  const logins = work?.members ?? unassigned?.candidates ?? [];
  // Canvas may call an upload late as soon as the first section is due.
  const [{ usual }] = sectionDatesOf(course, lab);
  // Punctual work must stay so when staff fill in a student's section.
  const deadlines = (work?.members ?? []).map((login) =>
    knowsDeadline(book, login, lab) ? datesOf(login, lab).deadline.local : usual.local,
  );
  const due = parseInstant(deadlines.sort()[0] ?? usual.local, course.timeZone).value ?? seenAt;
  const own = seenIn(book).of(lab, work?.owner ?? '');
  const missed = [...seenIn(book).of(lab, ''), ...own].filter(
    ({ what, hash, at }) =>
      what === 'download' &&
      hash !== first &&
      hash !== current &&
      at &&
      isBefore(due, at) &&
      !isBefore(seenAt, at),
  );
  const mayBeResit = adjustments.some(
    (one) => one.kind === 'resit' && one.lab === lab && logins.includes(one.login),
  );
  const needsTime =
    mayBeResit ||
    wasCompleted(book, lab, logins, seenAt) ||
    missed.some(({ hash }) => own.some((line) => line.hash === hash));
  const isMarkBelieved = isPunctual && !needsTime && missed.length === 0;

  if (given.length > 0) {
    const possible = given.filter(
      (at) =>
        !isBefore(seenAt, at) &&
        !(upload.isLate && isBy(at, lastInstant({ ...usual, graceMinutes: 0 }))) &&
        !(isMarkBelieved && !namesLab && isBefore(due, at)),
    );
    const times = possible.length > 0 ? possible : [...given];
    return { times, at: possible.length === 1 ? possible[0] : undefined, isTimeAssumed: false };
  }
  if (upload.platform === 'Moodle' || upload.isLate || needsTime) return NO_TIME;
  if (!isBefore(due, seenAt)) return { times: [], at: seenAt, isTimeAssumed: true };
  return isMarkBelieved || isVouched
    ? { times: [], at: due, isTimeAssumed: true }
    : { ...NO_TIME, mayBeOnTime: true };
}

export function isBefore(a: string, b: string): boolean {
  return Date.parse(a) < Date.parse(b);
}
