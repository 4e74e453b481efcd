/** What an exam may tell one student about hidden checks: no more than her own release has. */
import type { Question } from '../../feedback/questions/question.ts';
import { forLogin, type StudentLabEntry } from '../gradebook/gradebook.ts';

/** Whether the result that counts was released to her. A later one may have other checks. */
export function isReleased({ release, login, graded, score }: StudentLabEntry): boolean {
  if (release === undefined) return false;
  // If a release doesn't name its results, an unchanged score has to do.
  if (release.results === undefined) return score.status === 'released';
  return forLogin(release.results, login) === graded?.digest;
}

/** Whether she may also see the runs of hidden checks and secret seeds. */
export function isRevealed(own: StudentLabEntry): boolean {
  return own.release?.reveal === true && isReleased(own);
}

/** Whether one of these questions would show her a hidden check too early. */
export function showsHiddenCheck(own: StudentLabEntry, questions: readonly Question[]): boolean {
  if (own.release?.reveal) return false;
  const hidden = own.work.graded.flatMap(({ result }) => result.checks.filter((check) => check.hidden));
  return questions.some(({ kind, subject, run }) =>
    hidden.some(({ id }) => id === (kind === 'failed-check' ? subject : run?.scenario)),
  );
}
