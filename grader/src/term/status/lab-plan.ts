/** How far one lab is, and the steps that it still needs. */

import { labNumber } from '../../course/policy/lab-id.ts';
import { quote } from '../../course/shell-text.ts';
import { counted } from '../../plain-text.ts';
import type { Unseen } from '../gradebook/age/sources.ts';
import { isUnconfirmed } from '../gradebook/age/sources.ts';
import type { EntryFacts, LabFacts, TermFacts } from './facts.ts';
import type { NextStep } from './next-step.ts';
import {
  byUrgency,
  decision,
  endOfDay,
  formatAfter,
  formatDay,
  formatMoment,
  update,
  wait,
} from './next-step.ts';

export interface LabPlan {
  readonly lab: string;
  /** Of students or groups. */
  readonly ownerCount: number;
  readonly workCount: number;
  readonly releasedCount: number;
  /** It isn't due, or its first release waits for the free slip days. */
  readonly isEarly: boolean;
  readonly canGrade: boolean;
  /** Why it keeps grades from being final, unless that is among the findings that hold students back. */
  readonly whyOpen: string | undefined;
  /** The most urgent first. */
  readonly steps: readonly NextStep[];
  /** For its row in the table. */
  readonly summary: string;
}

type Waiting = EntryFacts & { readonly awaited: Unseen };

export function labPlan(term: TermFacts, lab: LabFacts): LabPlan {
  const { now } = term;
  const waiting = lab.entries.filter((one): one is Waiting => one.awaited !== undefined);
  const yesterday = endOfDay(now, term.timeZone, -1);
  const behind = waiting.filter((one) => {
    const isDaily = one.awaited.source === 'github' && isWatched(term, one);
    return [...checkpointsOf(term, one), ...(isDaily ? [yesterday] : [])].some(
      (at) => one.awaited.seenAt <= at && at < now,
    );
  });
  // A release now would tell students about work that is known to be out of date.
  const lacksWork = behind.some(
    (one) => one.awaited.source !== 'github' && !one.isReleased && !one.isHeldBack,
  );
  const isDue = lab.dueAt < now;
  const isEarly = isEarlyIn(term, lab);
  const steps = [
    ...(isDue ? [...toFetch(term, lab, behind), ...toProcess(term, lab, lacksWork)] : []),
    ...(isEarly
      ? toConnect(term, lab)
      : [...toDownload(term, lab, behind, lacksWork), ...toConfirm(term, lab, waiting)]),
    ...toWaitFor(term, lab),
  ].sort(byUrgency);
  const ownerCount = countOwners(lab, () => true);
  return {
    lab: lab.lab,
    ownerCount,
    workCount: countOwners(lab, (one) => one.hasWork),
    releasedCount: ownerCount - countOwners(lab, (one) => !one.isReleased),
    isEarly,
    canGrade: isDue && lab.entries.some((one) => one.canGrade),
    whyOpen: whyOpen(term, lab, waiting),
    steps,
    summary: summaryOf(term, lab, steps),
  };
}

export function isEarlyIn({ now }: TermFacts, lab: LabFacts): boolean {
  return now <= (lab.isReleased ? lab.dueAt : lab.freeUntil);
}

function countOwners({ entries }: LabFacts, fits: (one: EntryFacts) => boolean): number {
  return new Set(entries.filter(fits).map(({ owner }) => owner)).size;
}

/** Whether the student learns pass or fail before the release. */
export function hearsEarly({ hasEarlyVerdict }: TermFacts, { awaited }: EntryFacts): boolean {
  return hasEarlyVerdict && awaited?.source === 'github';
}

/** Whether the student knows of a failure, and can still put it right. */
export function isRepairing(term: TermFacts, one: EntryFacts): boolean {
  return one.canRepair && (one.isReleased || hearsEarly(term, one));
}

/** Whether work that comes today needs an answer tomorrow. */
export function isWatched(term: TermFacts, one: EntryFacts): boolean {
  const isLate = one.dueAt < term.now && term.now <= (one.awaited?.until ?? 0);
  return isRepairing(term, one) || (isLate && hearsEarly(term, one));
}

/** Only GitHub shows whether students have a lab. */
export function lacksRepositories({ usesGitHub, labs }: TermFacts, { isHandedOut }: LabFacts): boolean {
  const isAllOnGitHub = usesGitHub && labs.every((one) => one.sources[0] !== 'download');
  return isAllOnGitHub && !isHandedOut;
}

function checkpointsOf(term: TermFacts, one: EntryFacts): readonly number[] {
  return hearsEarly(term, one) ? [one.dueAt, ...one.checkpoints] : one.checkpoints;
}

function summaryOf(term: TermFacts, lab: LabFacts, steps: readonly NextStep[]): string {
  if (term.now <= lab.dueAt && lacksRepositories(term, lab)) return 'not handed out';
  // The run that prints the table does these next, so they would hide the state of the lab.
  const first = steps.find(({ task }) => task !== 'tell' && task !== 'publish');
  if (first === undefined) return lab.entries.some((one) => one.needsApproval) ? 'record approvals' : 'final';
  const { length } = lab.entries.filter((one) => isRepairing(term, one) && !one.isHeldBack);
  if (first.kind !== 'wait' || length === 0) return first.text;
  return `${length} ${length === 1 ? "doesn't" : "don't"} pass yet; ${first.text}`;
}

function whyOpen(
  { now, timeZone }: TermFacts,
  lab: LabFacts,
  waiting: readonly Waiting[],
): string | undefined {
  if (waiting.length > 0 && !lab.isPractice)
    return now <= lab.dueAt ? 'not due yet' : whyAwaited(now, timeZone, waiting);
  return lab.entries.some((one) => one.isDisputed) ? WHY_DISPUTED : undefined;
}

export const WHY_DISPUTED = 'a regrade request or a suspicion of copying is open';

/** The reason of the students who are closest to being final. */
export function whyAwaited(
  now: number,
  timeZone: string,
  waiting: readonly { readonly awaited: Unseen }[],
): string {
  const format = (at: number): string => formatMoment(at, timeZone);
  const until = Math.min(...waiting.map(({ awaited }) => awaited.until));
  if (now <= until) return `work is accepted until ${format(until)}`;
  const seenAt = Math.min(...waiting.map(({ awaited }) => awaited.seenAt));
  if (seenAt > until) return 'the last download is not confirmed';
  return `work was accepted until ${format(until)}, and ${seenAt === 0 ? 'no collection is recorded since' : `was last collected on ${format(seenAt)}`}`;
}

function toFetch({ now }: TermFacts, lab: LabFacts, behind: readonly Waiting[]): NextStep[] {
  const own = behind.filter(({ awaited }) => awaited.source === 'github');
  if (own.some((one) => !one.hasFailedFetch))
    return [update(lab.isUnderway ? 'collect again' : 'collect the work', 'collect')];
  return own
    .filter(({ awaited }) => awaited.until < now)
    .map(({ owner }) => ({
      kind: 'decide',
      text: `fetch the work of ${owner} again, or say that no more will come`,
      commands: [['deadline'], ['complete', `${labOption(lab)} --student ${quote(owner)}`]],
    }));
}

export function labOption({ lab }: LabFacts): string {
  return `--lab ${labNumber(lab)}`;
}

export function withDownload(lab: LabFacts): NextStep['commands'][number] {
  return ['deadline', `${labOption(lab)} --from FILE${lab.hadTimes ? ' --times FILE' : ''}`];
}

/** A download takes an assistant's time, so one is required only before a release, and at the end. */
function toDownload(
  term: TermFacts,
  lab: LabFacts,
  behind: readonly Waiting[],
  lacksWork: boolean,
): NextStep[] {
  const isClosed = behind.some(({ awaited }) => awaited.source !== 'github' && awaited.until < term.now);
  if (!isClosed && !lacksWork) return [];
  const hasSource = lab.sources.length > 0;
  const commands: NextStep['commands'] = [
    withDownload(lab),
    ...(isClosed || !hasSource ? [['complete', labOption(lab)] as const] : []),
  ];
  if (hasSource) {
    const text = `get a new download${isClosed ? ', and confirm it' : ''}`;
    return [{ kind: 'download', text, commands }];
  }
  const sources = term.labs.flatMap((one) => one.sources);
  const fetch: NextStep['commands'] = sources.includes('github')
    ? [['deadline']]
    : sources.length === 0
      ? [['deadline', '--org NAME']]
      : [];
  const text = 'collect the work, or say that none will come';
  return [{ kind: 'download', text, commands: [...fetch, ...commands] }];
}

function lacksSource({ usesGitHub, labs }: TermFacts): boolean {
  return !usesGitHub && labs.every(({ isHandedOut }) => !isHandedOut);
}

/** Verdicts can't wait for the release, so the term's source is needed right after the first deadline. */
function toConnect(term: TermFacts, lab: LabFacts): NextStep[] {
  if (!term.hasEarlyVerdict || term.now <= lab.dueAt || !lacksSource(term)) return [];
  return [
    { kind: 'download', text: 'collect the work', commands: [['deadline', '--org NAME'], withDownload(lab)] },
  ];
}

function toConfirm({ timeZone }: TermFacts, lab: LabFacts, waiting: readonly Waiting[]): NextStep[] {
  const ends = waiting.flatMap(({ awaited }) => (isUnconfirmed(awaited) ? awaited.until : []));
  if (ends.length === 0) return [];
  const text = `confirm a download made ${formatAfter(Math.max(...ends), timeZone).replace(/^on .*/, '$& or later')}`;
  return [{ kind: 'download', text, commands: [withDownload(lab), ['complete', labOption(lab)]] }];
}

function toProcess(term: TermFacts, lab: LabFacts, lacksWork: boolean): NextStep[] {
  const isEarly = isEarlyIn(term, lab);
  const ungraded = countOwners(lab, (one) => one.isUngraded && (!isEarly || hearsEarly(term, one)));
  const scores = isEarly || lacksWork ? 0 : lab.unreleasedCount;
  const cases = isEarly ? 0 : countOwners(lab, (one) => one.needsDecision);
  const verdicts = lab.untoldCount;
  const pages = lacksWork && !lab.isReleased ? 0 : lab.unpublishedCount;
  return [
    ...(ungraded > 0 ? [update(`grade ${counted(ungraded, 'submission')}`, 'grade')] : []),
    ...(scores > 0 ? [update(`release ${counted(scores, 'score')}`, 'release')] : []),
    ...(verdicts > 0 ? [update(`tell ${counted(verdicts, 'student')} whether they pass`, 'tell')] : []),
    ...(pages > 0 ? [update(`publish ${counted(pages, 'page')}`, 'publish')] : []),
    ...(cases > 0 ? [decision(`decide ${counted(cases, 'case')}`)] : []),
  ];
}

function toWaitFor(term: TermFacts, lab: LabFacts): NextStep[] {
  const { now, timeZone } = term;
  if (now <= lab.dueAt) {
    const willTell =
      term.hasEarlyVerdict && (term.usesGitHub ? lab.sources[0] !== 'download' : lacksSource(term));
    return [wait(`due ${formatDay(lab.deadline, timeZone)}`, willTell ? lab.dueAt : lab.freeUntil)];
  }
  const isEarly = isEarlyIn(term, lab);
  const future = lab.entries
    .filter((one) => (isEarly ? hearsEarly(term, one) : !one.isFinal))
    .flatMap((one) => checkpointsOf(term, one))
    .filter((at) => at >= now);
  if (isEarly)
    return [wait(`release ${formatAfter(lab.freeUntil, timeZone)}`, Math.min(lab.freeUntil, ...future))];
  if (future.length === 0) return [];
  return [wait(`open until ${formatDay(Math.max(...future), timeZone)}`, Math.min(...future))];
}
