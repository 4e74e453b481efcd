import { daysLateOf, type Grades, type LabAssessment } from '../../../course/policy/grades/grades.ts';
import { isPractice } from '../../../course/policy/grades/lab-grade.ts';
import { bestChoice } from '../../../course/policy/what-if/best.ts';
import { firstAttempt, isInWindow } from '../../../course/policy/windows.ts';
import type { Book, OwnerWork } from '../book/book.ts';
import { timesOf } from '../tables/submissions.ts';

/** A student's grades with the best choice of submissions. */
export interface BestGrade extends Grades {
  /** An ungraded submission could be better, so the grades are undefined. */
  readonly isOpen: boolean;
}

export function bestGrade(
  book: Book,
  login: string,
  withDoubts = (grades: Grades): Grades => grades,
): BestGrade {
  const grades = withDoubts(bestChoice(book.course, book.recordOf(login)).grades);
  const isOpen = grades.labs.some(
    (own) =>
      !isPractice(book.course, own.lab) &&
      book.workOf(login).some((work) => work.lab === own.lab && canImprove(own, work)),
  );
  if (!isOpen) return { ...grades, isOpen };
  const grade = { ...grades.grade, grade: undefined, mean: undefined, passed: undefined };
  return {
    ...grades,
    isOpen,
    grade,
    labPartPassed: undefined,
    final: undefined,
    finalPassed: undefined,
    letter: undefined,
  };
}

/** Nothing is better than full points on time. */
function canImprove({ dueDates, exemption }: LabAssessment, work: OwnerWork): boolean {
  return (
    exemption === undefined &&
    work.ungraded.some((row) => isInWindow(firstAttempt(dueDates), timesOf(row))) &&
    !work.submissions.some(
      (one) =>
        one.at !== undefined &&
        daysLateOf(dueDates, one) === 0 &&
        work.graded.every(({ result }) => one.points >= result.of + result.hiddenNotRun),
    )
  );
}
