/** Rules about scores that are released, or about to be. */

import { localTime, plainTime } from '../../../../course/policy/dates.ts';
import { scoreOf } from '../../../../course/policy/grades/grades.ts';
import { Rational } from '../../../../course/policy/rational.ts';
import { firstAttempt, isInWindow } from '../../../../course/policy/windows.ts';
import type { Book } from '../../facts/book/book.ts';
import { forLogin } from '../../facts/tables/releases.ts';
import { timesOf } from '../../facts/tables/submissions.ts';
import { waitsForOwnDays, waitText } from '../../grades/age/early.ts';
import { runningUntil } from '../../grades/age/moments.ts';
import { hasLostByRegrade } from '../../grades/age/results.ts';
import { isComplete, seenIn } from '../../grades/age/sources.ts';
import { changesSince, pointsOf, releasedScore } from '../../grades/score.ts';
import type { StudentLab } from '../../grades/student-lab.ts';
import { pointsToReach } from '../../grades/with-points.ts';
import type { Found } from '../finding.ts';
import type { Remedy } from '../remedy.ts';
import { choices } from '../version-text.ts';

/** A release would show the hidden checks to a student who can still submit, or do so for free. */
export function runningAttempts(one: StudentLab, book: Book): Found[] {
  const { login, work, assessment } = one;
  const { deadline, freeUntil } = assessment.dueDates;
  const remedies: Remedy[] = [{ type: 'confirm', label: 'Allow a release before then' }];
  const until = runningUntil(book, assessment);
  if (until === undefined || isComplete(book, one)) {
    if (!waitsForOwnDays(book, one)) return [];
    const text = `the score waits until ${localTime(freeUntil, deadline.timeZone)}, when submitting is no longer free`;
    // It has the key of the running extension, so staff allow an earlier release only once.
    return [{ kind: 'running-attempt', subject: deadline.local, text, remedies }];
  }
  const isExtended = (member: string): boolean => book.datesOf(member, work.lab).deadline.local === until;
  const extension = work.members.every(isExtended) ? 'extension' : `personal extension of ${login}`;
  const text = `the ${isExtended(login) ? extension : 'resit'} runs until ${plainTime(until)}, so more work may come`;
  return [{ kind: 'running-attempt', subject: until, text, remedies }];
}

export function changedScores({ login, assessment, release }: StudentLab, book: Book): Found[] {
  return changesSince(release, login, assessment).map((text) => ({
    kind: 'changed-score',
    text,
    remedies: waitText(book, assessment.lab) === undefined ? [{ type: 'release' }] : [],
  }));
}

/** A released score falls because its result is gone or was replaced, and not by new work or an adjustment. */
export function vanishedScores(one: StudentLab, book: Book): Found[] {
  const { login, assessment, work, release } = one;
  const { limit, counted, dueDates, submissions } = assessment;
  const { points } = forLogin(release?.scores, login) ?? {};
  if (points === undefined) return [];
  const isGone = counted.submission === undefined;
  const released = pointsOf({ points }) ?? Rational.ZERO;
  const lost = released.minus(scoreOf(assessment) ?? released);
  if (!lost.exceeds(Rational.ZERO)) return [];
  const { points: current } = releasedScore(assessment);
  // Points can come from an adjustment alone. A release that doesn't name its results doesn't say so.
  const hadResult = release?.results ? forLogin(release.results, login) !== undefined : current === undefined;
  const isPending = work.ungraded.some(
    (row) => row.submittedAt === undefined || isInWindow(firstAttempt(dueDates), timesOf(row)),
  );
  if (isGone ? isPending || !hadResult : !(seenIn(book).lines.length > 0 && hasLostByRegrade(book, one)))
    return [];
  const text = `${points} points were released, but ${isGone ? 'no submission counts now, after a change to groups, extensions or submissions' : `grading again leaves ${current}`}`;
  const remedies = isGone ? choices(...submissions.slice(-1)) : [];
  const added = pointsToReach(book, one, released, lost);
  if (added !== undefined) {
    const label = added.score.equals(released) ? `Keep ${points}` : `Raise it to ${added.score.toDecimal()}`;
    remedies.push({
      type: 'points',
      label,
      points: added.points,
      request: 'none',
      reason: 'The released score stays',
    });
  } else if (limit?.isCostly) remedies.push({ type: 'lift' });
  remedies.push({ type: 'confirm', label: `Lower it to ${current ?? 0}` });
  return [{ kind: 'vanished-score', subject: isGone ? points : `${points} ${current}`, text, remedies }];
}
