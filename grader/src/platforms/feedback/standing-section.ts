/** The top of the personal page: what doesn't pass, what a repair costs, and the student's own deadlines. */

import type { DatedCourse } from '../../course/policy/course.ts';
import { dayCount, plainTime } from '../../course/policy/dates.ts';
import { hasGradedLabs, type LabGrade } from '../../course/policy/grades/lab-grade.ts';
import { requiredExam } from '../../course/policy/grades/outlook.ts';
import { byLabNumber, labName } from '../../course/policy/lab-id.ts';
import { lateRuleOf } from '../../course/policy/late-rule.ts';
import { markText, passMarkOf } from '../../course/policy/pass-mark.ts';
import { Rational } from '../../course/policy/rational.ts';
import { freeDaysUsed, type Repair, repairsOf, rivalsOf } from '../../course/policy/what-if/repairs.ts';
import { formatDate } from '../../course/rules/rules.ts';
import { counted } from '../../plain-text.ts';
import { hasRepository } from '../../term/gradebook/age/sources.ts';
import type { Book } from '../../term/gradebook/book/book.ts';
import type { StudentEntry, StudentLabEntry } from '../../term/gradebook/term.ts';
import {
  hasCosts,
  hasPassedLabs,
  isFailing,
  isVerdict,
  type Known,
  knownTo,
  type Notice,
  noticeOf,
} from '../../term/status/notices.ts';
import { costsPoints, pointsText, repairTable, shortTime } from './repair-table.ts';
import { verdictText } from './verdict-text.ts';

export const LOST_TO_DAYS: Readonly<Record<Known['lost'], readonly string[]>> = {
  no: [],
  perhaps: ['If your last submissions count with all their late days, those fail the labs. Talk to us.'],
  yes: ["With your late days, you don't pass the labs. Talk to us."],
};

const LIST = new Intl.ListFormat('en-GB');

/** The repairs of one lab, and the other failed labs that they allow for. */
interface Offer {
  readonly one: StudentLabEntry;
  readonly repairs: readonly Repair[];
  readonly rivals: readonly string[];
}

/** Paragraphs of Markdown. They don't depend on today's date, so they stay true until a fact changes. */
export function standingSection(book: Book, student: StudentEntry): string[] {
  const known = knownTo(book, student);
  const latest = student.labs.findLast(({ score }) => score.released?.points !== undefined);
  const failed = student.labs.flatMap((one) => (isFailing(noticeOf(book, one)) ? one.work.lab : []));
  const labs: string[] = [];
  let total: string[] = [];
  for (const one of student.labs) {
    const notice = noticeOf(book, one);
    if (notice) labs.push(verdictText(book, one, notice, known));
    if (isVerdict(notice)) labs.push(...latenessText(known.grade, one.work.lab));
    // More points in a passed lab may outweigh another late day.
    if (!(notice ? hasCosts(notice) : known.lost === 'yes' && one === latest)) continue;
    const rivals = rivalsOf(book.course, known.record, one.work.lab, failed);
    const offer = { one, rivals, repairs: repairsOf(book.course, known.record, one.work.lab, rivals) };
    labs.push(...repairBlocks(book, known.grade, offer, notice));
    if (isFailing(notice)) total = totalBlocks(book, offer);
  }
  const deadlines = student.labs.map(({ assessment: { lab, dueDates, exemption } }) => {
    const due = `${plainTime(dueDates.deadline.local)}${dueDates.extension ? ' (your extension)' : ''}`;
    return `- ${labName(lab)}: ${exemption ? 'exempt' : due}`;
  });
  if (book.course.oralExam) deadlines.push(`- Oral exam: ${formatDate(book.course.oralExam)}`);
  const isAssumed =
    book.course.counts === 'best' && student.labs.some((one) => !one.release && noticeOf(book, one));
  const days = [
    ...daysText(book.course, known.grade).filter((text) => !labs.some((block) => block.includes(text))),
    ...(student.labs.some((one) => noticeOf(book, one)?.state === 'held')
      ? ["Late days of work without a result aren't counted yet."]
      : []),
    ...(isAssumed
      ? ['Until a lab is released, this page assumes that your last submission is the best.']
      : []),
  ];
  return [
    ...outcomeText(book, student, known).map((text) => `**${text}**`),
    ...labs,
    ...total,
    '## Your deadlines',
    deadlines.join('\n'),
    days.join(' '),
  ].filter((text) => text !== '');
}

function outcomeText(book: Book, student: StudentEntry, { lost }: Known): readonly string[] {
  if (requiredExam(book.course, student.grades) === 'missed')
    return ["Your absence from the oral exam is final, so you don't pass the labs."];
  return hasPassedLabs(book, student) ? ['You have passed the labs.'] : LOST_TO_DAYS[lost];
}

function latenessText({ labs }: LabGrade, lab: string): string[] {
  const { days = 0, free = 0 } = labs.find((line) => line.lab === lab)?.ledger ?? {};
  const used = free > 0 ? `, and uses ${counted(free, 'free slip day')}` : '';
  return days === 0 ? [] : [`${labName(lab)} counts as ${dayCount(days)} late${used}.`];
}

function daysText(course: DatedCourse, grade: LabGrade): string[] {
  const deduction = `Late days take ${pointsText(grade.slipCost)} in total off your lab grade, which must be ${markText(passMarkOf(course))}.`;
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

function tableOf(book: Book, { work }: StudentLabEntry, repairs: readonly Repair[]): string {
  return repairTable(book.course, repairs, hasRepository(book, work) ? 'push' : 'submit');
}

function namesOf({ one, rivals }: Offer): string {
  return LIST.format([one.work.lab, ...rivals].sort(byLabNumber).map((lab) => labName(lab)));
}

function totalBlocks(book: Book, offer: Offer): string[] {
  const totals = offer.repairs.flatMap(({ together }) => together ?? []);
  return totals.length === 0
    ? []
    : [`## Repairing ${namesOf(offer)} together`, tableOf(book, offer.one, totals)];
}

function repairBlocks(book: Book, grade: LabGrade, offer: Offer, notice: Notice | undefined): string[] {
  const { course } = book;
  const { one, repairs, rivals } = offer;
  const { lab, windows, dueDates, resits } = one.assessment;
  const last = repairs.at(-1);
  const isOpen = notice?.state === 'open';
  const due = isOpen
    ? [`Your deadline is ${plainTime(resits.at(-1)?.until ?? dueDates.deadline.local)}.`]
    : [];
  const isShared = rivals.length > 0;
  if (last === undefined) {
    if (notice === undefined) return [];
    const why =
      course.slipDays.maxLateDays === 0
        ? "Late work isn't accepted."
        : `Later work${isShared ? ` in ${namesOf(offer)}` : ''} would cost so much that you can't pass the labs.`;
    return [[...due, `${why}${isOpen ? '' : ' Talk to us.'}`].join(' ')];
  }
  const end = shortTime(course, last.by);
  const firstCostly = repairs.findIndex((repair) => costsPoints(course, repair.together ?? repair));
  const lastFree = repairs[firstCostly - 1];
  const lead = [
    ...due,
    ...(lastFree ? [`A repair by ${shortTime(course, lastFree.by)} costs no points.`] : []),
    ...(isOpen
      ? [`If it needs a repair, you have until ${end}.`]
      : [`You can ${notice ? 'repair it' : `improve ${labName(lab)}`} until ${end}.`]),
    ...freeDaysText(course, grade),
    ...(one.work.members.length > 1 ? ['Late work costs each member their own days.'] : []),
    ...(isShared
      ? [`${namesOf(offer)} share your late days, so this table holds only if you repair this lab first.`]
      : []),
    ...(lateRuleOf(course, lab)?.fails === 'reduced' ? ['The score after the deduction must pass.'] : []),
  ];
  const isClosed = windows.every((window) => window.end.epochMilliseconds <= last.by.epochMilliseconds);
  return [
    lead.join(' '),
    tableOf(book, one, repairs),
    isClosed
      ? `After ${end}, no work is accepted.`
      : `After ${end}, ${isShared ? `repairing ${namesOf(offer)}` : 'a repair'} costs so much that you can't pass the labs, even with full points. Talk to us before then.`,
  ];
}
