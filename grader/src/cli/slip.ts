import { Temporal } from 'temporal-polyfill';
import type { DatedCourse } from '../course/policy/course.ts';
import { dayCount, localTime, plainTime } from '../course/policy/dates.ts';
import { isPractice } from '../course/policy/lab-grade.ts';
import { Rational } from '../course/policy/rational.ts';
import { dueDatesOf, type StudentRecord, standingOf } from '../course/policy/standing.ts';
import { parseInstant } from '../files/times.ts';
import { type Book, findStudent, openBook } from '../gradebook/book.ts';
import { ledgerText } from '../gradebook/ledger-text.ts';
import { type LateDay, whatIf } from '../gradebook/what-if.ts';
import { plainText } from '../plain-text.ts';
import { UsageError } from '../usage-error.ts';

/** The days that are listed for a lab, besides the last one. */
const MAX_DAYS = 8;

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
  const { student, record } = findStudent(book, login);
  return [
    `${plainText(student.name)} (${student.login})`,
    '',
    ...ledgerText(course, standingOf(course, record), book.releases),
    '',
    `Cost of submitting after ${localTime(now, course.timeZone)}:`,
    ...course.labs.flatMap(({ id, title }) => [
      '',
      `Lab ${id.slice(3)}: ${title}, due ${plainTime(dueDatesOf(course, id, record.extensions).deadline.local)}`,
      ...costLines(course, record, id, now),
      ...partnerLines(book, id, student.login),
    ]),
  ];
}

function costLines(course: DatedCourse, record: StudentRecord, lab: string, now: Temporal.Instant): string[] {
  if (record.exemptions.some((one) => one.lab === lab)) return ['  exempt'];
  if (isPractice(course, lab)) return ['  practice: uses no slip days'];
  const days = whatIf(course, record, lab, now);
  const last = days.at(-1);
  if (last === undefined) return ['  submissions are closed'];
  const listed = days.slice(0, MAX_DAYS);
  const isHarmful = ({ harmfulPoints, days: late }: LateDay) => harmfulPoints !== undefined && late > 0;
  const harmful = listed.findLast(isHarmful) ?? days.findLast(isHarmful);
  const hasSubmission =
    standingOf(course, record).labs.find((one) => one.lab === lab)?.line.work.kind === 'handed-in';
  return [
    ...listed.map((day) => costLine(course, day)),
    ...(days.length > MAX_DAYS ? ['  …', costLine(course, last)] : []),
    ...(harmful === undefined ? [] : warningLines(harmful, hasSubmission, course.timeZone)),
  ];
}

function costLine(course: DatedCourse, { days, until, free, extra, totalExtra, cost }: LateDay): string {
  const end = `  until ${localTime(until, course.timeZone)}`;
  if (days === 0) return `${end}: on time`;
  const later = totalExtra > extra ? `, ${totalExtra - extra} more extra in later labs` : '';
  const price = cost.equals(Rational.ZERO) ? 'no cost' : `${cost.toFixed2()} off the lab grade`;
  return `${end}: ${dayCount(days)} late (${free} free, ${extra} extra${later}), ${price}`;
}

function warningLines(
  { harmfulPoints, until, days }: LateDay,
  hasSubmission: boolean,
  timeZone: string,
): string[] {
  const points = harmfulPoints === 100 ? 'any number of points' : `${harmfulPoints} points or fewer`;
  const alternative = hasSubmission ? 'than the current submission' : 'than without a submission';
  return [
    '  Warning: submitting late can lower the lab grade.',
    `  A submission with ${points}, ${dayCount(days)} late (${localTime(until, timeZone)}), results in a lower grade ${alternative}.`,
    ...(hasSubmission ? [] : ['  But a lab without a submission is not passed.']),
  ];
}

function partnerLines({ workOf, course, recordOf }: Book, lab: string, login: string): string[] {
  const group = workOf(login).find((one) => one.lab === lab);
  const partners = group?.members.filter((one) => one !== login) ?? [];
  return partners.flatMap((partner) => {
    const left = standingOf(course, recordOf(partner)).labs.reduce(
      (days, { line }) => days - line.ledger.free,
      course.slipDays.free,
    );
    return [
      `  ${partner}, in the same group, has ${dayCount(left)} left. Late days are charged to each member.`,
    ];
  });
}

/** Parses a time with an offset, or a local time. */
function parseTime(text: string, timeZone: string): Temporal.Instant {
  const { value, problem } = parseInstant(text, timeZone);
  if (value === undefined) throw new UsageError(`--at requires a time: ${problem}.`);
  return Temporal.Instant.from(value);
}
