/** The steps that one lab still needs. */

import { earlyUntil, isFetched, type Unseen } from '../gradebook/gradebook.ts';
import type { EntryFacts, LabFacts, TermFacts } from './facts.ts';
import { endOfDay } from './next-step.ts';
import type { Step, Task } from './step.ts';
import { byUrgency, stepOf } from './step.ts';

type Waiting = EntryFacts & { readonly awaited: Unseen };

/** What staff have given to a run of `deadline`, for the labs that they named. */
export interface Given {
  /** All pages of the lab are written again. */
  readonly isNamed?: boolean;
  /** The lab is released without waiting. */
  readonly early?: boolean | undefined;
}

/** The most urgent first. */
export function labSteps(
  term: TermFacts,
  lab: LabFacts,
  { isNamed = false, early = false }: Given = {},
): Step[] {
  const behind = behindIn(term, lab);
  const toUpdate = lab.dueAt < term.now ? [...toFetch(term, lab, behind), ...toGrade(term, lab)] : [];
  if (lab.waitsForRules) return toUpdate.sort(byUrgency);
  const lacking = behind.filter(
    (one) => !isFetched(one.awaited.source) && !one.isReleased && !one.isHeldBack,
  );
  const lacksWork = lacking.length > 0;
  const isEarly = isEarlyIn(term, lab);
  const canRelease = early || !(isEarly || lacking.some((one) => one.awaited.source === undefined));
  const canPagesWait = !lab.knowsPages || (lacksWork && !lab.isReleased);
  const pages = stepsFor('publish', lab, (one) => isNamed || one.isUnpublished);
  return [
    ...toUpdate,
    ...stepsFor('release', lab, (one) => canRelease && one.isUnreleased),
    ...stepsFor('tell', lab, (one) => one.isUntold),
    ...(canPagesWait ? pages.map(asRoutine) : pages),
    ...stepsFor('decide', lab, (one) => !isEarly && one.needsDecision),
    ...(isEarly ? toConnect(term, lab) : [...toDownload(term, lab, behind, lacksWork), ...toConfirm(lab)]),
    ...toWaitFor(term, lab),
  ].sort(byUrgency);
}

/** A step for the students who need a task, if any do. Those for whom it has failed get a step of their own. */
export function stepsFor(
  task: Task,
  { lab, entries }: LabFacts,
  needsIt: (one: EntryFacts) => boolean,
): Step[] {
  return [false, true].flatMap((hasFailed) => {
    const who = entries.filter((one) => needsIt(one) && one.failedTasks.includes(task) === hasFailed);
    return who.length === 0 ? [] : { ...stepOf(task, lab, who), hasFailed };
  });
}

function asRoutine(step: Step): Step {
  return { ...step, isRoutine: true };
}

export function waitingIn({ entries }: LabFacts): Waiting[] {
  return entries.filter((one): one is Waiting => one.awaited !== undefined);
}

/** Another download would leave a student out again, so it is no use to ask for one. */
export function lookedAt({ seenAt, leftOutAt }: Unseen): number {
  return Math.max(seenAt, leftOutAt);
}

/** The students whose work was last collected before a moment that matters, and that has passed. */
function behindIn(term: TermFacts, lab: LabFacts): Waiting[] {
  const yesterday = endOfDay(term.now, term.timeZone, -1);
  return waitingIn(lab).filter((one) => {
    const isDaily = isFetched(one.awaited.source) && isWatched(term, one);
    const moments = [...checkpointsOf(term, one), ...(isDaily ? [yesterday] : [])];
    return moments.some((at) => lookedAt(one.awaited) <= at && at < term.now);
  });
}

/** The lab isn't due, or its first release waits for the free slip days. */
export function isEarlyIn({ now }: Pick<TermFacts, 'now'>, lab: LabFacts): boolean {
  return now <= earlyUntil(lab);
}

/** Whether the student learns pass or fail before the release. */
export function hearsEarly({ hasEarlyVerdict }: TermFacts, { awaited }: EntryFacts): boolean {
  return hasEarlyVerdict && awaited?.source !== undefined;
}

/** Whether the student knows of a failure, and can still put it right. */
export function isRepairing(term: TermFacts, one: EntryFacts): boolean {
  return one.canRepair && (one.isReleased || hearsEarly(term, one));
}

/** Whether work that comes today needs an answer tomorrow. A download takes an assistant's time, so only a repair is worth a daily one. */
export function isWatched(term: TermFacts, one: EntryFacts): boolean {
  const isLate = one.dueAt < term.now && term.now <= (one.awaited?.until ?? 0);
  return isRepairing(term, one) || (isLate && term.hasEarlyVerdict && isFetched(one.awaited?.source));
}

function isAllOnGitHub({ usesGitHub, labs }: TermFacts): boolean {
  return usesGitHub && labs.every((one) => (one.sources[0] ?? 'github') === 'github');
}

/** Only GitHub shows whether students have a lab. */
export function lacksRepositories(term: TermFacts, { isHandedOut }: LabFacts): boolean {
  return isAllOnGitHub(term) && !isHandedOut;
}

function checkpointsOf(term: TermFacts, one: EntryFacts): readonly number[] {
  return hearsEarly(term, one) ? [one.dueAt, ...one.checkpoints] : one.checkpoints;
}

/** While work is accepted, a fetch that fails is simply repeated by the next run. */
function toFetch({ now }: TermFacts, lab: LabFacts, behind: readonly Waiting[]): Step[] {
  const own = behind.filter(({ awaited }) => isFetched(awaited.source));
  if (own.some((one) => !one.hasFailedFetch))
    return stepsFor('collect', { ...lab, entries: own }, () => true);
  const closed = own.filter(({ awaited }) => awaited.until < now);
  return stepsFor('fetch-again', { ...lab, entries: closed }, () => true);
}

/** Grading is urgent if a verdict or a release waits for it. */
function toGrade(term: TermFacts, lab: LabFacts): Step[] {
  const isUrgent = (one: EntryFacts): boolean =>
    one.isUngraded &&
    (!isEarlyIn(term, lab) || (hearsEarly(term, one) && (lab.lastDueAt < term.now || one.dueAt < term.now)));
  return [
    ...stepsFor('grade', lab, isUrgent),
    ...stepsFor('grade', lab, (one) => one.canGrade && !isUrgent(one)).map(asRoutine),
  ];
}

/** A download takes an assistant's time, so after the one for the verdicts, another is required only before a release, and at the end. */
function toDownload(term: TermFacts, lab: LabFacts, behind: readonly Waiting[], lacksWork: boolean): Step[] {
  const own = behind.filter(({ awaited }) => !isFetched(awaited.source));
  const isClosed = own.some(({ awaited }) => awaited.until < term.now);
  if (!isClosed && !lacksWork) return [];
  if (lab.sources.length === 0) return stepsFor('find-work', lab, (one) => one.awaited !== undefined);
  return [stepOf(isClosed ? 'download-last' : 'download', lab.lab, own)];
}

function lacksSource({ usesGitHub, usesCanvas, labs }: TermFacts): boolean {
  return !usesGitHub && !usesCanvas && labs.every(({ isHandedOut }) => !isHandedOut);
}

/** False if staff enter all work by hand. */
function hasSource({ usesGitHub, usesCanvas, labs }: TermFacts): boolean {
  return usesGitHub || usesCanvas || labs.some(({ sources }) => sources.length > 0);
}

/** Verdicts can't wait for the release, so a lab's source is needed right after its deadline. */
function toConnect(term: TermFacts, lab: LabFacts): Step[] {
  const isUncollected = hasSource(term) && lab.sources.length === 0 && !lab.isUnderway;
  const isNeeded = term.hasEarlyVerdict && lab.dueAt < term.now && (lacksSource(term) || isUncollected);
  return stepsFor('connect', lab, () => isNeeded);
}

function toConfirm(lab: LabFacts): Step[] {
  return stepsFor(
    'confirm-download',
    lab,
    ({ awaited }) => awaited !== undefined && awaited.leftOutAt > awaited.until,
  );
}

function toWaitFor(term: TermFacts, lab: LabFacts): Step[] {
  const { now } = term;
  if (now <= lab.dueAt) {
    const willTell = term.hasEarlyVerdict && (hasSource(term) || lacksSource(term));
    return [{ ...stepOf('await-deadline', lab.lab), at: willTell ? lab.dueAt : lab.freeUntil }];
  }
  const isEarly = isEarlyIn(term, lab);
  const future = lab.entries
    .filter((one) => (isEarly ? hearsEarly(term, one) : !one.isFinal))
    .flatMap((one) => checkpointsOf(term, one))
    .filter((at) => at >= now);
  if (isEarly) return [{ ...stepOf('await-release', lab.lab), at: Math.min(lab.freeUntil, ...future) }];
  if (future.length === 0) return [];
  return [{ ...stepOf('await-close', lab.lab), at: Math.min(...future), closesAt: Math.max(...future) }];
}
