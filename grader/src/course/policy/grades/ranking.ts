/** The one order of results: for the best submission, for the attempt that stands, and for work that would be better. */
import type { Course } from '../course.ts';
import { Rational } from '../rational.ts';
import { chargedDays, type LabLine, slipCostOf } from './lab-grade.ts';

/** What the results of one or more labs are worth. Only those of the same labs can be compared. */
export interface Merit {
  /** In the order of the labs. */
  readonly passes: readonly boolean[];
  /** What they add to the lab grade, without its minimum of 0, at which all grades can be early in the term. */
  readonly worth: Rational;
  readonly days: number;
  readonly scores: readonly Rational[];
  readonly scoreOnTime: Rational;
  readonly submittedCount: number;
}

/** `weights` is the sum over all graded labs of the student. */
export function meritOf(course: Course, lines: readonly LabLine[], weights: Rational): Merit {
  const onTime = ({ work }: LabLine): Rational => (work.kind === 'exempt' ? Rational.ZERO : work.score);
  const worthOf = ({ weight, counted, ledger }: LabLine): Rational =>
    (weight && counted ? counted.times(weight).over(weights) : Rational.ZERO).minus(
      slipCostOf(course, ledger.extra),
    );
  return {
    passes: lines.map(({ passed }) => passed),
    worth: Rational.sum(lines.map(worthOf)),
    days: lines.reduce((sum, { work }) => sum + chargedDays(work), 0),
    scores: lines.map((line) => line.counted ?? onTime(line)),
    scoreOnTime: Rational.sum(lines.map(onTime)),
    submittedCount: lines.filter(({ work }) => work.kind === 'handed-in').length,
  };
}

/** Passes come first, and then the lab grade. No lab gives up its pass for a later one. */
export function compareGrades(a: Merit, b: Merit): number {
  const passed = a.passes.find((one, index) => one !== b.passes[index]);
  return passed === undefined ? a.worth.compare(b.worth) : passed ? 1 : -1;
}

/** With equal grades, days matter more than points, because a later lab may need them. */
export function compareMerits(a: Merit, b: Merit): number {
  return (
    compareGrades(a, b) ||
    b.days - a.days ||
    Rational.sum(a.scores).compare(Rational.sum(b.scores)) ||
    a.scoreOnTime.compare(b.scoreOnTime) ||
    a.submittedCount - b.submittedCount
  );
}

/** Whether `a` has a lower grade, or lacks a pass or points in any lab, whatever else it gains. */
export function losesAnything(a: Merit, b: Merit): boolean {
  return (
    b.worth.exceeds(a.worth) ||
    b.passes.some((one, index) => one && !a.passes[index]) ||
    b.scores.some((one, index) => one.exceeds(a.scores[index] ?? one))
  );
}

/** The best one first. Equal ones keep their order. */
export function ranked<T>(options: readonly T[], merit: (option: T) => Merit): readonly T[] {
  if (options.length < 2) return options;
  return options
    .map((option) => ({ option, merit: merit(option) }))
    .sort((a, b) => compareMerits(b.merit, a.merit))
    .map(({ option }) => option);
}
