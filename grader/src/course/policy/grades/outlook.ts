/** Passed, failed or open. A result is computed for the worst and the best end of all that is unknown, and is open if they differ. */

import { isFinalAbsence } from '../adjustments.ts';
import type { Course } from '../course.ts';
import { Rational } from '../rational.ts';
import type { Grades, LabAssessment } from './assessment.ts';
import { type FinalGrade, finalGradeOf } from './final-grade.ts';
import { gradeLabs, isPractice, type Work } from './lab-grade.ts';

/** What the work in a lab may still turn out to be. */
export interface Doubt extends Readonly<Record<End, Work>> {
  /** It is unknown whether a pass or a failure stands. */
  readonly contested?: readonly ('oral' | 'approval')[];
}

type End = 'worst' | 'best';
/** Grades before the verdicts on the whole term. */
export type Known = Omit<Grades, keyof FinalGrade | 'labPartPassed' | 'labs'> & {
  readonly labs: readonly Omit<LabAssessment, 'isOpen'>[];
};

/** Decides what is passed. `doubts` are by lab. Missing marks, approvals and oral exams are unknown too. */
export function withOutlook(
  course: Course,
  known: Known,
  marks: ReadonlyMap<string, Rational>,
  doubts: ReadonlyMap<string, Doubt> = new Map(),
): Grades {
  const exam = requiredExam(course, known);
  const isExamContested = [...doubts.values()].some(({ contested }) => contested?.includes('oral'));
  const outcomeAt = (end: End) => {
    const isBest = end === 'best';
    const work = new Map(known.labs.map(({ lab, line }) => [lab, doubts.get(lab)?.[end] ?? line.work]));
    const grade = doubts.size === 0 ? known.grade : gradeLabs(course, work);
    const labs = known.labs.map(({ lab, adjustment, approval: { state } = { state: 'approved' } }) => {
      const contested = doubts.get(lab)?.contested ?? [];
      const isExamined = contested.includes('oral') ? isBest : !adjustment.oralNotPassed;
      const isApproved =
        contested.includes('approval') || state === 'waiting' ? isBest : state === 'approved';
      return grade.labs.some((line) => line.lab === lab && line.passed) && isExamined && isApproved;
    });
    const isPassed =
      // Exemptions can leave no lab grade, until staff replace one with a score that is carried over.
      (grade.passed ?? isBest) &&
      (exam === 'open' || isExamContested ? isBest : exam !== 'missed') &&
      (isExamContested ? isBest : !known.general.some(({ kind }) => kind === 'oral-not-passed')) &&
      known.labs.every(({ lab }, i) => labs[i] || isPractice(course, lab));
    return {
      labs,
      isPassed,
      ...finalGradeOf(course, marks, Rational.of(isBest ? 100 : 0), grade.grade, isPassed),
    };
  };
  const [worst, best] = [outcomeAt('worst'), outcomeAt('best')];
  const labPartPassed = ifEqual(worst.isPassed, best.isPassed);
  return {
    ...known,
    labs: known.labs.map((one, i) => ({ ...one, isOpen: worst.labs[i] !== best.labs[i] })),
    labPartPassed,
    final:
      labPartPassed !== undefined && best.final && worst.final?.equals(best.final) ? best.final : undefined,
    finalPassed: ifEqual(worst.finalPassed, best.finalPassed),
    letter: ifEqual(worst.letter, best.letter),
  };
}

/** Whether the student still has to pass the oral exam, and can. */
export function needsOralExam(course: Course, grades: Pick<Known, 'general' | 'labs'>): boolean {
  return requiredExam(course, grades) === 'open';
}

/** Undefined if the student needs no oral exam, as with labs that were carried over. A pass outranks any absence. */
export function requiredExam(
  { oralExamRequired = false }: Course,
  { general, labs }: Pick<Known, 'general' | 'labs'>,
): 'passed' | 'missed' | 'open' | undefined {
  if (!oralExamRequired || labs.every(({ adjustment, exemption }) => adjustment.isCarried || exemption))
    return undefined;
  const rows = [...general, ...labs.flatMap(({ adjustment }) => adjustment.rows)];
  if (rows.some(({ kind }) => kind === 'oral-passed')) return 'passed';
  return rows.some(isFinalAbsence) ? 'missed' : 'open';
}

function ifEqual<T>(a: T, b: T): T | undefined {
  return a === b ? a : undefined;
}
