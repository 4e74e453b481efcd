/** Would other work give a better grade? */

import type { DatedCourse } from '../course.ts';
import type { LabAssessment, StudentRecord } from '../grades/assessment.ts';
import { labResultsOf, scoreOf, weightsOf } from '../grades/grades.ts';
import {
  compareGrades,
  compareMerits,
  losesAnything,
  type Merit,
  meritOf,
  ranked,
} from '../grades/ranking.ts';
import { Rational } from '../rational.ts';
import type { Submission } from '../submissions.ts';
import { withChoice } from './edits.ts';
import { decisiveFavors } from './favors.ts';

/** The result of one lab, and the merit of the whole term with it. */
export interface Outcome {
  readonly own: Omit<LabAssessment, 'isOpen'>;
  readonly submission: Submission | undefined;
  readonly merit: Merit;
  /** The free days of this lab that later labs lack. */
  readonly missedDays: number;
}

export function outcomeIn(course: DatedCourse, record: StudentRecord, lab: string): Outcome {
  const { labs, grade } = labResultsOf(course, record);
  const own = labs.find((one) => one.lab === lab);
  if (own === undefined) throw new RangeError(`${lab} is not in the course`);
  return {
    own,
    submission: own.counted.submission,
    missedDays: Math.min(own.line.ledger.free, grade.extraDays - own.line.ledger.extra),
    merit: meritOf(course, grade.labs, weightsOf(course, record)),
  };
}

/** `submission` must have a time. It need not be in the record. */
export function ifChosen(
  course: DatedCourse,
  record: StudentRecord,
  lab: string,
  submission: Submission,
): Outcome {
  return outcomeIn(course, withChoice(record, lab, submission), lab);
}

/** Those of `rivals` that would give a better grade, or more points at no cost. The best one is first. */
export function betterWork(
  course: DatedCourse,
  record: StudentRecord,
  lab: string,
  rivals: readonly Submission[],
): readonly Outcome[] {
  if (rivals.length === 0) return [];
  const now = outcomeIn(course, record, lab);
  const better = rivals.map((one) => ifChosen(course, record, lab, one)).filter((one) => isBetter(one, now));
  return ranked(better, ({ merit }) => merit);
}

/** Whether `a` gives a better grade than `b`, or more points at no cost. */
export function isBetter(a: Outcome, b: Outcome): boolean {
  return (
    compareMerits(a.merit, b.merit) > 0 &&
    (compareGrades(a.merit, b.merit) > 0 || compareScores(a.own, b.own) > 0)
  );
}

/** The work that would count without a favor, or none, if the student loses anything by the change. */
export function displacedWork(course: DatedCourse, record: StudentRecord, lab: string): Outcome[] {
  const favors = decisiveFavors(course, record);
  if (favors.length === 0) return [];
  const now = outcomeIn(course, record, lab);
  return favors.flatMap(({ without }) => {
    const then = outcomeIn(course, without, lab);
    // In its own lab, a resit counts only if it is better.
    if (then.own.resits.length < now.own.resits.length || !losesAnything(now.merit, then.merit)) return [];
    if (then.submission !== now.submission)
      return then.submission ? ifChosen(course, record, lab, then.submission) : then;
    // A longer first attempt can take work out of a resit.
    return then.own.resit?.row !== now.own.resit?.row && compareGrades(then.merit, now.merit) > 0 ? then : [];
  });
}

function compareScores(a: Outcome['own'], b: Outcome['own']): number {
  return (scoreOf(a) ?? Rational.ZERO).compare(scoreOf(b) ?? Rational.ZERO);
}
