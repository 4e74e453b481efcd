/** `slip` prints a student's late days so far, and for each lab the table of repairs from the student's own page. */

import { Temporal } from 'temporal-polyfill';
import { lastAdjustment } from '../../../course/policy/adjustments.ts';
import type { DatedCourse } from '../../../course/policy/course.ts';
import { dayCount, localTime, plainTime } from '../../../course/policy/dates.ts';
import { freeDaysLeft, gradesOf } from '../../../course/policy/grades/grades.ts';
import { isPractice } from '../../../course/policy/grades/lab-grade.ts';
import { labName } from '../../../course/policy/lab-id.ts';
import { lastInstant } from '../../../course/policy/lateness.ts';
import { isBy } from '../../../course/policy/submissions.ts';
import { offerFor } from '../../../course/policy/what-if/repairs.ts';
import { parseInstant } from '../../../files/times.ts';
import { plainText } from '../../../plain-text.ts';
import {
  type Book,
  findStudent,
  knowsDeadline,
  ledgerText,
  openBook,
  releaseFor,
} from '../../../term/gradebook/gradebook.ts';
import { explainedTable, whyNoRepair } from '../../../term/status/personal/repair-table.ts';
import { UsageError } from '../../../usage-error.ts';

export function slipCommand(
  course: DatedCourse,
  folder: string,
  login: string,
  at: string | undefined,
): number {
  const now = at === undefined ? Temporal.Now.instant() : parseTime(at, course.timeZone);
  console.log(slipText(openBook(folder, course), login, now).join('\n'));
  return 0;
}

/** The output of `npm run slip`. Throws `UsageError` for an unknown student. */
export function slipText(book: Book, login: string, now: Temporal.Instant): string[] {
  const { course } = book;
  const student = findStudent(book, login);
  const record = book.recordOf(student.login);
  return [
    `${plainText(student.name)} (${student.login})`,
    '',
    ...ledgerText(course, gradesOf(course, record), book.releases),
    '',
    `Cost of submitting late after ${localTime(now, course.timeZone)}, as on the student's page, but including scores that are not released:`,
    ...course.labs.flatMap(({ id, title }) => [
      '',
      `${labName(id)}: ${title}, due ${plainTime(book.datesOf(student.login, id).deadline.local)}`,
      ...costLines(book, student.login, id, now).map((line) => `  ${line}`),
      ...partnerLines(book, id, student.login),
    ]),
  ];
}

function costLines(book: Book, login: string, lab: string, now: Temporal.Instant): string[] {
  const { course } = book;
  const record = book.recordOf(login);
  const { labs } = gradesOf(course, record);
  const own = labs.find((one) => one.lab === lab);
  if (own === undefined || own.exemption !== undefined) return ['exempt'];
  if (!knowsDeadline(book, login, lab))
    return ['This date is not certain: correct the column section of the roster.'];
  if (isPractice(course, lab))
    return [`practice: ${course.slipDays.free === 0 ? 'late days cost nothing' : 'uses no slip days'}`];
  if (lastAdjustment(own).setTo !== undefined) return ['staff have fixed the score'];
  if (!own.windows.some(({ end }) => isBy(now.toString(), end))) return ['submissions are closed'];
  // A lab without a result may only wait to be collected or graded.
  const failed = labs.filter(
    ({ lab: id, line, dueDates }) =>
      !line.passed &&
      !isPractice(course, id) &&
      !isBy(now.toString(), lastInstant(dueDates.deadline)) &&
      (line.work.kind === 'handed-in' || releaseFor(book.releases, id, login) !== undefined),
  );
  const offer = offerFor(
    course,
    record,
    lab,
    failed.map((one) => one.lab),
    now.toString(),
  );
  const repairs = offer.repairs.filter(({ by }) => isBy(now.toString(), by));
  if (repairs.length === 0 && own.line.passed)
    return ['The submission has enough points. No late work could replace it and still pass the labs.'];
  if (repairs.length === 0 && isBy(now.toString(), lastInstant(own.dueDates.deadline)))
    return [`Work by the deadline costs nothing. ${whyNoRepair(course, lab, offer)}`];
  if (repairs.length === 0) return [whyNoRepair(course, lab, offer)];
  return [
    ...explainedTable(course, record, lab, { ...offer, repairs }, 'submit').flatMap((text) =>
      text.split('\n'),
    ),
    ...(own.choice ? [`A new push doesn't count while ${own.choice.source} chooses a commit.`] : []),
  ];
}

function partnerLines({ workOf, course, recordOf }: Book, lab: string, login: string): string[] {
  const group = workOf(login).find((one) => one.lab === lab);
  const partners = group?.members.filter((one) => one !== login) ?? [];
  if (course.slipDays.free === 0)
    return partners.length === 0 ? [] : ['  Late days are charged to each member of the group.'];
  return partners.map((partner) => {
    const left = freeDaysLeft(course, gradesOf(course, recordOf(partner)));
    return `  ${partner}, in the same group, has ${dayCount(left)} left. Late days are charged to each member.`;
  });
}

/** Parses a time with an offset, or a local time. */
function parseTime(text: string, timeZone: string): Temporal.Instant {
  const { value, problem } = parseInstant(text, timeZone);
  if (value === undefined) throw new UsageError(`--at requires a time: ${problem}.`);
  return Temporal.Instant.from(value);
}
