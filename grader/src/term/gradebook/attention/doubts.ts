import type { LabAssessment } from '../../../course/policy/grades.ts';
import { chargedDays, isPractice, type Work } from '../../../course/policy/lab-grade.ts';
import { daysLate, lastInstant } from '../../../course/policy/lateness.ts';
import type { Doubt } from '../../../course/policy/outlook.ts';
import { Rational } from '../../../course/policy/rational.ts';
import { isInResit } from '../../../course/policy/resits.ts';
import { isBy } from '../../../course/policy/submissions.ts';
import type { Book } from '../book/book.ts';
import type { StudentLab } from '../scores/student-lab.ts';
import type { Finding } from './finding.ts';

/** What may still become of a lab with these blockers. Undefined if nothing can change it. */
export function doubtOf(
  { course, now }: Book,
  { assessment, work, release }: StudentLab,
  blockers: readonly Finding[],
): Doubt | undefined {
  const { lab, line, dueDates, resits, adjustment, exemption } = assessment;
  if (exemption !== undefined || (adjustment.isCarried && blockers.length === 0)) return undefined;
  const { graceMinutes } = course.slipDays;
  const isDue = !isBy(now, lastInstant(dueDates.deadline, graceMinutes));
  const canSubmit =
    isBy(now, dueDates.cutoff) &&
    (dueDates.extension && !isDue ? true : release === undefined && (!isDue || line.work.kind === 'nothing'));
  const resit = resits.findLast(
    (one) => isBy(now, one.end) || work.ungraded.some((row) => isInResit(one, row.submittedAt)),
  );
  const isAboutResit = ({ kind, key }: Finding): boolean =>
    kind === 'running-attempt' ||
    (kind === 'not-graded' &&
      work.ungraded.every(
        (row) => !key.endsWith(row.commit) || resits.some((one) => isInResit(one, row.submittedAt)),
      ));
  if (!canSubmit && blockers.every(isAboutResit)) {
    if (resit === undefined) return undefined;
    const days = chargedDays(line.work);
    const score = Rational.max(Rational.of(resit.cap ?? 100), scoreAfterDays(assessment));
    return {
      worst: line.work,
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
