/** The top of the personal page: what doesn't pass, what a repair costs, and the student's own deadlines. */

import type { DatedCourse } from '../../course/policy/course.ts';
import { plainTime } from '../../course/policy/dates.ts';
import { hasGradedLabs, type LabGrade } from '../../course/policy/lab-grade.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { lateRuleOf } from '../../course/policy/late-rule.ts';
import { markText, passMarkOf } from '../../course/policy/pass-mark.ts';
import { Rational } from '../../course/policy/rational.ts';
import { freeDaysUsed, isLostToDays, repairsOf } from '../../course/policy/repairs.ts';
import { counted } from '../../plain-text.ts';
import { hasRepository } from '../../term/gradebook/age/sources.ts';
import type { Book } from '../../term/gradebook/book/book.ts';
import type { StudentEntry, StudentLabEntry } from '../../term/gradebook/term.ts';
import { type Known, knownTo, type Notice, noticeOf } from '../../term/status/notices.ts';
import { pointsText, repairTable, shortTime } from './repair-table.ts';
import { verdictText } from './verdict-text.ts';

export const LOST_TO_DAYS = "With your late days, you don't pass the labs. Talk to us.";

/** Paragraphs of Markdown. They don't depend on today's date, so they stay true until a fact changes. */
export function standingSection(book: Book, student: StudentEntry): string[] {
  const known = knownTo(book, student);
  const isLost = isLostToDays(book.course, known.grade);
  const latest = student.labs.findLast(({ score }) => score.released?.points !== undefined);
  const labs = student.labs.flatMap((one) => {
    const notice = noticeOf(book, one);
    // More points in a passed lab may outweigh another late day.
    if (notice === undefined) return isLost && one === latest ? repairBlocks(book, known, one) : [];
    return [
      verdictText(book, one, notice),
      ...(hasCosts(notice) ? repairBlocks(book, known, one, notice) : []),
    ];
  });
  if (student.labs.filter((one) => hasCosts(noticeOf(book, one))).length > 1)
    labs.push(
      'These costs and dates are for repairing one lab. If you repair several, their late days add up.',
    );
  const deadlines = student.labs.map(({ assessment: { lab, dueDates, exemption } }) => {
    const due = `${plainTime(dueDates.deadline.local)}${dueDates.extension ? ' (your extension)' : ''}`;
    return `- ${labName(lab)}: ${exemption ? 'exempt' : due}`;
  });
  const isAssumed =
    book.course.counts === 'best' && student.labs.some((one) => !one.release && noticeOf(book, one));
  const days = [
    ...daysText(book.course, known.grade),
    ...(isAssumed
      ? ['Until a lab is released, this page assumes that your last submission is the best.']
      : []),
  ];
  return [
    ...(isLost ? [`**${LOST_TO_DAYS}**`] : []),
    ...labs,
    '## Your deadlines',
    deadlines.join('\n'),
    days.join(' '),
  ].filter((text) => text !== '');
}

function hasCosts(notice: Notice | undefined): boolean {
  return notice?.state === 'open' || notice?.state === 'fails' || notice?.state === 'failed';
}

function daysText(course: DatedCourse, grade: LabGrade): string[] {
  const deduction = `Late days take ${pointsText(grade.slipCost)} off your lab grade, which must be ${markText(passMarkOf(course))}.`;
  return [
    ...freeDaysText(course, grade),
    ...(hasGradedLabs(course) && grade.slipCost.exceeds(Rational.ZERO) ? [deduction] : []),
  ];
}

function freeDaysText({ slipDays: { free } }: DatedCourse, grade: LabGrade): string[] {
  const left = free - freeDaysUsed(grade);
  return free === 0
    ? []
    : [`You have ${counted(left, 'free slip day')}${left < free ? ' left' : ''} for the whole term.`];
}

function whyNoRepair(course: DatedCourse, { labs }: LabGrade, lab: string): string {
  if (course.slipDays.maxLateDays === 0) return "Late work isn't accepted.";
  return labs.some((line) => line.lab === lab && line.isOutOfDays)
    ? 'Your last submission has too many late days to pass, whatever its points.'
    : "Later work would cost so much that you can't pass the labs.";
}

function repairBlocks(
  book: Book,
  { record, grade }: Known,
  { assessment, work }: StudentLabEntry,
  notice?: Notice,
): string[] {
  const { course } = book;
  const { lab, windows, dueDates } = assessment;
  const repairs = repairsOf(course, record, lab);
  const last = repairs.at(-1);
  const isOpen = notice?.state === 'open';
  const due = isOpen ? [`Your deadline is ${plainTime(dueDates.deadline.local)}.`] : [];
  if (last === undefined) {
    if (notice === undefined) return [];
    const why = whyNoRepair(course, grade, lab);
    return [[...due, `${why}${isOpen ? '' : ' Talk to us.'}`].join(' ')];
  }
  const end = shortTime(course, last.by);
  const lead = [
    ...(isOpen
      ? [...due, `If it needs a repair, you have until ${end}.`]
      : [`You can ${notice ? 'repair it' : `improve ${labName(lab)}`} until ${end}.`]),
    ...freeDaysText(course, grade),
    ...(lateRuleOf(course, lab)?.fails === 'reduced' ? ['The score after the deduction must pass.'] : []),
  ];
  const isClosed = windows.every((one) => one.end.epochMilliseconds <= last.by.epochMilliseconds);
  return [
    lead.join(' '),
    repairTable(course, repairs, hasRepository(book, work) ? 'push' : 'submit'),
    isClosed
      ? `After ${end}, no work is accepted.`
      : `After ${end}, a repair costs so much that you can't pass the labs, even with full points. Talk to us before then.`,
  ];
}
