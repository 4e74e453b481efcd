import type { LabAssessment } from '../../../course/policy/grades.ts';
import { chargedDays, isPractice, type Work } from '../../../course/policy/lab-grade.ts';
import { daysLate, lastInstant } from '../../../course/policy/lateness.ts';
import type { Doubt } from '../../../course/policy/outlook.ts';
import { Rational } from '../../../course/policy/rational.ts';
import { isInResit } from '../../../course/policy/resits.ts';
import { isBy } from '../../../course/policy/submissions.ts';
import type { Book } from '../book/book.ts';
import { formatVersionOf, isArchive } from '../folder/folder-format.ts';
import type { StudentLab } from '../scores/student-lab.ts';
import { type Finding, oncePerLab } from './finding.ts';

/** These don't hold back a score that is released and unchanged, but may still change it. */
const AFTER_RELEASE: readonly string[] = [
  'unread-file',
  'outdated-points',
  'double-decision',
  'running-attempt',
];

/** Versions 1 to 3 counted a lab that nobody collected as not handed in, and their archives keep these grades. */
const isUnderway = oncePerLab(
  ({ folder, work, searches }, lab) =>
    (isArchive(folder) && formatVersionOf(folder) < 4) ||
    searches.some((one) => one.lab === lab) ||
    work.some((one) => one.lab === lab && one.pushes.length + one.graded.length > 0),
);

/** What may still become of a lab with these findings. Undefined if nothing can change it. */
export function doubtOf(
  book: Book,
  { assessment, work, release }: StudentLab,
  findings: readonly Finding[],
): Doubt | undefined {
  const { course, now } = book;
  const blockers = findings.filter(({ isBlocking, kind }) => isBlocking || AFTER_RELEASE.includes(kind));
  const { lab, line, dueDates, resits, adjustment, exemption } = assessment;
  if (exemption !== undefined || (adjustment.isCarried && blockers.length === 0)) return undefined;
  const { graceMinutes } = course.slipDays;
  const isDue = !isBy(now, lastInstant(dueDates.deadline, graceMinutes));
  const isRunning = blockers.some(({ kind }) => kind === 'running-attempt');
  const isEmpty = line.work.kind === 'nothing';
  const isMarkedByHand = adjustment.rows.some(({ kind }) => kind === 'points');
  const canSubmit =
    (isRunning && !isDue) ||
    (release === undefined &&
      (isBy(now, dueDates.cutoff)
        ? !isDue || isEmpty
        : isEmpty && !isMarkedByHand && !isUnderway(book, lab)));
  const isAboutResit = ({ kind, key }: Finding): boolean =>
    kind === 'running-attempt' ||
    (kind === 'not-graded' &&
      work.ungraded.every(
        (row) => !key.endsWith(row.commit) || resits.some((one) => isInResit(one, row.submittedAt)),
      ));
  if (!canSubmit && blockers.length === 0) return undefined;
  if (!canSubmit && resits.length > 0 && blockers.every(isAboutResit)) {
    const days = chargedDays(line.work);
    const score = Rational.max(
      Rational.of(Math.max(...resits.map(({ cap = 100 }) => cap))),
      scoreAfterDays(assessment),
    );
    return {
      // A later push replaces an earlier one of the same resit.
      worst: course.counts === 'best' ? line.work : assessment.beforeResit,
      best:
        line.passed && score.equals(scoreAfterDays(assessment))
          ? line.work
          : { kind: 'handed-in', score, days, isResit: true },
    };
  }
  const end = canSubmit
    ? [dueDates.cutoff.toString()]
    : work.pushes.map(({ submittedAt = dueDates.cutoff.toString() }) => submittedAt);
  const days = isPractice(course, lab) ? [] : end.map((at) => daysLate(dueDates.deadline, at, graceMinutes));
  const worst: Work = {
    kind: 'handed-in',
    score: Rational.ZERO,
    days: Math.max(chargedDays(line.work), ...days),
  };
  // Where the best submission counts, another one takes nothing away.
  const isKept =
    course.counts === 'best' &&
    line.ledger.days === 0 &&
    line.passed &&
    blockers.every(({ kind }) => kind === 'not-graded' || kind === 'running-attempt');
  return {
    worst:
      isKept && line.work.kind === 'handed-in' ? { ...line.work, days: worst.days, isResit: true } : worst,
    best: { kind: 'handed-in', score: Rational.of(100), days: 0 },
  };
}

function scoreAfterDays({ line }: LabAssessment): Rational {
  return line.counted ?? (line.work.kind === 'exempt' ? Rational.ZERO : line.work.score);
}
