/** When an upload was made. The times of the files in a download are those of the download. */

import { sectionDatesOf } from '../../course/policy/grades/due-dates.ts';
import { lastInstant } from '../../course/policy/lateness.ts';
import { isBy } from '../../course/policy/submissions.ts';
import { parseArrival, parseInstant, parseLocalTime } from '../../files/times.ts';
import { type Book, knowsDeadline, type UploadNote, wasCompleted } from '../../term/gradebook/gradebook.ts';
import type { Author } from './authors.ts';
import type { Upload } from './layout.ts';

type Time = Pick<UploadNote, 'times' | 'at' | 'isTimeAssumed'>;

export const NO_TIME: Time = { times: [], at: undefined, isTimeAssumed: false };

/** The distinct times that `--times` has for an author, in UTC. */
export function givenTimes({ course }: Book, { rows, work }: Author, errors: Set<string>): string[] {
  const times = rows.flatMap(({ id, time, source }) => {
    if (time === '') return [];
    // Moodle's worksheet never has offsets, not even in an hour that the clocks repeat.
    const { value, problem } = (id === '' ? parseArrival : parseInstant)(time, course.timeZone);
    const error = problem ?? parseLocalTime(time, course.timeZone).problem;
    if (error !== undefined && work !== undefined) errors.add(`${source}: ${error}`);
    return error === undefined && value !== undefined ? [value] : [];
  });
  return [...new Set(times)].sort();
}

/**
 * An upload gets a time only if exactly one fits. Without a time, the student is held back. `earlierNotes` are those that earlier
 * downloads left about this very upload.
 */
export function decideTime(
  book: Book,
  lab: string,
  { platform, isLate }: Upload,
  { work, unassigned }: Author,
  given: readonly string[],
  earlierNotes: readonly UploadNote[],
): Time {
  const { course, now, datesOf, adjustments } = book;
  const logins = work?.members ?? unassigned?.candidates ?? [];
  // Canvas may call an upload late as soon as the first section is due.
  const [{ usual }] = sectionDatesOf(course, lab);
  if (given.length > 0) {
    const late = isLate ? given.filter((at) => !isBy(at, lastInstant({ ...usual, graceMinutes: 0 }))) : given;
    const times = late.length > 0 ? late : given;
    return { times: [...times], at: late.length === 1 ? late[0] : undefined, isTimeAssumed: false };
  }
  const mayBeResit = adjustments.some(
    (one) => one.kind === 'resit' && one.lab === lab && logins.includes(one.login),
  );
  // Canvas doesn't call an upload late if its student has a due date of their own.
  const isAfterEnd =
    wasCompleted(book, lab, logins) && !earlierNotes.some(({ isTimeAssumed }) => isTimeAssumed);
  // Staff are asked only about work that has an owner.
  const isUnasked = platform === 'Folder' && work === undefined;
  if (platform === 'Moodle' || isLate || mayBeResit || isAfterEnd || isUnasked) return NO_TIME;
  // Punctual work must stay so when staff fill in a student's section.
  const deadlines = (work?.members ?? []).map((login) =>
    knowsDeadline(book, login, lab) ? datesOf(login, lab).deadline.local : usual.local,
  );
  const due = parseInstant(deadlines.sort()[0] ?? usual.local, course.timeZone).value ?? now;
  return { times: [], at: Date.parse(due) < Date.parse(now) ? due : now, isTimeAssumed: true };
}
