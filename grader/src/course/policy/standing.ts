/** The result of each window of a lab, and the one that stands. */
import { adjustedScore, type LabAdjustment } from './adjustments.ts';
import type { Choice, DueDates, Exemption } from './assessment.ts';
import { bestInLab } from './best-in-lab.ts';
import type { DatedCourse } from './course.ts';
import { daysLateOf } from './due-dates.ts';
import { chargedDays, isPractice, labLine, slipCostOf, type Work } from './lab-grade.ts';
import { ledgerLine } from './ledger.ts';
import { limitedScore } from './limit.ts';
import { Rational } from './rational.ts';
import type { Resit } from './resits.ts';
import { type Counted, countedSubmission, isBy, type Submission } from './submissions.ts';
import { isInWindow, type Window, type Windows } from './windows.ts';

/** The submission to count for each lab. Undefined means no submission. */
export type Picked = ReadonlyMap<string, Submission | undefined>;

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
}

export interface WindowResult {
  readonly window: Window;
  readonly counted: Counted;
  /** In a resit, those of the first attempt. */
  readonly daysLate: number;
  readonly work: Work;
}

/** The result of the first attempt by the end of `window`. `pick` replaces its submission, unless that competes in a later window anyway. */
export function firstAttemptResult(facts: LabFacts, window: Window, pick?: Picked): WindowResult {
  const own = countedInFirstAttempt(facts, window);
  const picked = pick?.get(facts.lab);
  const isReplaced = pick !== undefined && !(picked && isForOtherWindow(facts, window, picked));
  const counted = isReplaced ? { ...own, submission: picked } : own;
  const { daysLate, work } = outcomeOf(facts, counted.submission);
  return { window, counted, daysLate, work };
}

/** The submission that staff chose, or else the last or the best one. */
function countedInFirstAttempt(facts: LabFacts, window: Window): Counted {
  const { course, lab, submissions, choice, freeDays } = facts;
  const best = (accepted: readonly Submission[]): Submission | undefined => {
    const options = accepted.map((submission) => ({ submission, work: outcomeOf(facts, submission).work }));
    return bestInLab(course, lab, options, { freeDays, weights: facts.weights() });
  };
  const isOwn = (one: Submission): boolean => !isForOtherWindow(facts, window, one);
  const chosen = chosenSubmission(facts);
  return countedSubmission(
    submissions.filter(isOwn),
    window.end,
    chosen === undefined || isOwn(chosen) ? choice?.commit : undefined,
    course.counts === 'best' ? best : undefined,
  );
}

/** The results of the windows after the first one. A resit has a cap, and the late days of the first attempt stay used. */
export function laterResults(facts: LabFacts, first: WindowResult): WindowResult[] {
  if (facts.exemption !== undefined || facts.resits.length === 0) return [];
  return facts.windows.slice(1).flatMap((window): WindowResult[] => {
    if (window.resit === undefined) return [firstAttemptResult(facts, window)];
    const cap = Rational.of(window.resit.cap ?? 100);
    return resitSubmissions(facts, window).map((submission) => ({
      window,
      counted: { ...first.counted, submission, because: 'resit' },
      daysLate: first.daysLate,
      work: {
        kind: 'handed-in',
        score: Rational.min(limitedScore(submission, facts.adjustment).score, cap),
        days: chargedDays(first.work),
        isResit: true,
      },
    }));
  });
}

/** The best result stands, and of equal ones the earliest. */
export function standingResult(
  facts: LabFacts,
  first: WindowResult,
  later: readonly WindowResult[],
): WindowResult {
  return later.reduce((best, one) => (compareResults(facts, one, best) > 0 ? one : best), first);
}

/** A pass comes first, then the effect on the lab grade, the score, the fewest late days, and having submitted anything. */
function compareResults(facts: LabFacts, one: WindowResult, other: WindowResult): number {
  const [a, b] = [meritOf(facts, one.work), meritOf(facts, other.work)];
  return (
    Number(a.passed) - Number(b.passed) ||
    a.worth.compare(b.worth) ||
    a.score.compare(b.score) ||
    chargedDays(other.work) - chargedDays(one.work) ||
    Number(one.work.kind === 'handed-in') - Number(other.work.kind === 'handed-in')
  );
}

function meritOf(
  { course, lab, freeDays, weights }: LabFacts,
  work: Work,
): { passed: boolean; worth: Rational; score: Rational } {
  const ledger = ledgerLine(lab, chargedDays(work), freeDays);
  const { passed, weight, counted } = labLine(course, lab, work, ledger);
  const score = counted ?? (work.kind === 'exempt' ? Rational.ZERO : work.score);
  const share = weight === undefined ? Rational.ZERO : score.times(weight).over(weights());
  return { passed, worth: share.minus(slipCostOf(course, ledger.extra)), score };
}

/** Only new code counts in a resit: the submission that staff chose, or else the last one, or each where the best one counts. */
function resitSubmissions(facts: LabFacts, window: Window): readonly Submission[] {
  const own = facts.submissions.filter(({ first }) => isInWindow(window, first.at));
  const chosen = chosenSubmission(facts);
  if (chosen !== undefined && own.includes(chosen)) return [chosen];
  if (facts.course.counts === 'best') return own;
  const last = countedSubmission(own, window.end).submission;
  return last === undefined ? [] : [last];
}

/** Whether a submission came after `window`, but isn't too late. */
function isForOtherWindow({ windows }: LabFacts, window: Window, { first: { at } }: Submission): boolean {
  return windows.length > 1 && !isBy(at, window.end) && windows.some((one) => isInWindow(one, at));
}

function chosenSubmission({ submissions, choice }: LabFacts): Submission | undefined {
  return (
    choice && submissions.find(({ commits }) => commits.some((commit) => commit.startsWith(choice.commit)))
  );
}

function outcomeOf(
  { course, lab, dueDates, exemption, adjustment }: LabFacts,
  submission: Submission | undefined,
): Pick<WindowResult, 'daysLate' | 'work'> {
  const daysLate = submission === undefined ? 0 : daysLateOf(course, dueDates, submission);
  return {
    daysLate,
    work: workOf(exemption, adjustment, submission, isPractice(course, lab) ? 0 : daysLate),
  };
}

/** The outcome of a lab with this submission and these adjustments. */
export function workOf(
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
