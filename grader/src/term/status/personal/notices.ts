/** What a student may know before a release. Unreleased points reach a page only as the `state` of a notice. */

import { isPractice } from '../../../course/policy/grades/lab-grade.ts';
import { lastInstant } from '../../../course/policy/lateness.ts';
import { isBy, lastPushed, type Submission } from '../../../course/policy/submissions.ts';
import { dueAt } from '../../gradebook/age/moments.ts';
import { isUnderway } from '../../gradebook/age/sources.ts';
import type { Finding } from '../../gradebook/attention/finding.ts';
import type { FindingKind } from '../../gradebook/attention/kinds.ts';
import { BLOCKING, findingsOf } from '../../gradebook/attention/rules.ts';
import type { Book } from '../../gradebook/book/book.ts';
import { releasedVerdict } from '../../gradebook/scores/score.ts';
import { forLogin } from '../../gradebook/tables/releases.ts';
import type { StudentLabEntry } from '../../gradebook/term.ts';

/** Where a student stands in a lab that isn't released as passed. */
export interface Notice {
  /**
   * `passes`, `enough` (points, but an approval or exam is missing) and `fails` are early verdicts. `open` and `held` have no result.
   * `failed` is released.
   */
  readonly state: 'passes' | 'enough' | 'fails' | 'open' | 'held' | 'failed';
  /** The last work that the state covers. */
  readonly submission?: Submission | undefined;
}

export function isVerdict(notice: Notice | undefined): notice is Notice {
  return notice?.state === 'passes' || notice?.state === 'enough' || notice?.state === 'fails';
}

export function isFailing(notice: Notice | undefined): boolean {
  return notice?.state === 'fails' || notice?.state === 'failed';
}

export function hasCosts(notice: Notice | undefined): boolean {
  return notice?.state === 'open' || isFailing(notice);
}

/** Whether she may know that she is held back. A running attempt only delays the release. */
export function isOpenlyHeld({ course, releases }: Book, { blockers, work }: StudentLabEntry): boolean {
  // Hidden checks can hold a student back, so that shows only once her classmates have results.
  const hasResults = course.earlyVerdict || releases.some(({ lab }) => lab === work.lab);
  return hasResults && blockers.some(({ kind }) => kind !== 'running-attempt');
}

export function isAsReleased({ score, blockers }: StudentLabEntry): boolean {
  return score.status === 'released' && blockers.length === 0;
}

export function isRequired({ course }: Book, { assessment }: StudentLabEntry): boolean {
  return !(assessment.exemption || assessment.adjustment.isCarried || isPractice(course, assessment.lab));
}

/** A release stands until there is new work that gets a verdict. */
export function noticeOf(book: Book, one: StudentLabEntry): Notice | undefined {
  if (!isRequired(book, one)) return undefined;
  const isAhead = one.release === undefined || (book.course.earlyVerdict && hasNewWork(book, one));
  return isAhead ? earlyNotice(book, one) : releasedNotice(book, one);
}

/** Only a failure that a further push can repair needs one. */
function releasedNotice(book: Book, one: StudentLabEntry): Notice | undefined {
  const verdict = releasedVerdict(book.course, one.work.lab, one.score);
  if (verdict !== 'too-few-points' && verdict !== 'out-of-days') return undefined;
  return { state: 'failed', submission: book.course.earlyVerdict ? lastWork(book, one).at(-1) : undefined };
}

/** There is none until the lab is due. A verdict waits for her own deadline, and until her work is collected and not held back. */
function earlyNotice(book: Book, one: StudentLabEntry): Notice | undefined {
  const { course, now } = book;
  const { assessment, awaited } = one;
  const { lab, dueDates } = assessment;
  if (!isUnderway(book, lab) || Date.parse(now) <= dueAt(course, lab)) return undefined;
  const due = lastInstant(dueDates.deadline, course.slipDays.graceMinutes);
  if (isBy(now, due)) return { state: 'open' };
  if (isOpenlyHeld(book, one)) return { state: 'held' };
  const submission = lastWork(book, one).at(-1);
  const isUnseen = !submission && awaited !== undefined && awaited.seenAt <= due.epochMilliseconds;
  if (!course.earlyVerdict || isUnseen) return { state: 'open' };
  return { state: assessment.passed ? 'passes' : assessment.line.passed ? 'enough' : 'fails', submission };
}

/** How a student ends a hold herself. None of these depends on hidden checks. */
const OWN_REMEDIES: Partial<Record<FindingKind, string>> = {
  'other-branch': 'To submit it, merge it into the default branch, and push. Otherwise, ask us to ignore it.',
  'wrong-folder': 'To submit it, put your files into that folder, and push.',
  'second-repository': 'If it is yours, push it to the repository that we gave you for this lab.',
  'lost-push': 'If you still have it, push it.',
  invitation: 'Accept the invitation on GitHub, or ask us for a new one.',
};

/** What keeps her work or her repair from being graded, if she can fix it herself. */
export function ownHolds(book: Book, one: StudentLabEntry): (Finding & { readonly advice: string })[] {
  const state = noticeOf(book, one)?.state;
  if (state !== 'held' && state !== 'failed') return [];
  return findingsOf(book, one, BLOCKING).flatMap((finding) => {
    const advice = OWN_REMEDIES[finding.kind];
    return advice !== undefined && BLOCKING.includes(finding.category) ? { ...finding, advice } : [];
  });
}

/** The last work of each attempt, oldest first. Naming the best one would give hidden points away. */
export function lastWork({ course }: Book, { assessment }: StudentLabEntry): Submission[] {
  const { counted, windows, submissions } = assessment;
  if (counted.submission && windows.length === 1 && course.counts !== 'best') return [counted.submission];
  return windows
    .toSorted((a, b) => a.end.epochMilliseconds - b.end.epochMilliseconds)
    .flatMap((window) => lastPushed(submissions, window)?.submission ?? []);
}

/** Whether she may know that the release doesn't cover her work. Without verdicts, a new best one would give its points away. */
export function hasNewWork({ course }: Book, one: StudentLabEntry): boolean {
  const { release, login, graded, work } = one;
  if (release === undefined) return true;
  if (isAsReleased(one) || (course.counts === 'best' && !course.earlyVerdict)) return false;
  return (
    (release.results !== undefined && forLogin(release.results, login) !== graded?.digest) ||
    work.pushes.some(({ submittedAt = '' }) => Date.parse(submittedAt) > Date.parse(release.at))
  );
}
