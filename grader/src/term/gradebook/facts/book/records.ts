import { isSanction } from '../../../../course/policy/adjustments.ts';
import type { DatedCourse } from '../../../../course/policy/course.ts';
import type { Schedule } from '../../../../course/policy/grades/assessment.ts';
import {
  dueDatesOf,
  type LabSubmissions,
  type StudentRecord,
} from '../../../../course/policy/grades/grades.ts';
import { countedSubmission } from '../../../../course/policy/submissions.ts';
import { firstAttempt } from '../../../../course/policy/windows.ts';
import type { ValidationErrors } from '../../../../files/csv.ts';
import { byLogin, byOwner } from '../../../lookup.ts';
import type { Facts } from './facts.ts';
import type { OwnerWork } from './work.ts';

/** Returns a function that collects everything that determines a student's grades for some work. */
export function recordsOf(
  facts: Facts,
  scheduleOf: (login: string) => Schedule,
  codeOfClass: NonNullable<StudentRecord['codeOfClass']>,
): (login: string, work: readonly OwnerWork[]) => StudentRecord {
  const exemptionsOf = byLogin(facts.exemptions);
  const adjustmentsOf = byLogin(facts.adjustments);
  const marksOf = byLogin(facts.marks);
  const choicesOf = byOwner(facts.choices);
  return (login, work) => {
    const [marks] = marksOf(login);
    const labs = work.map(({ lab, owner, submissions }): [string, LabSubmissions] => [
      lab,
      { submissions, choice: choicesOf(lab, login)[0] ?? choicesOf(lab, owner)[0] },
    ]);
    return {
      login,
      work: new Map(labs),
      ...scheduleOf(login),
      exemptions: exemptionsOf(login),
      adjustments: adjustmentsOf(login),
      marks: marks?.points ?? new Map(),
      ...(adjustmentsOf(login).some(isSanction) && { codeOfClass }),
    };
  };
}

/** Checks that each choice matches a submission. */
export function checkChoices(
  course: DatedCourse,
  records: readonly StudentRecord[],
  errors: ValidationErrors,
): void {
  const found = new Set<string>();
  for (const record of records) {
    for (const [lab, { submissions, choice }] of record.work) {
      if (choice === undefined) continue;
      try {
        countedSubmission(submissions, firstAttempt(dueDatesOf(course, lab, record)), choice.commit);
      } catch (error) {
        if (!(error instanceof RangeError)) throw error;
        // A set, because the choice of a group is checked for each member.
        found.add(`${choice.source}: ${error.message}`);
      }
    }
  }
  errors.push(...found);
}
