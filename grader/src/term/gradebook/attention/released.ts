/** Rules about scores that are released, or about to be. */

import { plainTime } from '../../../course/policy/dates.ts';
import { lastInstant } from '../../../course/policy/lateness.ts';
import { isBy } from '../../../course/policy/submissions.ts';
import type { Book } from '../book/book.ts';
import { changesSince, releasedScore } from '../scores/score.ts';
import type { StudentLab } from '../scores/student-lab.ts';
import { forLogin } from '../tables/releases.ts';
import type { Found } from './finding.ts';
import { choices } from './version-text.ts';

/** A release would show the hidden checks to a student who can still submit. */
export function runningAttempts(
  { assessment: { dueDates, resits } }: StudentLab,
  { course, now }: Book,
): Found[] {
  const { extension, deadline } = dueDates;
  const isExtended =
    extension !== undefined && isBy(now, lastInstant(deadline, course.slipDays.graceMinutes));
  const until =
    resits.findLast(({ end }) => isBy(now, end))?.until ?? (isExtended ? deadline.local : undefined);
  if (until === undefined) return [];
  const text = `the ${until === deadline.local ? 'extension' : 'resit'} runs until ${plainTime(until)}, so more work may come`;
  return [
    {
      kind: 'running-attempt',
      subject: until,
      text,
      remedies: [{ type: 'confirm', label: 'The work is final' }],
    },
  ];
}

export function changedScores({ login, assessment, release }: StudentLab): Found[] {
  return changesSince(release, login, assessment).map((text) => ({
    kind: 'changed-score',
    text,
    remedies: [{ type: 'release' }],
  }));
}

export function vanishedScores({ login, assessment, work, release }: StudentLab): Found[] {
  if (assessment.counted.submission !== undefined) return [];
  const isPending = work.ungraded.some(
    ({ submittedAt }) => submittedAt === undefined || isBy(submittedAt, assessment.dueDates.cutoff),
  );
  const points = forLogin(release?.scores, login)?.points;
  if (isPending || release === undefined || points === undefined) return [];
  // Points can come from an adjustment alone. Old releases don't say so.
  const hadResult =
    release.results === undefined
      ? releasedScore(assessment).points === undefined
      : forLogin(release.results, login) !== undefined;
  if (!hadResult) return [];
  const text = `${points} points were released, but no submission counts now, after a change to groups, extensions or submissions`;
  return [
    { kind: 'vanished-score', subject: points, text, remedies: choices(...assessment.submissions.slice(-1)) },
  ];
}
