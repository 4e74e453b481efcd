/**
 * Where a student stands in a required lab, as far as she may know it. Of unreleased points, she learns only whether they pass.
 *
 * A release stands until new work gets an early verdict. The first row that fits decides:
 *
 * | state    | when                                                                                   |
 * | -------- | -------------------------------------------------------------------------------------- |
 * | `failed` | a release stands, with too few points or too many late days                            |
 * | none     | any other release stands, or the lab isn't due and collected yet                       |
 * | `open`   | her extension still runs                                                               |
 * | `held`   | she is held back, and may know it                                                      |
 * | `open`   | the course has no early verdicts, or her work wasn't looked for since her deadline     |
 * | `passes` | her work passes                                                                        |
 * | `enough` | it has enough points, but an approval or oral exam is missing                          |
 * | `fails`  | otherwise                                                                              |
 *
 * The last three are the early verdicts.
 */

import { lastAdjustment } from '../../../course/policy/adjustments.ts';
import { isPractice } from '../../../course/policy/grades/lab-grade.ts';
import { lastInstant } from '../../../course/policy/lateness.ts';
import { isBy, lastPushed, type Submission } from '../../../course/policy/submissions.ts';
import {
  type Book,
  forLogin,
  isDueFor,
  isUnderway,
  releasedVerdict,
  type StudentLabEntry,
} from '../../gradebook/gradebook.ts';

export interface Notice {
  readonly state: 'passes' | 'enough' | 'fails' | 'open' | 'held' | 'failed';
  /** The last work that the state covers. */
  readonly submission?: Submission | undefined;
}

export function noticeOf(book: Book, one: StudentLabEntry): Notice | undefined {
  if (!isRequired(book, one)) return undefined;
  const isAhead = one.release === undefined || (book.course.earlyVerdict && hasNewWork(book, one));
  const state = isAhead ? earlyState(book, one) : releasedState(book, one);
  if (state === undefined) return undefined;
  const namesWork = book.course.earlyVerdict && state !== 'open' && state !== 'held';
  return { state, submission: namesWork ? lastWork(book, one).at(-1) : undefined };
}

function releasedState({ course }: Book, { work, score }: StudentLabEntry): 'failed' | undefined {
  const verdict = releasedVerdict(course, work.lab, score);
  return verdict === 'too-few-points' || verdict === 'out-of-days' ? 'failed' : undefined;
}

function earlyState(book: Book, one: StudentLabEntry): Notice['state'] | undefined {
  const { course, now } = book;
  const { lab, dueDates, passed, line } = one.assessment;
  if (!isUnderway(book, lab) || !isDueFor(book, one.login, lab)) return undefined;
  const due = lastInstant(dueDates.deadline);
  if (isBy(now, due)) return 'open';
  if (isOpenlyHeld(book, one)) return 'held';
  const isUnseen = one.awaited !== undefined && one.awaited.seenAt <= due.epochMilliseconds;
  if (!course.earlyVerdict || (isUnseen && lastWork(book, one).length === 0)) return 'open';
  if (passed) return 'passes';
  return line.passed ? 'enough' : 'fails';
}

export function isVerdict(notice: Notice | undefined): notice is Notice {
  return notice?.state === 'passes' || notice?.state === 'enough' || notice?.state === 'fails';
}

export function isFailing(notice: Notice | undefined): boolean {
  return notice?.state === 'fails' || notice?.state === 'failed';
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

/** Whether staff have fixed the score, and no resit can change it. */
export function isFixed({ assessment }: StudentLabEntry): boolean {
  return lastAdjustment(assessment).setTo !== undefined;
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
