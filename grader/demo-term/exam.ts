import { examineeOf } from '../src/term/exam/room/queue.ts';
import type { Student, StudentEntry, Term } from '../src/term/gradebook/gradebook.ts';

/** The student whose oral exam the demo prepares. It is the one with the most points, because working code gives the most questions. */
export function examinedStudent(term: Term): Student | undefined {
  const pointsOf = (entry: StudentEntry): number =>
    examineeOf(term, entry).labs.reduce((sum, { graded }) => sum + (graded?.result.points ?? 0), 0);
  const [best] = term.students
    .filter((entry) => pointsOf(entry) > 0 && !examineeOf(term, entry).isPassed)
    .sort((a, b) => pointsOf(b) - pointsOf(a));
  return best?.student;
}
