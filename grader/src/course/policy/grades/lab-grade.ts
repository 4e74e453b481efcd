import type { Course } from '../course.ts';
import { type LedgerLine, slipLedger } from '../ledger.ts';
import { passes, passMarkOf } from '../pass-mark.ts';
import { Rational } from '../rational.ts';

/** The outcome of a lab for one student. Reports contain `kind` as it is. `days` are the late days that are charged. In a resit they are those of the first attempt, and take nothing off its score. */
export type Work =
  | { readonly kind: 'handed-in'; readonly score: Rational; readonly days: number; readonly isResit?: true }
  | { readonly kind: 'nothing'; readonly score: Rational }
  | { readonly kind: 'exempt' };

/** The contribution of one lab to the lab grade. */
export interface LabLine {
  readonly lab: string;
  readonly work: Work;
  readonly ledger: LedgerLine;
  /** Undefined if the lab is pass/fail or the student is exempt. */
  readonly weight: Rational | undefined;
  /** The score, minus the cost of this lab's extra days in mode `lab-score`. A pass/fail lab has it only if days are deducted from it. */
  readonly counted: Rational | undefined;
  /** Extra days fail this pass/fail lab, whatever its score. */
  readonly isOutOfDays: boolean;
  /** The score is high enough and the work is not too late, or the student is exempt. */
  readonly passed: boolean;
}

/** The lab grade of one student. */
export interface LabGrade {
  /** Ordered by lab number. */
  readonly labs: readonly LabLine[];
  readonly extraDays: number;
  /** The weighted mean. Undefined if the student is exempt from all graded labs. */
  readonly mean: Rational | undefined;
  /** Points deducted from the mean for extra days. Always 0 in mode `lab-score`. */
  readonly slipCost: Rational;
  readonly grade: Rational | undefined;
  readonly allPassed: boolean;
  /** All labs are passed and the grade is high enough. Undefined if all labs are passed but exemptions leave no grade. */
  readonly passed: boolean | undefined;
}

/** Grades the labs of one student. Labs that are not in `work` were not submitted. */
export function gradeLabs(course: Course, work: ReadonlyMap<string, Work>): LabGrade {
  const workOf = (lab: string): Work => work.get(lab) ?? { kind: 'nothing', score: Rational.ZERO };
  const labs = slipLedger(
    course.slipDays.free,
    course.labs.map(({ id }) => ({ lab: id, days: chargedDays(workOf(id)) })),
  ).map((ledger) => labLine(course, ledger.lab, workOf(ledger.lab), ledger));
  return gradeLines(course, labs);
}

/** The same from the lines of all labs, in their order. */
export function gradeLines(course: Course, labs: readonly LabLine[]): LabGrade {
  const extraDays = labs.reduce((sum, { ledger: { extra } }) => sum + extra, 0);
  const slipCost = slipCostOf(course, extraDays);
  const mean = weightedMean(labs);
  const grade = mean === undefined ? undefined : Rational.max(Rational.ZERO, mean.minus(slipCost));
  const allPassed = labs.every(({ lab, passed }) => passed || isPractice(course, lab));
  return {
    labs,
    extraDays,
    mean,
    slipCost,
    grade,
    allPassed,
    passed: allPassed && (!hasGradedLabs(course) || (grade && passes(grade, passMarkOf(course)))),
  };
}

/** What `work` is worth in a lab, given the slip days that it uses. */
export function labLine(course: Course, lab: string, work: Work, ledger: LedgerLine): LabLine {
  const line = { lab, work, ledger, weight: undefined, counted: undefined, isOutOfDays: false };
  if (work.kind === 'exempt') return { ...line, passed: true };
  const { passing, passFail } = course.slipDays;
  const weight = course.labs.find(({ id }) => id === lab)?.weight;
  const mark = passMarkOf(course, lab);
  const extra = work.kind === 'handed-in' && work.isResit ? 0 : ledger.extra;
  const counted = afterExtraDays(course, work.score, extra);
  if (weight !== undefined) {
    const passed = passes(passing === 'after-deduction' ? counted : work.score, mark);
    return { ...line, weight: Rational.of(weight), counted, passed };
  }
  if (passFail === 'deduct') return { ...line, counted, passed: passes(counted, mark) };
  const isOutOfDays = passFail === 'fail' && extra > 0;
  return { ...line, isOutOfDays, passed: !isOutOfDays && passes(work.score, mark) };
}

function afterExtraDays({ slipDays }: Course, score: Rational, days: number): Rational {
  const { mode, pointsPerExtraDay, percentPerExtraDay } = slipDays;
  if (mode === 'lab-grade' || days === 0) return score;
  const perDay =
    percentPerExtraDay === undefined
      ? Rational.of(pointsPerExtraDay)
      : score.times(Rational.of(percentPerExtraDay)).over(Rational.of(100));
  return Rational.max(Rational.ZERO, score.minus(perDay.times(Rational.of(days))));
}

/** The points that extra days take off the lab grade. */
export function slipCostOf({ slipDays: { mode, pointsPerExtraDay } }: Course, days: number): Rational {
  return mode === 'lab-grade' ? Rational.of(pointsPerExtraDay).times(Rational.of(days)) : Rational.ZERO;
}

export function chargedDays(work: Work): number {
  return work.kind === 'handed-in' ? work.days : 0;
}

/** Whether nothing in `lab` affects the lab grade or passing. */
export function isPractice({ labs }: Course, lab: string): boolean {
  return labs.some(({ id, grading }) => id === lab && grading === 'practice');
}

/** A course with only pass/fail labs has no lab grade. */
export function hasGradedLabs({ labs }: Course): boolean {
  return labs.some(({ weight }) => weight !== undefined);
}

function weightedMean(labs: readonly LabLine[]): Rational | undefined {
  const parts = labs.flatMap(({ weight, counted }) =>
    weight === undefined || counted === undefined ? [] : [{ weight, counted }],
  );
  if (parts.length === 0) return undefined;
  const total = Rational.sum(parts.map(({ weight }) => weight));
  return Rational.sum(parts.map(({ weight, counted }) => weight.times(counted))).over(total);
}

/** Whether a lab would be passed without its extra days. */
export function isFailedByDays(course: Course, { lab, work, ledger, passed }: LabLine): boolean {
  return !passed && ledger.extra > 0 && labLine(course, lab, work, { ...ledger, extra: 0 }).passed;
}
