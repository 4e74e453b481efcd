/** Passed, failed or open. A result is computed for the worst and the best end of all that is unknown, and is open if they differ. */

import type { Grades, LabAssessment } from './assessment.ts';
import type { Course } from './course.ts';
import { type FinalGrade, finalGradeOf } from './final-grade.ts';
import { gradeLabs, isPractice, type Work } from './lab-grade.ts';
import { Rational } from './rational.ts';

/** What the work in a lab may still turn out to be. */
export interface Doubt extends Readonly<Record<End, Work>> {
  /** Staff recorded both a pass and a failure, and it is unknown which one stands. */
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
  const awaitsExam = needsOralExam(course, known);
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
      (isBest || !awaitsExam) &&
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

/** Whether the course requires an oral exam that the student hasn't passed. Labs that were carried over need none. */
export function needsOralExam(
  { oralExamRequired = false }: Course,
  { general, labs }: Pick<Known, 'general' | 'labs'>,
): boolean {
  const rows = [...general, ...labs.flatMap(({ adjustment }) => adjustment.rows)];
  return (
    oralExamRequired &&
    !rows.some(({ kind }) => kind === 'oral-passed') &&
    labs.some(({ adjustment, exemption }) => !adjustment.isCarried && !exemption)
  );
}

function ifEqual<T>(a: T, b: T): T | undefined {
  return a === b ? a : undefined;
}
