import type { Course } from '../../../course/policy/course.ts';
import type { Grades } from '../../../course/policy/grades/grades.ts';
import { isPractice } from '../../../course/policy/grades/lab-grade.ts';
import { needsOralExam } from '../../../course/policy/grades/outlook.ts';
import { labNumber } from '../../../course/policy/lab-id.ts';

/** Such as `not final (needs the approval of Lab 2, the oral exam)`, for a lab part that is open. */
export function formatOpenLabPart(course: Course, grades: Grades): string {
  const missing = [
    ...grades.labs
      .filter(({ lab, isOpen }) => isOpen && !isPractice(course, lab))
      .map(({ lab, isWaiting }) => `the ${isWaiting ? 'approval' : 'score'} of Lab ${labNumber(lab)}`),
    ...(needsOralExam(course, grades) ? ['the oral exam'] : []),
  ];
  return missing.length === 0 ? 'not final' : `not final (needs ${missing.join(', ')})`;
}
