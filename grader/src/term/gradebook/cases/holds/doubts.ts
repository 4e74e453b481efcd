/** The worst and the best result that a lab can still get, given its findings. */

import type { LabAssessment } from '../../../../course/policy/grades/grades.ts';
import { chargedDays, isPractice, type Work } from '../../../../course/policy/grades/lab-grade.ts';
import type { Doubt } from '../../../../course/policy/grades/outlook.ts';
import { daysLate, lastInstant } from '../../../../course/policy/lateness.ts';
import { Rational } from '../../../../course/policy/rational.ts';
import { isBy } from '../../../../course/policy/submissions.ts';
import { isInWindow } from '../../../../course/policy/windows.ts';
import type { Book } from '../../facts/book/book.ts';
import { conflictsOf } from '../../facts/book/conflicts.ts';
import { pendingRows } from '../../facts/book/pending.ts';
import { timesOf } from '../../facts/tables/submissions.ts';
import { isComplete, isUncollected } from '../../grades/age/sources.ts';
import type { StudentLab } from '../../grades/student-lab.ts';
import type { Finding } from '../finding.ts';
import { traitsOf } from '../kinds.ts';

/** What may still become of a lab with these findings. Undefined if nothing can change it. */
export function doubtOf(book: Book, one: StudentLab, findings: readonly Finding[]): Doubt | undefined {
  const { adjustment, exemption } = one.assessment;
  const open = findings.filter(
    ({ isBlocking, kind, category }) =>
      isBlocking || (category !== 'note' && traitsOf(kind).canChangeReleased),
  );
  if (exemption !== undefined || (adjustment.isCarried && open.length === 0)) return undefined;
  if (canSubmit(book, one, open) && !isComplete(book, one))
    return anyResult(book, one, open, [one.assessment.dueDates.cutoff.toString()]);
  if (open.length === 0) return undefined;
  if (isOnlyResitOpen(book, one, open)) return anyResitResult(book, one.assessment);
  const times = one.work.pushes.map(
    ({ submittedAt }) => submittedAt ?? one.assessment.dueDates.cutoff.toString(),
  );
  return anyResult(book, one, open, times);
}

/** Work can arrive until the deadline, and a first submission until the attempt ends. After a release, that takes an extension. */
function canSubmit(book: Book, one: StudentLab, open: readonly Finding[]): boolean {
  const { assessment, release } = one;
  const { dueDates, line } = assessment;
  const isBeforeDeadline = isBy(book.now, lastInstant(dueDates.deadline));
  if (isBeforeDeadline && open.some(({ kind }) => kind === 'running-attempt')) return true;
  if (release !== undefined) return false;
  if (isBy(book.now, dueDates.cutoff)) return isBeforeDeadline || line.work.kind === 'nothing';
  return isUncollected(book, one);
}

/** Whether the result from before any resit is settled, and only later work is missing. */
function isOnlyResitOpen(
  { course }: Book,
  { assessment, work }: StudentLab,
  open: readonly Finding[],
): boolean {
  return (
    assessment.resits.length > 0 &&
    open.every(isAboutMoreWork) &&
    pendingRows(course, assessment, work).every(
      (row) => row.submittedAt !== undefined && !isInWindow(assessment.windows[0], timesOf(row)),
    )
  );
}

function isAboutMoreWork({ kind }: Finding): boolean {
  return kind === 'not-graded' || kind === 'running-attempt';
}

/** A resit keeps the earlier result, and gives at most the highest cap of the windows that follow. */
function anyResitResult({ course }: Book, assessment: LabAssessment): Doubt {
  const { line, windows, beforeResit } = assessment;
  const current = scoreAfterDays(assessment);
  const cap = Math.max(...windows.slice(1).map(({ resit }) => resit?.cap ?? 100));
  const score = Rational.max(Rational.of(cap), current);
  return {
    // A later push replaces an earlier one of the same resit.
    worst: course.counts === 'best' ? line.work : beforeResit,
    best:
      line.passed && score.equals(current)
        ? line.work
        : {
            kind: 'handed-in',
            score,
            days: Math.min(chargedDays(line.work), chargedDays(beforeResit)),
            isResit: true,
          },
  };
}

/** Anything from no points at the latest of `times` to all points on time. */
function anyResult(book: Book, one: StudentLab, open: readonly Finding[], times: readonly string[]): Doubt {
  const { course } = book;
  const { lab, line, dueDates } = one.assessment;
  const late = isPractice(course, lab) ? [] : times.map((at) => daysLate(dueDates.deadline, at));
  const days = Math.max(chargedDays(line.work), ...late);
  // Where the best submission counts, another one takes nothing away.
  const isKept =
    course.counts === 'best' && line.ledger.days === 0 && line.passed && open.every(isAboutMoreWork);
  const worst: Work =
    isKept && line.work.kind === 'handed-in'
      ? { ...line.work, days, isResit: true }
      : { kind: 'handed-in', score: Rational.ZERO, days };
  const conflicts = open.some(({ kind }) => kind === 'double-decision')
    ? conflictsOf(book, one.login, lab)
    : [];
  return {
    worst,
    best: { kind: 'handed-in', score: Rational.of(100), days: 0 },
    contested: [
      ...conflicts.flatMap(({ verdict }) => verdict ?? []),
      ...(open.some(({ isAboutExam }) => isAboutExam) ? ['oral' as const] : []),
    ],
  };
}

function scoreAfterDays({ line }: LabAssessment): Rational {
  return line.counted ?? (line.work.kind === 'exempt' ? Rational.ZERO : line.work.score);
}
