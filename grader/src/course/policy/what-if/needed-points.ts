/** The points with which a repair passes. It must pass its lab, and so must the lab grade after the deduction for late days. */

import { adjustedScore, adjustmentIn } from '../adjustments.ts';
import type { DatedCourse } from '../course.ts';
import type { StudentRecord } from '../grades/assessment.ts';
import { attemptsOf } from '../grades/grades.ts';
import { gradeLines, type LabLine, labLine } from '../grades/lab-grade.ts';
import { Rational } from '../rational.ts';
import { FULL, type Repair } from './repairs.ts';

export interface NeededPoints {
  /** From the checks, before adjustments and deductions. */
  readonly own: number;
  /** The score that this assumes in each of the repair's `openLabs`. */
  readonly others: number;
}

/** Each lab starts with the points that pass it. Then the lowest ones with a weight rise together, until the lab grade passes. */
export function neededPoints(
  course: DatedCourse,
  record: StudentRecord,
  lab: string,
  { outcome, openLabs, resit }: Repair,
): NeededPoints {
  const adjustment = adjustmentIn(attemptsOf(course, record, lab).adjustment, resit);
  const cap = resit?.cap ?? FULL;
  const ownScore = (points: number): Rational =>
    Rational.min(Rational.of(cap), adjustedScore(Rational.of(Math.min(points, cap)), adjustment));
  const lineWith = (line: LabLine, points: number): LabLine => {
    if (line.work.kind === 'exempt') return line;
    const score = line.lab === lab ? ownScore(points) : Rational.of(points);
    return labLine(course, line.lab, { ...line.work, score }, line.ledger);
  };
  const open = outcome.labs.filter((line) => line.lab === lab || openLabs.includes(line.lab));
  const marks = new Map(open.map((line) => [line, minPoints((points) => lineWith(line, points).passed)]));
  const pointsAt = (line: LabLine, level: number): number =>
    Math.max(marks.get(line) ?? 0, line.weight === undefined ? 0 : level);
  const linesAt = (level: number): LabLine[] =>
    outcome.labs.map((line) => (marks.has(line) ? lineWith(line, pointsAt(line, level)) : line));
  const level = minPoints((points) => gradeLines(course, linesAt(points)).passed !== false);
  const highestIn = (labs: readonly string[]): number =>
    Math.max(0, ...open.filter((line) => labs.includes(line.lab)).map((line) => pointsAt(line, level)));
  return { own: highestIn([lab]), others: highestIn(openLabs) };
}

/** A binary search: more points never do harm, and full points are enough. */
function minPoints(areEnough: (points: number) => boolean): number {
  let [low, high] = [0, FULL];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (areEnough(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
