/**
 * If a student's points pass and her late days fail her, a person must confirm that before her grade is final. No score waits for it.
 * Labs that aren't due count with full points, so staff hear of it while an extension can still keep her in the course.
 */

import { FULL_POINTS } from '../../../course/catalogue.ts';
import { type Grades, gradesOf, type LabAssessment } from '../../../course/policy/grades/grades.ts';
import { isPractice, type Work } from '../../../course/policy/grades/lab-grade.ts';
import { withOutlook } from '../../../course/policy/grades/outlook.ts';
import { lastInstant } from '../../../course/policy/lateness.ts';
import { Rational } from '../../../course/policy/rational.ts';
import { isBy } from '../../../course/policy/submissions.ts';
import { counted } from '../../../plain-text.ts';
import { knowsItsAge } from '../age/sources.ts';
import { wasFinalScore } from '../age/was-final.ts';
import type { Book } from '../book/book.ts';
import { type StudentLab, studentLab } from '../scores/student-lab.ts';
import type { Found } from './finding.ts';

/** It is listed under the lab with most of her late days. */
export function failedByDays({ login, assessment }: StudentLab, book: Book): Found[] {
  if (daysOf(assessment) === 0 || !knowsItsAge(book)) return [];
  const grades = gradesOf(book.course, book.recordOf(login));
  const [latest] = grades.labs.toSorted((a, b) => daysOf(b) - daysOf(a));
  if (latest?.lab !== assessment.lab || !failsOnlyByDays(book, grades)) return [];
  const required = grades.labs.filter(
    ({ lab, exemption, adjustment }) => !(exemption || adjustment.isCarried || isPractice(book.course, lab)),
  );
  if (required.every(({ lab }) => wasFinalScore(book, studentLab(book, login, lab, grades)))) return [];
  const days = grades.labs.reduce((sum, one) => sum + daysOf(one), 0);
  return [
    {
      kind: 'failed-by-days',
      subject: String(days),
      text: `${login} has enough points, but fails the course because of ${counted(days, 'late day')}`,
      remedies: [{ type: 'extension' }, { type: 'confirm', label: 'Confirm the failure' }],
    },
  ];
}

function daysOf({ line }: LabAssessment): number {
  return line.ledger.days;
}

function failsOnlyByDays(book: Book, grades: Grades): boolean {
  if (grades.grade.extraDays === 0) return false;
  const outlookWith = (change: (work: Work) => Work): Grades => {
    const supposed = grades.labs.map((one) => {
      const work = change(hopedWork(book, one));
      return [one.lab, { worst: work, best: work }] as const;
    });
    return withOutlook(book.course, grades, book.recordOf(grades.login).marks, new Map(supposed));
  };
  const late = outlookWith((work) => work);
  const punctual = outlookWith((work) => (work.kind === 'handed-in' ? { ...work, days: 0 } : work));
  return (['labPartPassed', 'finalPassed'] as const).some(
    (part) => late[part] === false && punctual[part] !== false,
  );
}

function hopedWork({ course, now }: Book, { line, dueDates }: LabAssessment): Work {
  const isAhead = isBy(now, lastInstant(dueDates.deadline, course.slipDays.graceMinutes));
  return isAhead && !line.passed
    ? { kind: 'handed-in', score: Rational.of(FULL_POINTS), days: 0 }
    : line.work;
}
