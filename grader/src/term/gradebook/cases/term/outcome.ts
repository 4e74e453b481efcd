/** Words a student's outcome in the course, and its reason, for staff and the registrar. */
import type { Course } from '../../../../course/policy/course.ts';
import { finalParts } from '../../../../course/policy/grades/final-grade.ts';
import { type Grades, givenScore, type LabAssessment } from '../../../../course/policy/grades/grades.ts';
import { isFailedByDays, isPractice } from '../../../../course/policy/grades/lab-grade.ts';
import { requiredExam } from '../../../../course/policy/grades/outlook.ts';
import { labNumber } from '../../../../course/policy/lab-id.ts';
import { markText, passes, passMarkOf } from '../../../../course/policy/pass-mark.ts';
import type { Book } from '../../facts/book/book.ts';
import type { Marks } from '../../facts/tables/marks.ts';
import type { StudentEntry, StudentLabEntry } from './term.ts';

export interface Outcome {
  readonly outcome: 'passed' | 'not passed' | 'not final';
  /** Such as `failed the oral exam`. Several reasons are joined by semicolons. */
  readonly reason: string;
  /** Why the student fails. Empty while the student can pass. */
  readonly failure: string;
}

export function outcomeOf({ course, marks }: Book, entry: StudentEntry): Outcome {
  const { grades } = entry;
  const own = marks.find(({ login }) => login === entry.student.login);
  const isDecided = entry.isFinal || grades.final !== undefined || grades.letter !== undefined;
  const settled = entry.labs.flatMap(({ assessment, isFinal }) => (isDecided || isFinal ? assessment : []));
  const certain = [...labPartFailures(course, grades, settled), ...partFailures(course, own)];
  // A lab that isn't final can be the cause too, for example if no attempt at its approval is left.
  const failures = certain.length > 0 ? certain : labPartFailures(course, grades, grades.labs);
  const failure = grades.finalPassed === false ? failures.join('; ') || 'too few points' : '';
  if (!isDecided || grades.finalPassed === undefined) {
    const waits = failure === '' ? 'waits' : `fails so far (${failure}), and waits`;
    return {
      outcome: 'not final',
      reason: `${waits} for ${awaited(course, entry, own).join('; ')}`,
      failure,
    };
  }
  if (grades.finalPassed) return { outcome: 'passed', reason: 'meets all conditions', failure };
  const reason = failures.length > 0 ? failure : 'too few points for a passing letter';
  return { outcome: 'not passed', reason, failure: reason };
}

/** `settled` has the labs whose scores can no longer change. */
function labPartFailures(course: Course, grades: Grades, settled: readonly LabAssessment[]): string[] {
  const labs = grades.labs.filter(({ lab }) => !isPractice(course, lab));
  const settledLabs = settled.filter(({ lab }) => !isPractice(course, lab));
  const isExamFailed =
    labs.some(({ adjustment }) => adjustment.oralNotPassed) ||
    grades.general.some(({ kind }) => kind === 'oral-not-passed');
  const { allPassed, passed, grade } = grades.grade;
  return [
    ...settledLabs.flatMap((lab) => labFailure(course, lab) ?? []),
    ...(settledLabs.length === labs.length && allPassed && passed === false
      ? [`the lab grade is ${grade?.toFixed2()}, and must be ${markText(passMarkOf(course))}`]
      : []),
    ...(isExamFailed ? ['failed the oral exam'] : []),
    ...(!isExamFailed && requiredExam(course, grades) === 'missed' ? ['missed the oral exam'] : []),
  ];
}

function labFailure(course: Course, assessment: LabAssessment): string | undefined {
  const { lab, line, approval, isOpen } = assessment;
  const name = `Lab ${labNumber(lab)}`;
  if (isOpen) return undefined;
  if (line.passed) return approval?.state === 'rejected' ? `${name} was not approved` : undefined;
  if (isFailedByDays(course, line)) return `${name} has too many late days`;
  const score = givenScore(assessment);
  if (score === undefined) return `${name} has no submission that counts`;
  return `${name} has ${score.toFixed2()} points, and needs ${markText(passMarkOf(course, lab))}`;
}

function partFailures(course: Course, marks: Marks | undefined): string[] {
  return finalParts(course).flatMap(({ name, share, mark }) => {
    const points = marks?.points.get(name);
    if (share === 0 || points === undefined || passes(points, mark)) return [];
    if (marks?.absences.includes(name)) return `absent from the ${name}`;
    return `the ${name} score is ${points.toFixed2()}%, and must be ${markText(mark)}%`;
  });
}

/** What keeps the outcome from being final. */
function awaited(course: Course, entry: StudentEntry, marks: Marks | undefined): string[] {
  const labs = entry.labs.filter(({ work }) => !isPractice(course, work.lab));
  const about = (what: string, some: readonly StudentLabEntry[]): string[] => {
    const numbers = some.map(({ work }) => labNumber(work.lab));
    return numbers.length === 0
      ? []
      : [`${what} ${numbers.length === 1 ? 'Lab' : 'Labs'} ${numbers.join(', ')}`];
  };
  const all = [
    ...(entry.ruleEffects.length > 0 ? ['a decision about the edited rules'] : []),
    ...about(
      'the final score in',
      labs.filter(({ isFinal }) => !isFinal),
    ),
    ...about(
      'the approval of',
      labs.filter(({ assessment }) => assessment.isWaiting),
    ),
    ...(requiredExam(course, entry.grades) === 'open' ? ['the oral exam'] : []),
    ...finalParts(course).flatMap(({ name, share }) =>
      share === 0 || marks?.points.has(name) ? [] : `the ${name} score`,
    ),
  ];
  return all.length > 0 ? all : ['a decision by staff'];
}
