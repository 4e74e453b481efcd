import type { Course } from '../../course/policy/course.ts';
import { isPractice } from '../../course/policy/grades/lab-grade.ts';
import { passes, passMarkOf } from '../../course/policy/pass-mark.ts';
import { Rational } from '../../course/policy/rational.ts';
import {
  changesSince,
  formatOpenLabPart,
  pointsOf,
  releasedVerdict,
  type StudentEntry,
  type Term,
} from '../../term/gradebook/gradebook.ts';

/** `none`: released, but there is nothing to enter. `held`: not released to this student. */
export type PlatformValue =
  | { readonly kind: 'score'; readonly percent: Rational }
  | { readonly kind: 'exempt' }
  | { readonly kind: 'none' }
  | { readonly kind: 'held' };

/** Why no student gets a value for `lab`, or for the lab grade without one. */
export function whySkipped({ labs, book }: Term, lab: string | undefined): string | undefined {
  const isDraft = labs.some(({ id, release }) => dependsOn(book.course, lab, id) && release === undefined);
  return isDraft ? 'not released' : undefined;
}

/** What a learning platform gets for `lab`, or for the lab grade without one. Adds what stays behind to `skipped`. */
export function platformValue(
  course: Course,
  entry: StudentEntry,
  lab: string | undefined,
  skipped: string[],
): PlatformValue {
  if (!isReady(course, entry, lab, skipped)) return { kind: 'held' };
  if (lab === undefined) return labGradeValue(course, entry, skipped);
  const score = entry.labs.find((one) => one.assessment.lab === lab)?.score;
  if (score?.released === undefined) return { kind: 'held' };
  if (score.released.exempt) return { kind: 'exempt' };
  const points = pointsOf(score.released);
  if (points === undefined || course.labs.find(({ id }) => id === lab)?.grading !== 'pass-fail')
    return scored(points);
  const verdict = releasedVerdict(course, lab, score);
  if (verdict !== 'waiting') return scored(Rational.of(verdict === 'passed' ? 100 : 0));
  skipped.push(`${entry.student.login}, ${lab}: needs approval`);
  return { kind: 'none' };
}

/** For a score that is written: says so if it has changed since its release. */
export function outdatedNotes({ student: { login }, labs }: StudentEntry, lab: string | undefined): string[] {
  return labs
    .filter(({ work }) => work.lab === lab)
    .flatMap(({ release, assessment }) => changesSince(release, login, assessment))
    .map((text) => `${login}, ${lab}: ${text}; the file has the released score, so release the lab again`);
}

/** A platform shows only the number, so one that is high enough to pass would hide that the lab part is failed or open. */
function labGradeValue(course: Course, { student, grades }: StudentEntry, skipped: string[]): PlatformValue {
  const { grade } = grades.grade;
  if (grade === undefined || grades.labPartPassed || !passes(grade, passMarkOf(course))) return scored(grade);
  const state = grades.labPartPassed === false ? 'not passed' : formatOpenLabPart(course, grades);
  skipped.push(
    `${student.login}: the lab grade ${grade.toFixed2()} would look like a pass, but the lab part is ${state}`,
  );
  return { kind: 'none' };
}

export function scored(percent: Rational | undefined): PlatformValue {
  return percent === undefined ? { kind: 'none' } : { kind: 'score', percent };
}

/** Whether the column of `target`, or of the lab grade without one, depends on `lab`. */
function dependsOn(course: Course, target: string | undefined, lab: string): boolean {
  return target === undefined ? !isPractice(course, lab) : target === lab;
}

function isReady(
  course: Course,
  { student: { login }, grades, labs, ruleEffects }: StudentEntry,
  lab: string | undefined,
  skipped: string[],
): boolean {
  if (grades.held) {
    skipped.push(`${login}: open misconduct case`);
    return false;
  }
  // Scores are fixed by their release, but the lab grade isn't.
  if (lab === undefined && ruleEffects.length > 0) {
    skipped.push(`${login}: waits for your answer about the edited rules`);
    return false;
  }
  return labs
    .filter((one) => dependsOn(course, lab, one.assessment.lab))
    .every((one) => {
      const holds = [
        ...one.blockers.map(({ text }) => text),
        ...(one.release === undefined ? ['not released for this student'] : []),
      ];
      // After a change, a lab still has its released score, but the lab grade is a draft.
      const reasons = [
        ...holds,
        ...(lab === undefined ? changesSince(one.release, login, one.assessment) : []),
      ];
      if (reasons.length > 0) skipped.push(`${login}, ${one.assessment.lab}: ${reasons.join('; ')}`);
      return reasons.length === 0;
    });
}
