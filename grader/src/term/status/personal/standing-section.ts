/** The top of the personal page: her outcome, each lab that isn't released as passed, her deadlines, and her late days. */

import type { DatedCourse } from '../../../course/policy/course.ts';
import { dayCount, plainTime } from '../../../course/policy/dates.ts';
import { hasGradedLabs, type LabGrade } from '../../../course/policy/grades/lab-grade.ts';
import { requiredExam } from '../../../course/policy/grades/outlook.ts';
import { labName } from '../../../course/policy/lab-id.ts';
import { markText, passMarkOf } from '../../../course/policy/pass-mark.ts';
import { Rational } from '../../../course/policy/rational.ts';
import { freeDaysUsed } from '../../../course/policy/what-if/repairs.ts';
import { formatDate } from '../../../course/rules/rules.ts';
import { formatCount } from '../../../plain-text.ts';
import {
  type Book,
  editedRules,
  knowsDeadline,
  type StudentEntry,
  type StudentLabEntry,
  waitsForRules,
} from '../../gradebook/gradebook.ts';
import { hasPassedLabs, type Known, knownTo } from './known.ts';
import { hasOffer } from './last-chance.ts';
import { lateWorkText } from './late-work-text.ts';
import { loadErrorText } from './load-errors.ts';
import { isVerdict, noticeOf } from './notices.ts';
import { repairSection } from './repair-section.ts';
import { pointsText } from './repair-table.ts';
import { usedDays, usedDaysText } from './used-days.ts';
import { verdictText } from './verdict-text.ts';

export const LOST_TO_DAYS: Readonly<Record<Known['lost'], readonly string[]>> = {
  no: [],
  perhaps: ['If your last submissions count with all their late days, those fail the labs. Talk to us.'],
  yes: ["With your late days, you don't pass the labs. Talk to us."],
};

/** Paragraphs of Markdown. */
export function standingSection(book: Book, student: StudentEntry): string[] {
  if (editedRules(book).waitingLabs.length > 0) return verdictsOnly(book, student);
  const known = knownTo(book, student);
  return [
    ...outcomeText(book, student, known).map((text) => `**${text}**`),
    ...student.labs.flatMap((one) => labBlocks(book, student, one)),
    '## Your deadlines',
    deadlineList(book, student),
    [...daysText(book.course, known.grade), ...caveats(book, student)].join(' '),
  ].filter((text) => text !== '');
}

/** While a lab waits for an answer about its dates, the late days that all labs share are unknown. */
function verdictsOnly(book: Book, student: StudentEntry): string[] {
  const verdicts = student.labs.flatMap((one) => {
    if (waitsForRules(book, one.work.lab)) return [];
    const notice = noticeOf(book, one);
    return [
      ...(notice ? [verdictText(book, one, notice, knownTo(book, student))] : []),
      ...loadErrorText(book, [one]),
      ...lateWorkText(book, [one]),
    ];
  });
  return [
    ...verdicts,
    'We are reviewing a change to the dates or rules. Your deadlines and the costs of a repair follow after that, but late days still count.',
  ];
}

function labBlocks(book: Book, student: StudentEntry, one: StudentLabEntry): string[] {
  const { lab, resits, dueDates } = one.assessment;
  const known = knownTo(book, student);
  const notice = noticeOf(book, one);
  const blocks = notice ? [verdictText(book, one, notice, known)] : [];
  if (notice?.state === 'open' && knowsDeadline(book, one.login, lab))
    blocks.push(`Your deadline is ${plainTime(resits.at(-1)?.until ?? dueDates.deadline.local)}.`);
  blocks.push(...loadErrorText(book, [one]));
  const used = usedDays(book, one);
  // After a release, the table of scores has only the late days of the work that counts.
  if (notice || used?.canGoBack || book.course.counts === 'best')
    blocks.push(...usedDaysText(book, used, true));
  if (isVerdict(notice)) blocks.push(...latenessText(known.grade, lab));
  blocks.push(...lateWorkText(book, [one]));
  if (hasOffer(book, student, one)) blocks.push(...repairSection(book, student, one));
  // Both late days and branches come with the rule for going back.
  return [...new Set(blocks)];
}

function deadlineList(book: Book, { labs }: StudentEntry): string {
  const { course } = book;
  const lines = labs.map((one) => `- ${labName(one.work.lab)}: ${deadlineText(book, one)}`);
  if (course.oralExam) lines.push(`- Oral exam: ${formatDate(course.oralExam)}`);
  return lines.join('\n');
}

function deadlineText(
  book: Book,
  { login, assessment: { lab, dueDates, exemption } }: StudentLabEntry,
): string {
  if (exemption) return 'exempt';
  if (!knowsDeadline(book, login, lab))
    return 'depends on a section that is missing in our list. Talk to us.';
  const { deadline, extension } = dueDates;
  const remark = extension?.isOfPartner ? ' (extended for your group)' : ' (your extension)';
  return plainTime(deadline.local) + (extension ? remark : '');
}

function outcomeText(book: Book, student: StudentEntry, { lost }: Known): readonly string[] {
  if (requiredExam(book.course, student.grades) === 'missed')
    return ["Your absence from the oral exam is final, so you don't pass the labs."];
  return hasPassedLabs(book, student) ? ['You have passed the labs.'] : LOST_TO_DAYS[lost];
}

function latenessText({ labs }: LabGrade, lab: string): string[] {
  const { days = 0, free = 0 } = labs.find((line) => line.lab === lab)?.ledger ?? {};
  const used = free > 0 ? `, and uses ${formatCount(free, 'free slip day')}` : '';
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
    : [`You have ${formatCount(left, 'free slip day')}${left < free ? ' left' : ''} for the whole term.`];
}

/** Why the late days on this page may still change. */
function caveats(book: Book, { labs }: StudentEntry): string[] {
  const texts: string[] = [];
  if (labs.some((one) => noticeOf(book, one)?.state === 'held'))
    texts.push("Late days of work without a score aren't counted yet.");
  if (book.course.counts === 'best' && labs.some((one) => !one.release && noticeOf(book, one)))
    texts.push('Until a lab is released, this page assumes that your last submission is the best.');
  return texts;
}
