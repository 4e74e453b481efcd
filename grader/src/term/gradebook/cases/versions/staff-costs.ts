/** Staff are asked before their own action costs a student points: a carried-over score, or a push from outside the group. */

import { FULL_POINTS } from '../../../../course/catalogue.ts';
import { dayCount, localTime } from '../../../../course/policy/dates.ts';
import { daysLateOf, gradesOf, type StudentRecord } from '../../../../course/policy/grades/grades.ts';
import { daysLate } from '../../../../course/policy/lateness.ts';
import type { Submission } from '../../../../course/policy/submissions.ts';
import { betterWork, isBetter, outcomeIn } from '../../../../course/policy/what-if/better-work.ts';
import { isInWindow } from '../../../../course/policy/windows.ts';
import type { Book } from '../../facts/book/book.ts';
import { wasEverMember } from '../../facts/book/membership.ts';
import { type StudentLab, studentLab } from '../../grades/student-lab.ts';
import type { Found } from '../finding.ts';
import type { Remedy } from '../remedy.ts';
import { formatVersion, rowName } from '../version-text.ts';
import { betterVersions, rivalsOf } from './other-work.ts';
import { unknownVersion } from './versions.ts';

/** A carried-over score replaces all work of this term, which may be better. Work that is not graded yet is graded first. */
export function hiddenWork(one: StudentLab, book: Book): Found[] {
  const { login, assessment, work } = one;
  const carried = assessment.adjustment.rows.findLast(({ kind }) => kind === 'carried-over');
  if (carried === undefined || assessment.exemption !== undefined) return [];
  if (work.pushes.length + work.submissions.length === 0 || Number(carried.value) >= FULL_POINTS) return [];

  const { course } = book;
  const record = book.recordOf(login);
  const uncarried: StudentRecord = {
    ...record,
    adjustments: record.adjustments.filter(({ lab, kind }) => lab !== work.lab || kind !== 'carried-over'),
  };
  const without = studentLab(book, login, work.lab, gradesOf(course, uncarried));
  const isWorse = (commit: string | undefined): boolean =>
    work.submissions.some(({ first, points }) => first.commit === commit && points <= Number(carried.value));
  const unknown = unknownVersion(without, book).filter(({ subject }) => !isWorse(subject));
  if (unknown.length > 0) return unknown;

  const rivals = rivalsOf(without, book).flatMap(([{ submission }]) => submission ?? []);
  const [best = outcomeIn(course, uncarried, work.lab)] = betterWork(course, uncarried, work.lab, rivals);
  if (best.submission === undefined || !isBetter(best, outcomeIn(course, record, work.lab))) return [];
  const { days } = best.own.line.ledger;
  const text =
    `the carried-over score of ${carried.value} (${carried.source}) hides better work: ` +
    formatVersion(book, work, best.submission) +
    (days === 0 ? '' : ` and costs ${dayCount(days)}`);
  const remedies: Remedy[] = [
    { type: 'revoke', id: carried.id, label: `Revoke the carried-over ${carried.value}` },
    { type: 'confirm', label: `Keep the carried-over ${carried.value}` },
  ];
  return [{ kind: 'cost-of-staff', subject: `${carried.id} ${best.submission.points}`, text, remedies }];
}

/** Asks whether the work that counts is the right one. If an outsider made it late, that is part of the same question. */
export function doubtfulVersions(one: StudentLab, book: Book): Found[] {
  const better = betterVersions(one, book);
  const late = outsidePush(one, book);
  if (late === undefined) return better;
  const [other] = better;
  if (other === undefined) return [late];
  const choices = (other.remedies ?? []).filter(({ type }) => type === 'choose');
  return [
    {
      ...late,
      subject: `${late.subject} ${other.subject}`,
      text: `${late.text}; ${other.text}`,
      textForStudent: `${late.textForStudent}; ${other.text}`,
      remedies: [...choices, ...(late.remedies ?? [])],
    },
  ];
}

/** Undefined unless the newest code of the late work came from outside the group, on a later day than the group's own. */
function outsidePush(one: StudentLab, book: Book): Found | undefined {
  const { assessment, work } = one;
  if (assessment.line.ledger.days === 0) return undefined;
  const arrival = lateSubmission(one)?.arrival;
  const row = work.pushes.find(
    ({ submittedAt, writtenAt = submittedAt }) =>
      submittedAt === arrival?.at && writtenAt === arrival?.writtenAt,
  );
  if (row?.writtenBy === undefined || wasEverMember(book, work, row.writtenBy)) return undefined;
  const { commit, writtenBy, ownWorkAt } = row;
  const ownDays = ownWorkAt === undefined ? 0 : daysLate(assessment.dueDates.deadline, ownWorkAt);
  const days = Math.min(assessment.daysLate - ownDays, assessment.line.ledger.days);
  if (days <= 0) return undefined;
  const textWith = (pusher: string): string =>
    `${pusher} pushed code that is part of ${rowName(book, row)}, which costs ${work.owner} ${dayCount(days)}`;
  const label =
    ownWorkAt === undefined
      ? 'Enter when the work was ready'
      : `Count it as of the last own push, ${localTime(ownWorkAt, book.course.timeZone)}`;
  return {
    kind: 'cost-of-staff',
    subject: commit,
    text: textWith(`${writtenBy}, who is not a member,`),
    textForStudent: textWith('someone who is not a member'),
    remedies: [
      { type: 'time', commit, at: ownWorkAt, label },
      { type: 'confirm', label: `Charge the ${dayCount(days)}` },
    ],
  };
}

/** The submission whose late days are charged. In a resit, that is one of the first attempt. */
function lateSubmission({ assessment }: StudentLab): Submission | undefined {
  const { counted, resit, submissions, windows, dueDates } = assessment;
  if (resit === undefined) return counted.submission;
  return submissions.findLast(
    (one) => isInWindow(windows[0], one.arrival) && daysLateOf(dueDates, one) === assessment.daysLate,
  );
}
