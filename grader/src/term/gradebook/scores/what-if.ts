import { Temporal } from 'temporal-polyfill';
import { FULL_POINTS } from '../../../course/catalogue.ts';
import { adjustedScore, inForce, labAdjustment } from '../../../course/policy/adjustments.ts';
import type { DatedCourse } from '../../../course/policy/course.ts';
import { dueDatesOf, gradesOf, type StudentRecord } from '../../../course/policy/grades/grades.ts';
import {
  gradeLabs,
  type LabGrade,
  type LabLine,
  labLine,
  type Work,
} from '../../../course/policy/grades/lab-grade.ts';
import { daysLate, lastInstant } from '../../../course/policy/lateness.ts';
import { Rational } from '../../../course/policy/rational.ts';
import { distinctSubmissions } from '../../../course/policy/submissions.ts';

/** The cost of submitting a lab a given number of days late. */
export interface LateDay {
  readonly days: number;
  /** The last instant of this day. */
  readonly until: Temporal.Instant;
  /** The free and extra days that this lab would use. */
  readonly free: number;
  readonly extra: number;
  /** The additional extra days of all labs, because later labs have fewer free days left. */
  readonly totalExtra: number;
  /** The deduction from the lab grade, compared with the same submission on time. */
  readonly cost: Rational;
  /** With at most this many points, submitting would lower the lab grade. Undefined if it never would. */
  readonly harmfulPoints: number | undefined;
  /** What the extra days leave of a full score. Undefined if they take nothing from it. */
  readonly maxScore: Rational | undefined;
  /** The fewest points that pass, if extra days raise them. */
  readonly pointsToPass: number | undefined;
  /** The labs that these days fail, even with full points in this one. */
  readonly failedLabs: readonly string[];
}

const ALL_POINTS = Array.from({ length: FULL_POINTS + 1 }, (_, points) => points);

/**
 * The cost of submitting `lab` on each day from `now` until submissions close. Empty if they are closed or the student is
 * exempt. Assumes that the new submission counts, and that other labs get none.
 */
export function whatIf(
  course: DatedCourse,
  record: StudentRecord,
  lab: string,
  now: Temporal.Instant,
): readonly LateDay[] {
  const adjustment = labAdjustment(inForce(record.adjustments), lab);
  const { deadline, cutoff } = dueDatesOf(course, lab, record.extensions, adjustment.forgivenDays);
  if (record.exemptions.some((one) => one.lab === lab) || Temporal.Instant.compare(now, cutoff) > 0)
    return [];
  const grades = gradesOf(course, record);
  const current = new Map(grades.labs.map((one): [string, Work] => [one.lab, one.line.work]));
  const workWith = (points: number, days: number): Work => ({
    kind: 'handed-in',
    score: adjustedScore(Rational.of(points), adjustment),
    days: Math.max(0, days - adjustment.forgivenDays),
  });
  const submit = (points: number, days: number): LabGrade => {
    if (course.counts !== 'best') return gradeLabs(course, new Map(current).set(lab, workWith(points, days)));
    // With fewer free days, another submission can be the best in a later lab.
    const at = lastInstant(deadline, days).toString();
    const submissions = distinctSubmissions([
      { commit: 'new', files: 'new', at, timeSource: 'push', sequence: 0, points },
    ]);
    const choice = { commit: 'new', reason: '', source: '' };
    return gradesOf(course, { ...record, work: new Map(record.work).set(lab, { submissions, choice }) })
      .grade;
  };
  const lineIn = ({ labs }: LabGrade): LabLine | undefined => labs.find((one) => one.lab === lab);
  const minPassing = (line: LabLine | undefined, days: number): number | undefined =>
    line?.passed
      ? ALL_POINTS.find((points) => labLine(course, lab, workWith(points, days), line.ledger).passed)
      : undefined;
  const gradeOf = ({ grade }: LabGrade) => grade ?? Rational.ZERO;
  const unbounded = ({ mean, slipCost }: LabGrade): Rational => mean?.minus(slipCost) ?? Rational.ZERO;
  const onTime = submit(FULL_POINTS, 0);
  const usualPassing = minPassing(lineIn(onTime), 0);
  const currentGrade = gradeOf(grades.grade);
  // Where the best submission counts, a worse one replaces nothing.
  const isSafe = course.counts === 'best' && current.get(lab)?.kind === 'handed-in';
  const rows: LateDay[] = [];
  for (let days = daysLate(deadline, now); ; days++) {
    const end = lastInstant(deadline, days);
    const isLast = Temporal.Instant.compare(end, cutoff) >= 0;
    const late = submit(FULL_POINTS, days);
    const line = lineIn(late);
    const ledger = line?.ledger;
    const passing = minPassing(line, days);
    const isReduced = line?.work.kind === 'handed-in' && line.counted?.equals(line.work.score) === false;
    let harmfulPoints: number | undefined;
    for (const points of isSafe ? [] : ALL_POINTS) {
      // More points never lower the grade.
      if (gradeOf(submit(points, days)).compare(currentGrade) >= 0) break;
      harmfulPoints = points;
    }
    rows.push({
      days,
      until: isLast ? cutoff : end,
      free: ledger?.free ?? 0,
      extra: ledger?.extra ?? 0,
      totalExtra: late.extraDays - onTime.extraDays,
      // Not the difference of the grades, which can't be lower than 0.
      cost: unbounded(onTime).minus(unbounded(late)),
      harmfulPoints,
      maxScore: isReduced ? line.counted : undefined,
      pointsToPass: passing === usualPassing ? undefined : passing,
      failedLabs: late.labs
        .filter(({ passed }, index) => !passed && onTime.labs[index]?.passed)
        .map((one) => one.lab),
    });
    if (isLast) return rows;
  }
}
