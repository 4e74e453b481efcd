/** The result of each window of a lab, and the one that stands. */

import { adjustedScore, adjustmentIn, type LabAdjustment } from '../adjustments.ts';
import type { DatedCourse } from '../course.ts';
import { ledgerLine } from '../ledger.ts';
import { limitedScore } from '../limit.ts';
import { Rational } from '../rational.ts';
import type { Resit } from '../resits.ts';
import { type Counted, countedSubmission, isBy, isInTime, type Submission } from '../submissions.ts';
import { isInWindow, type Window, type Windows } from '../windows.ts';
import type { Choice, CodeSighting, DueDates, Exemption } from './assessment.ts';
import { hasSeen, isChosen } from './choice.ts';
import { daysLateOf } from './due-dates.ts';
import type { LabLine } from './lab-grade.ts';
import { chargedDays, isPractice, labLine, type Work } from './lab-grade.ts';
import type { Merit } from './ranking.ts';
import { meritOf, ranked } from './ranking.ts';

/** What decides one lab of one student. */
export interface LabFacts {
  readonly course: DatedCourse;
  readonly lab: string;
  readonly dueDates: DueDates;
  readonly resits: readonly Resit[];
  readonly windows: Windows;
  readonly submissions: readonly Submission[];
  readonly choice: Choice | undefined;
  readonly exemption: Exemption | undefined;
  readonly adjustment: LabAdjustment;
  /** The slip days that earlier labs leave. */
  readonly freeDays: number;
  /** The sum of the weights of the student's labs. */
  readonly weights: () => Rational;
  readonly codeOfClass: () => readonly CodeSighting[];
}

export interface WindowResult {
  readonly window: Window;
  readonly counted: Counted;
  /** In a resit, those of the first attempt. */
  readonly daysLate: number;
  readonly work: Work;
}

/** The result of the first attempt by the end of `window`. */
function firstAttemptResult(facts: LabFacts, window: Window): WindowResult {
  const counted = countedInFirstAttempt(facts, window);
  const { daysLate, work } = outcomeOf(facts, counted.submission);
  return { window, counted, daysLate, work };
}

/** The submission that staff chose, or else the last or the best one. */
function countedInFirstAttempt(facts: LabFacts, window: Window): Counted {
  const { course, submissions, choice } = facts;
  const isOwn = (one: Submission): boolean => !isForOtherWindow(facts, window, one);
  const chosen = chosenSubmission(facts);
  return countedSubmission(
    submissions.filter(isOwn),
    window,
    chosen === undefined || isOwn(chosen) ? choice?.commit : undefined,
    course.counts === 'best' ? (accepted) => bestOf(facts, accepted) : undefined,
  );
}

/** Of equal ones the latest. It doesn't depend on later labs, so that they don't change a released score. */
function bestOf(facts: LabFacts, accepted: readonly Submission[]): Submission | undefined {
  const latestFirst = accepted.toReversed();
  if (facts.exemption !== undefined) return latestFirst.sort((a, b) => b.points - a.points)[0];
  return ranked(latestFirst, (one) => meritIn(facts, outcomeOf(facts, one).work))[0];
}

export function lineIn({ course, lab, freeDays }: LabFacts, work: Work): LabLine {
  return labLine(course, lab, work, ledgerLine(lab, chargedDays(work), freeDays));
}

function meritIn(facts: LabFacts, work: Work): Merit {
  return meritOf(facts.course, [lineIn(facts, work)], facts.weights());
}

/** The results of all windows, in their order. A resit has a cap, and the late days of the first attempt stay used. */
export function windowResults(facts: LabFacts): readonly [WindowResult, ...WindowResult[]] {
  const first = firstAttemptResult(facts, facts.windows[0]);
  if (facts.exemption !== undefined || facts.resits.length === 0) return [first];
  const { daysLate, work } = attemptBeforeResit(facts, first);
  const later = facts.windows.slice(1).flatMap((window): WindowResult[] => {
    if (window.resit === undefined) return [firstAttemptResult(facts, window)];
    return resitSubmissions(facts, window).map((submission) => ({
      window,
      counted: { ...first.counted, submission, because: 'resit' },
      daysLate,
      work: {
        kind: 'handed-in',
        score: limitedScore(submission, adjustmentIn(facts.adjustment, window.resit), window.resit?.cap)
          .score,
        days: chargedDays(work),
        isResit: true,
      },
    }));
  });
  return [first, ...later];
}

/** A lab has only one choice. If that names later work, the first attempt costs no more days than its best version. */
function attemptBeforeResit(facts: LabFacts, first: WindowResult): Pick<WindowResult, 'daysLate' | 'work'> {
  if (!facts.choice?.basis || first.counted.because === 'chosen') return first;
  const accepted = facts.submissions.filter((one) => isInWindow(first.window, one.arrival));
  const best = outcomeOf(facts, bestOf(facts, accepted));
  return best.daysLate < first.daysLate ? best : first;
}

/** The results that can stand, the best first. A choice counts against all work that its basis lists, in any attempt. */
export function standingResults(facts: LabFacts, results: readonly WindowResult[]): readonly WindowResult[] {
  const { choice } = facts;
  const isOverruled = ({ counted: { submission } }: WindowResult): boolean =>
    choice !== undefined &&
    !isChosen(choice, submission) &&
    submission?.equivalentCommits.some((commit) => hasSeen(choice, commit)) === true;
  return ranked(
    results.filter((one) => !isOverruled(one)),
    ({ work }) => meritIn(facts, work),
  );
}

/** Only new code counts in a resit: the submission that staff chose, or else the last one, or each where the best one counts. */
function resitSubmissions(facts: LabFacts, window: Window): readonly Submission[] {
  const own = facts.submissions.filter(
    (one) => isInWindow(window, one.arrival) && !isCopied(facts, window, one),
  );
  const chosen = chosenSubmission(facts);
  if (chosen !== undefined && own.includes(chosen)) return [chosen];
  if (facts.course.counts === 'best') return own;
  const last = countedSubmission(own, window).submission;
  return last === undefined ? [] : [last];
}

/** After a sanction, code isn't new if anyone had submitted it before the resit, whatever its comments and points were then. */
function isCopied(
  { submissions, codeOfClass }: LabFacts,
  { resit }: Window,
  { first: { code } }: Submission,
): boolean {
  if (!resit?.followsSanction || code === undefined) return false;
  return [...submissions.map(({ first }) => first), ...codeOfClass()].some(
    (other) => other.code === code && isBy(other.at, resit.from),
  );
}

/** Whether a submission came after `window`, but isn't too late. */
function isForOtherWindow({ windows }: LabFacts, window: Window, { arrival }: Submission): boolean {
  return windows.length > 1 && !isInTime(arrival, window) && windows.some((one) => isInWindow(one, arrival));
}

function chosenSubmission({ submissions, choice }: LabFacts): Submission | undefined {
  return submissions.find((one) => isChosen(choice, one));
}

function outcomeOf(
  { course, lab, dueDates, exemption, adjustment }: LabFacts,
  submission: Submission | undefined,
): Pick<WindowResult, 'daysLate' | 'work'> {
  const daysLate = submission === undefined ? 0 : daysLateOf(dueDates, submission);
  return {
    daysLate,
    work: workOf(exemption, adjustment, submission, isPractice(course, lab) ? 0 : daysLate),
  };
}

/** The outcome of a lab with this submission and these adjustments. */
function workOf(
  exemption: Exemption | undefined,
  adjustment: LabAdjustment,
  submission: Submission | undefined,
  late: number,
): Work {
  if (exemption !== undefined) return { kind: 'exempt' };
  if (submission === undefined) return { kind: 'nothing', score: adjustedScore(Rational.ZERO, adjustment) };
  return {
    kind: 'handed-in',
    score: limitedScore(submission, adjustment).score,
    days: Math.max(0, late - adjustment.forgivenDays),
  };
}
