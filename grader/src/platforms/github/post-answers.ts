import { escapeInline } from '../../feedback/formats/markdown-text.ts';
import {
  answersTo,
  forgetRegradeRequest,
  type GivenPoints,
  idlePoints,
  type OwnerEntry,
  requestsOf,
  type Term,
} from '../../term/gradebook/gradebook.ts';
import { isCurrent, releasedLab } from '../../term/status/personal/released-lab.ts';
import type { Comment, GitHub } from './client.ts';

const PERSONAL = 'Staff have decided on this request. The decision is personal, so it is not shown here.';
const UNCHANGED = 'The score stays as it is';
const MIXED = 'Your personal page shows your score';
const LIMITED =
  "Your score is still limited, and added points don't raise it above the limit. Your feedback says why.";

/** Posts the released answers to the requests of a student or group, and closes their issues. Returns the number of these. */
export async function postAnswers(
  github: GitHub,
  org: string,
  repository: string,
  { book }: Term,
  { work, labs }: OwnerEntry,
): Promise<number> {
  let count = 0;
  const released = labs.flatMap((one) => releasedLab(one) ?? []);
  // An answer can name a hidden check, even if it gives no points.
  if (released.length < labs.length) return 0;
  const isReleased = released.every(isCurrent);
  const isCutOff = released.every((one) => one.score.limitedTo !== undefined);
  for (const request of requestsOf(book, work)) {
    const answers = answersTo(book, work, request);
    if (answers.length === 0 || (!isReleased && answers.some(({ value }) => Number(value) !== 0))) continue;
    const comments = await github.comments(org, repository, request.issue);
    const missing = answers.filter((one) => !isPosted(one, comments));
    if (missing.length === 0 && request.reopenedAfter === undefined) {
      // It may have been reopened since it was collected. The next collection then makes it a case.
      const open = await github.issues(org, repository, 'open');
      if (open.some(({ number, state_reason: why }) => number === request.issue && why === 'reopened'))
        continue;
    }
    await github.answer(
      org,
      repository,
      request.issue,
      ...missing.map((one) => commentFor(one, trueHeadline(one, labs), escapeLines)),
      ...(isCutOff && missing.some(({ value, isForAll }) => isForAll && Number(value) > 0) ? [LIMITED] : []),
    );
    forgetRegradeRequest(book.folder, request);
    count++;
  }
  return count;
}

/** An answer claims no points that it doesn't give. */
function trueHeadline(answer: GivenPoints, labs: OwnerEntry['labs']): string {
  const idleIds = labs.flatMap(({ assessment }) => idlePoints(assessment).map(({ id }) => id));
  const idleCount = answer.ids.filter((id) => idleIds.includes(id)).length;
  if (idleCount === 0) return pointsHeadline(answer);
  return idleCount === answer.ids.length ? UNCHANGED : MIXED;
}

function pointsHeadline({ value }: GivenPoints): string {
  const points = Number(value);
  return points === 0 ? UNCHANGED : `${points > 0 ? '+' : ''}${points} points`;
}

export function isPosted(answer: GivenPoints, comments: readonly Comment[]): boolean {
  const posted = comments.map(({ body }) => body?.replaceAll('\r\n', '\n').trim());
  // A comment that has the reason without escapes counts too.
  return [pointsHeadline(answer), UNCHANGED, MIXED].some((headline) =>
    [escapeLines, String].some((format) => posted.includes(commentFor(answer, headline, format))),
  );
}

function commentFor(
  { reason, isForAll }: GivenPoints,
  headline: string,
  format: (text: string) => string,
): string {
  return isForAll ? `${headline}: ${format(reason)}` : PERSONAL;
}

/** In comments, GitHub keeps line breaks. */
function escapeLines(text: string): string {
  return text.split('\n').map(escapeInline).join('\n').trim();
}
