import { Temporal } from 'temporal-polyfill';
import { adjustedScore, inForce, labAdjustment } from '../course/policy/adjustments.ts';
import type { DatedCourse } from '../course/policy/course.ts';
import { gradeLabs, type LabGrade, type Work } from '../course/policy/lab-grade.ts';
import { daysLate, lastInstant } from '../course/policy/lateness.ts';
import { Rational } from '../course/policy/rational.ts';
import { dueDatesOf, type StudentRecord, standingOf } from '../course/policy/standing.ts';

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
}

const FULL_POINTS = 100;

/**
 * The cost of submitting `lab` on each day from `now` until submissions close. Empty if they are closed or the student is
 * exempt. Assumes that nothing changes in other labs.
 */
export function whatIf(
  course: DatedCourse,
  record: StudentRecord,
  lab: string,
  now: Temporal.Instant,
): readonly LateDay[] {
  const { deadline, cutoff } = dueDatesOf(course, lab, record.extensions);
  if (record.exemptions.some((one) => one.lab === lab) || Temporal.Instant.compare(now, cutoff) > 0)
    return [];
  const standing = standingOf(course, record);
  const adjustment = labAdjustment(inForce(record.adjustments), lab);
  const current = new Map(standing.labs.map((one): [string, Work] => [one.lab, one.line.work]));
  const submit = (points: number, days: number): LabGrade => {
    const charged = Math.max(0, days - adjustment.forgivenDays);
    const score = adjustedScore(Rational.of(points), adjustment);
    return gradeLabs(course, new Map([...current, [lab, { kind: 'handed-in', score, days: charged }]]));
  };
  const gradeOf = ({ grade }: LabGrade) => grade ?? Rational.ZERO;
  const onTime = submit(FULL_POINTS, 0);
  const currentGrade = gradeOf(standing.grade);
  const { graceMinutes, mode } = course.slipDays;
  const rows: LateDay[] = [];
  for (let days = daysLate(deadline, now, graceMinutes); ; days++) {
    const end = lastInstant(deadline, graceMinutes, days);
    const isLast = Temporal.Instant.compare(end, cutoff) >= 0;
    const late = submit(FULL_POINTS, days);
    const ledger = late.labs.find((one) => one.lab === lab)?.ledger;
    let harmfulPoints: number | undefined;
    for (let points = 0; points <= FULL_POINTS; points++) {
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
      cost:
        mode === 'lab-grade' ? late.slipCost.minus(onTime.slipCost) : gradeOf(onTime).minus(gradeOf(late)),
      harmfulPoints,
    });
    if (isLast) return rows;
  }
}
