/**
 * A student's term as she may know it. All costs on her page are computed from it, so they give no draft away.
 *
 * Released work counts as it was released. Newer work keeps its time but has no points, like any lab that can still get all of them.
 * Work that is held back costs no late days yet.
 */

import type { LabSubmissions, StudentRecord } from '../../../course/policy/grades/assessment.ts';
import { labResultsOf } from '../../../course/policy/grades/grades.ts';
import type { LabGrade } from '../../../course/policy/grades/lab-grade.ts';
import { lastInstant } from '../../../course/policy/lateness.ts';
import type { Submission } from '../../../course/policy/submissions.ts';
import { isLostToDays, supposedPush } from '../../../course/policy/what-if/repairs.ts';
import {
  type Book,
  editedRules,
  oncePerBook,
  pointsOf,
  type StudentEntry,
  type StudentLabEntry,
} from '../../gradebook/gradebook.ts';
import {
  hasNewWork,
  isAsReleased,
  isOpenlyHeld,
  isRequired,
  isVerdict,
  lastWork,
  noticeOf,
} from './notices.ts';

export interface Known {
  readonly record: StudentRecord;
  readonly grade: LabGrade;
  /** Whether late days fail the labs. `perhaps` if that depends on which submission will count. */
  readonly lost: 'no' | 'perhaps' | 'yes';
}

const knownIn = oncePerBook(() => new WeakMap<StudentEntry, Known>());

export function knownTo(book: Book, student: StudentEntry): Known {
  const known = knownIn(book).get(student) ?? computeKnown(book, student);
  knownIn(book).set(student, known);
  return known;
}

function computeKnown(book: Book, student: StudentEntry): Known {
  const { course } = book;
  const record = recordWith(book, student, (one) => !isOpenlyHeld(book, one));
  const { grade } = labResultsOf(course, record);
  if (!isLostToDays(course, grade) || editedRules(book).waitingLabs.length > 0)
    return { record, grade, lost: 'no' };
  const certain = labResultsOf(
    course,
    recordWith(book, student, (one) => isSureToCount(book, one)),
  );
  return { record, grade, lost: isLostToDays(course, certain.grade) ? 'yes' : 'perhaps' };
}

/** Whether her last work is graded, and no earlier work can count instead. */
function isSureToCount(book: Book, one: StudentLabEntry): boolean {
  return (
    isVerdict(noticeOf(book, one)) && (book.course.counts !== 'best' || one.assessment.submissions.length < 2)
  );
}

/** Her record without drafts. New work uses late days only in a lab that `isCharged`. */
function recordWith(
  book: Book,
  { student, labs }: StudentEntry,
  isCharged: (one: StudentLabEntry) => boolean,
): StudentRecord {
  const all = book.recordOf(student.login);
  const drafts = labs.filter((one) => !isAsReleased(one));
  const work = new Map<string, LabSubmissions>(all.work);
  for (const one of drafts) {
    const submissions = isCharged(one) && hasNewWork(book, one) ? withoutPoints(book, one) : asReleased(one);
    work.set(one.work.lab, { submissions, choice: undefined });
  }
  // A repair must overcome the adjustments that a failing verdict includes, so those stay.
  const secret = drafts.flatMap((one) => (noticeOf(book, one)?.state === 'fails' ? [] : one.work.lab));
  const adjustments = all.adjustments.filter(
    ({ lab = '', kind }) => !secret.includes(lab) || (kind !== 'points' && kind !== 'misconduct'),
  );
  return { ...all, work, adjustments };
}

function withoutPoints(book: Book, one: StudentLabEntry): readonly Submission[] {
  return lastWork(book, one).flatMap(({ arrival: { at, writtenAt } }) =>
    at ? supposedPush(at, 0, writtenAt) : [],
  );
}

/** A push with the released points and late days. Without a release, it is punctual and has no points. */
function asReleased(one: StudentLabEntry): readonly Submission[] {
  const { points, deducted, days = 0 } = one.score.released ?? {};
  const { dueDates, adjustment } = one.assessment;
  const late = days === 0 ? 0 : days + adjustment.forgivenDays;
  const asNumber = (text: string | undefined): number => Number(pointsOf({ points: text })?.toFixed2() ?? 0);
  return supposedPush(
    lastInstant({ ...dueDates.deadline, graceMinutes: 0 }, late).toString(),
    asNumber(points) + asNumber(deducted),
  );
}

/** Whether she passes the labs, with nothing but released scores. */
export function hasPassedLabs(book: Book, { labs, grades }: StudentEntry): boolean {
  return labs.every((one) => isAsReleased(one) || !isRequired(book, one)) && grades.labPartPassed === true;
}
