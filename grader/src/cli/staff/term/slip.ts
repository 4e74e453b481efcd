import { Temporal } from 'temporal-polyfill';
import type { DatedCourse } from '../../../course/policy/course.ts';
import { dayCount, localTime, plainTime } from '../../../course/policy/dates.ts';
import {
  dueDatesOf,
  freeDaysLeft,
  gradesOf,
  type LabAssessment,
  type StudentRecord,
} from '../../../course/policy/grades/grades.ts';
import { isPractice } from '../../../course/policy/grades/lab-grade.ts';
import { tooLateText } from '../../../course/policy/grades/late-text.ts';
import { labName, labNumber } from '../../../course/policy/lab-id.ts';
import { Rational } from '../../../course/policy/rational.ts';
import { parseInstant } from '../../../files/times.ts';
import { plainText } from '../../../plain-text.ts';
import { type Book, findStudent, openBook } from '../../../term/gradebook/book/book.ts';
import { ledgerText } from '../../../term/gradebook/scores/ledger-text.ts';
import { type LateDay, whatIf } from '../../../term/gradebook/scores/what-if.ts';
import { UsageError } from '../../../usage-error.ts';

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
  const student = findStudent(book, login);
  const record = book.recordOf(student.login);
  return [
    `${plainText(student.name)} (${student.login})`,
    '',
    ...ledgerText(course, gradesOf(course, record), book.releases),
    '',
    `Cost of submitting after ${localTime(now, course.timeZone)}:`,
    ...course.labs.flatMap(({ id, title }) => [
      '',
      `${labName(id)}: ${title}, due ${plainTime(dueDatesOf(course, id, record.extensions).deadline.local)}`,
      ...costLines(course, record, id, now),
      ...partnerLines(book, id, student.login),
    ]),
  ];
}

function costLines(course: DatedCourse, record: StudentRecord, lab: string, now: Temporal.Instant): string[] {
  if (record.exemptions.some((one) => one.lab === lab)) return ['  exempt'];
  if (isPractice(course, lab))
    return [`  practice: ${course.slipDays.free === 0 ? 'late days cost nothing' : 'uses no slip days'}`];
  const days = whatIf(course, record, lab, now);
  const last = days.at(-1);
  const own = gradesOf(course, record).labs.find((one) => one.lab === lab);
  const closing =
    own === undefined || course.slipDays.maxLateDays === undefined
      ? []
      : [`  A push ${tooLateText(course, own.dueDates)} is ignored.`];
  if (last === undefined) return ['  submissions are closed', ...closing];
  const listed = days.slice(0, MAX_DAYS);
  const isHarmful = ({ harmfulPoints, days: late }: LateDay) => harmfulPoints !== undefined && late > 0;
  const harmful = listed.findLast(isHarmful) ?? days.findLast(isHarmful);
  const hasSubmission = own?.line.work.kind === 'handed-in';
  return [
    ...listed.map((day) => costLine(course, lab, day)),
    ...(days.length > MAX_DAYS ? ['  …', costLine(course, lab, last)] : []),
    ...closing,
    ...(hasSubmission ? replacementLines(course, own, days) : []),
    ...(harmful === undefined ? [] : warningLines(harmful, hasSubmission, course.timeZone)),
  ];
}

/** What a new push does to the submission that counts now. */
function replacementLines(course: DatedCourse, own: LabAssessment, days: readonly LateDay[]): string[] {
  if (own.choice !== undefined)
    return [`  A new push doesn't count while ${own.choice.source} chooses a commit.`];
  if (course.counts === 'best')
    return ['  A new push counts, and has this cost, only if it is the best submission.'];
  const failing = days.find(({ failedLabs }) => failedLabs.includes(own.lab));
  if (failing === undefined || !own.line.passed) return [];
  return [
    `  Warning: the current submission passes. New code that is at least ${dayCount(failing.days)} late replaces it and fails the lab.`,
  ];
}

function costLine(course: DatedCourse, lab: string, day: LateDay): string {
  const { days, until, free, extra, totalExtra, cost, maxScore, pointsToPass, failedLabs } = day;
  const end = `  until ${localTime(until, course.timeZone)}`;
  if (days === 0) return `${end}: on time`;
  const later = totalExtra > extra ? `, ${totalExtra - extra} more extra in later labs` : '';
  const charged = extra < days ? ` (${extra} charged)` : '';
  const used = course.slipDays.free === 0 ? charged : ` (${free} free, ${extra} extra${later})`;
  const bound = course.slipDays.percentPerExtraDay ? 'up to ' : '';
  const effects = [
    ...(maxScore === undefined ? [] : [`at most ${maxScore.toDecimal()} points`]),
    ...(pointsToPass === undefined ? [] : [`${pointsToPass} needed to pass`]),
    ...(cost.exceeds(Rational.ZERO) ? [`${bound}${cost.toFixed2()} off the lab grade`] : []),
    ...failedLabs.map((id) => `fails ${id === lab ? 'the lab' : `lab ${labNumber(id)}`}`),
  ];
  return `${end}: ${dayCount(days)} late${used}, ${effects.join(', ') || 'no cost'}`;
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
