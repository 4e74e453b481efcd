/** Refuses a resit that could not count or would count copied work, and a sanction that would cancel a resit unnoticed. */
import { type Adjustment, isSanction } from '../../../course/policy/adjustments.ts';
import { localTime } from '../../../course/policy/dates.ts';
import { isChosen } from '../../../course/policy/grades/choice.ts';
import type { LabAssessment } from '../../../course/policy/grades/grades.ts';
import { lastInstant } from '../../../course/policy/lateness.ts';
import { recordedAt } from '../../../course/policy/recorded-order.ts';
import { parseResit } from '../../../course/policy/resits.ts';
import { isBy, lastPushed, type Submission } from '../../../course/policy/submissions.ts';
import { isInWindow } from '../../../course/policy/windows.ts';
import { parseLocalTime } from '../../../files/times.ts';
import type { Book } from '../facts/book/book.ts';
import { timesOf } from '../facts/tables/submissions.ts';
import { studentLab } from '../grades/student-lab.ts';

type Row = Pick<Adjustment, 'lab' | 'value' | 'at'>;

export function resitErrors(book: Book, login: string, { lab = '', value, at }: Row): string[] {
  const { timeZone } = book.course;
  const { until = '', from } = parseResit(value) ?? {};
  if (until <= (from ?? parseLocalTime(at, timeZone).value ?? ''))
    return [`the resit would end at ${until}, before it begins; give its start with --from`];
  const { assessment } = studentLab(book, login, lab);
  const { dueDates, adjustment } = assessment;
  const errors: string[] = [];
  if (isBy(book.now, lastInstant({ ...dueDates.deadline, graceMinutes: 0 })))
    errors.push(`the first attempt runs until ${dueDates.deadline.local}; open the resit after that`);
  if (adjustment.isCarried)
    errors.push('the score of this lab is carried over, so a resit could not change it; revoke that first');
  const start = from === undefined ? Infinity : recordedAt({ at: from }, timeZone);
  const copied = sanctionedWork(assessment, timeZone).findLast(
    ({ arrival }) => Date.parse(arrival.at ?? '') >= start,
  );
  if (copied?.at !== undefined)
    errors.push(
      `the resit would include the work of ${localTime(copied.at, timeZone)}, whose score is fixed for misconduct; give a later --from`,
    );
  return errors;
}

/** The work that stood in each attempt when the last sanction was recorded. */
function sanctionedWork(
  { adjustment: { rows }, windows, submissions, choice }: LabAssessment,
  timeZone: string,
): Submission[] {
  const sanction = rows.findLast(isSanction);
  if (sanction === undefined) return [];
  const known = submissions.filter(
    ({ arrival }) => Date.parse(arrival.at ?? '') <= recordedAt(sanction, timeZone),
  );
  return windows
    .filter(({ resit }) => resit === undefined || rows.indexOf(resit.row) < rows.indexOf(sanction))
    .flatMap(
      (window) =>
        known.find((one) => isChosen(choice, one) && isInWindow(window, one.arrival)) ??
        lastPushed(known, window)?.submission ??
        [],
    );
}

/** A sanction fixes the score of the resits before it. It can't be about one that has no work yet. */
export function sanctionErrors(book: Book, login: string, { lab = '' }: Row): string[] {
  const { assessment, work } = studentLab(book, login, lab);
  const times = [...assessment.submissions.map(({ arrival }) => arrival), ...work.ungraded.map(timesOf)];
  return assessment.resits
    .filter(({ end }) => isBy(book.now, end))
    .filter((resit) => !times.some((one) => isInWindow({ resit, end: resit.end, closes: resit.end }, one)))
    .map(
      ({ row }) =>
        `this would also fix the score of the resit of ${login}, which has no work yet; revoke ${row.id}, record the misconduct, and open the resit again`,
    );
}
