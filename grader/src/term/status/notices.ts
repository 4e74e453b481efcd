/** What a student may know before a release. Unreleased points reach a page only as the `state` of a notice. */

import { Temporal } from 'temporal-polyfill';
import type { LabSubmissions, StudentRecord } from '../../course/policy/grades/assessment.ts';
import { labResultsOf } from '../../course/policy/grades/grades.ts';
import { isPractice, type LabGrade } from '../../course/policy/grades/lab-grade.ts';
import { lastInstant } from '../../course/policy/lateness.ts';
import { isBy, lastPushed, type Submission } from '../../course/policy/submissions.ts';
import { isLostToDays, repairAt, supposedPush } from '../../course/policy/what-if/repairs.ts';
import { dueAt } from '../gradebook/age/moments.ts';
import { editedRules } from '../gradebook/age/rules.ts';
import { isUnderway } from '../gradebook/age/sources.ts';
import type { Finding } from '../gradebook/attention/finding.ts';
import type { FindingKind } from '../gradebook/attention/kinds.ts';
import { BLOCKING, findingsOf } from '../gradebook/attention/rules.ts';
import type { Book } from '../gradebook/book/book.ts';
import { oncePerBook } from '../gradebook/book/once-per-lab.ts';
import { pointsOf, releasedVerdict } from '../gradebook/scores/score.ts';
import { forLogin } from '../gradebook/tables/releases.ts';
import type { StudentEntry, StudentLabEntry } from '../gradebook/term.ts';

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
function isOpenlyHeld({ course, releases }: Book, { blockers, work }: StudentLabEntry): boolean {
  // Hidden checks can hold a student back, so that shows only once her classmates have results.
  const hasResults = course.earlyVerdict || releases.some(({ lab }) => lab === work.lab);
  return hasResults && blockers.some(({ kind }) => kind !== 'running-attempt');
}

export function isAsReleased({ score, blockers }: StudentLabEntry): boolean {
  return score.status === 'released' && blockers.length === 0;
}

function isRequired({ course }: Book, { assessment }: StudentLabEntry): boolean {
  return !(assessment.exemption || assessment.adjustment.isCarried || isPractice(course, assessment.lab));
}

export function noticeOf(book: Book, one: StudentLabEntry): Notice | undefined {
  const { course, now } = book;
  const { assessment, release, awaited } = one;
  const { lab, dueDates } = assessment;
  if (!isRequired(book, one)) return undefined;
  if (release !== undefined && !(course.earlyVerdict && hasNewWork(book, one))) {
    const verdict = releasedVerdict(course, lab, one.score);
    if (verdict !== 'too-few-points' && verdict !== 'out-of-days') return undefined;
    return { state: 'failed', submission: course.earlyVerdict ? lastWork(book, one).at(-1) : undefined };
  }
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
  'other-branch': 'To submit it, merge it into the default branch, and push.',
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
function lastWork({ course }: Book, { assessment }: StudentLabEntry): Submission[] {
  const { counted, windows, submissions } = assessment;
  if (counted.submission && windows.length === 1 && course.counts !== 'best') return [counted.submission];
  return windows
    .toSorted((a, b) => a.end.epochMilliseconds - b.end.epochMilliseconds)
    .flatMap(({ end }) => lastPushed(submissions, end)?.submission ?? []);
}

function hasNewWork({ course }: Book, one: StudentLabEntry): boolean {
  const { release, login, graded, work } = one;
  if (release === undefined) return true;
  if (isAsReleased(one) || (course.counts === 'best' && !course.earlyVerdict)) return false;
  return (
    (release.results !== undefined && forLogin(release.results, login) !== graded?.digest) ||
    work.pushes.some(({ submittedAt = '' }) => Date.parse(submittedAt) > Date.parse(release.at))
  );
}

/** Unreleased work keeps its time but has no points, so it is treated like any lab that can still get all of them. */
function knownWork(book: Book, one: StudentLabEntry, isCharged: boolean): readonly Submission[] {
  if (isCharged && hasNewWork(book, one))
    return lastWork(book, one).flatMap(({ first }) => (first.at ? supposedPush(first.at, 0) : []));
  const { points, deducted, days = 0 } = one.score.released ?? {};
  const { dueDates, adjustment } = one.assessment;
  const late = days === 0 ? 0 : days + adjustment.forgivenDays;
  const asNumber = (text: string | undefined): number => Number(pointsOf({ points: text })?.toFixed2() ?? 0);
  return supposedPush(
    lastInstant(dueDates.deadline, 0, late).toString(),
    asNumber(points) + asNumber(deducted),
  );
}

/** A student's term without drafts. All costs on her page are computed from it. */
export interface Known {
  readonly record: StudentRecord;
  readonly grade: LabGrade;
  /** Whether late days fail the labs. `perhaps` if that depends on which submission will count. */
  readonly lost: 'no' | 'perhaps' | 'yes';
}

const knownIn = oncePerBook(() => new WeakMap<StudentEntry, Known>());

export function knownTo(book: Book, student: StudentEntry): Known {
  const cached = knownIn(book).get(student);
  if (cached !== undefined) return cached;
  const all = book.recordOf(student.student.login);
  const drafts = student.labs.filter((one) => !isAsReleased(one));
  // A repair must overcome the adjustments that a verdict includes.
  const secret = drafts.flatMap((one) => (noticeOf(book, one)?.state === 'fails' ? [] : one.work.lab));
  const adjustments = all.adjustments.filter(
    ({ lab = '', kind }) => !secret.includes(lab) || (kind !== 'points' && kind !== 'misconduct'),
  );
  const charging = (isCharged: (one: StudentLabEntry) => boolean): Known => {
    const work = new Map<string, LabSubmissions>(all.work);
    for (const one of drafts)
      work.set(one.work.lab, { submissions: knownWork(book, one, isCharged(one)), choice: undefined });
    const record = { ...all, work, adjustments };
    const { grade } = labResultsOf(book.course, record);
    const isLost = isLostToDays(book.course, grade) && !editedRules(book).isLabPartWaiting;
    return { record, grade, lost: isLost ? 'yes' : 'no' };
  };
  const isDecided = (one: StudentLabEntry): boolean =>
    isVerdict(noticeOf(book, one)) &&
    (book.course.counts !== 'best' || one.assessment.submissions.length < 2);
  const likely = charging((one) => !isOpenlyHeld(book, one));
  const isUnsure = likely.lost === 'yes' && charging(isDecided).lost === 'no';
  const known: Known = isUnsure ? { ...likely, lost: 'perhaps' } : likely;
  knownIn(book).set(student, known);
  return known;
}

/** Whether she passes the labs, with nothing but released scores. */
export function hasPassedLabs(book: Book, { labs, grades }: StudentEntry): boolean {
  return labs.every((one) => isAsReleased(one) || !isRequired(book, one)) && grades.labPartPassed === true;
}

/** For staff: whether she fails as things stand, and a further push can still pass this lab and the labs. */
export function canRepair(book: Book, one: StudentLabEntry): boolean {
  const { lab, line, resits, windows } = one.assessment;
  if (!isRequired(book, one) || !windows.some(({ end }) => isBy(book.now, end))) return false;
  if (line.passed && !isLostToDays(book.course, one.grades.grade)) return false;
  const times = [Temporal.Instant.from(book.now), ...resits.map(({ end }) => end)];
  return times.filter((at) => isBy(book.now, at)).some(repairAt(book.course, book.recordOf(one.login), lab));
}
