import type { Course } from './course.ts';
import { labNumber } from './lab-id.ts';
import { type LedgerLine, slipLedger } from './ledger.ts';
import { Rational } from './rational.ts';

/** The outcome of a lab for one student. Reports contain `kind` as it is. `days` are the late days that are charged. */
export type Work =
  | { readonly kind: 'handed-in'; readonly score: Rational; readonly days: number }
  | { readonly kind: 'nothing'; readonly score: Rational }
  | { readonly kind: 'exempt' };

/** The contribution of one lab to the lab grade. */
export interface LabLine {
  readonly lab: string;
  readonly work: Work;
  readonly ledger: LedgerLine;
  /** Undefined if the lab is pass/fail or the student is exempt. */
  readonly weight: Rational | undefined;
  /** The points that enter the mean: the score, minus the cost of this lab's extra days in mode `lab-score`. */
  readonly counted: Rational | undefined;
  /** The score before any deduction for extra days is high enough, or the student is exempt. */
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
  const { free, mode } = course.slipDays;
  const pointsPerDay = Rational.of(course.slipDays.pointsPerExtraDay);
  const passAbove = Rational.of(course.passAbove);
  const entries = [...course.labs].sort((a, b) => labNumber(a.id) - labNumber(b.id));
  const workOf = (lab: string): Work => work.get(lab) ?? { kind: 'nothing', score: Rational.ZERO };
  const ledger = new Map(
    slipLedger(
      free,
      entries.map(({ id }) => {
        const own = workOf(id);
        return { lab: id, days: own.kind === 'handed-in' ? own.days : 0 };
      }),
    ).map((line) => [line.lab, line]),
  );
  const labs = entries.flatMap(({ id, weight }): LabLine[] => {
    const own = workOf(id);
    const line = ledger.get(id);
    if (line === undefined) return [];
    if (own.kind === 'exempt') {
      return [{ lab: id, work: own, ledger: line, weight: undefined, counted: undefined, passed: true }];
    }
    const passed = own.score.exceeds(passAbove);
    if (weight === undefined) {
      return [{ lab: id, work: own, ledger: line, weight: undefined, counted: undefined, passed }];
    }
    const reduced = own.score.minus(pointsPerDay.times(Rational.of(line.extra)));
    const counted = mode === 'lab-score' ? Rational.max(Rational.ZERO, reduced) : own.score;
    return [{ lab: id, work: own, ledger: line, weight: Rational.of(weight), counted, passed }];
  });
  const extraDays = labs.reduce((sum, { ledger: { extra } }) => sum + extra, 0);
  const slipCost = mode === 'lab-grade' ? pointsPerDay.times(Rational.of(extraDays)) : Rational.ZERO;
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
    passed: allPassed && (!hasGradedLabs(course) || grade?.exceeds(passAbove)),
  };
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
