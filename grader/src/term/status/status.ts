/** The plan of a term in words: a row for each lab, and what to do next. */

import { isSource, type Seen, type Term, type Unseen, wayBackToTerm } from '../gradebook/gradebook.ts';
import { groupBy } from '../lookup.ts';
import type { LabFacts, TermFacts } from './facts.ts';
import { factsOf } from './facts.ts';
import { isEarlyIn, isRepairing, lacksRepositories, lookedAt, waitingIn } from './lab-plan.ts';
import type { NextStep } from './next-step.ts';
import { formatMoment, labNames } from './next-step.ts';
import type { Plan } from './plan.ts';
import { planOf } from './plan.ts';
import type { Step } from './step.ts';
import { kindOf } from './step.ts';
import { describeChore, describeJob, taskText } from './step-text.ts';

export interface Status extends Pick<Plan, 'steps' | 'isFinal'> {
  readonly labs: readonly LabStatus[];
  readonly next: NextStep;
  readonly also: readonly NextStep[];
  readonly later: readonly NextStep[];
}

interface LabStatus {
  readonly lab: string;
  /** All three count students, also in a group lab, as the lines about a release do. */
  readonly studentCount: number;
  readonly workCount: number;
  readonly releasedCount: number;
  readonly isEarly: boolean;
  /** Why it keeps grades from being final, unless that is among the findings that hold students back. */
  readonly whyOpen: string | undefined;
  readonly summary: string;
}

const known = new WeakMap<Term, Status>();

export function statusOf(term: Term): Status {
  const status = known.get(term) ?? statusFrom(factsOf(term));
  known.set(term, status);
  return status;
}

/** What must come before the commands of the plan, if this course would refuse them. */
export function preconditionOf(term: Term): string | undefined {
  const { next, also } = statusOf(term);
  const names = [next, ...also].flatMap(({ commands }) => commands.map(([name]) => name));
  const refused = ['deadline', 'repositories'].filter((name) => names.includes(name));
  const way = refused.length === 0 ? undefined : wayBackToTerm(term.book.folder, term.book.course);
  return way && `${way} before you run ${refused.join(' or ')}.`;
}

export function statusFrom(term: TermFacts): Status {
  const { steps, isFinal, next, also, later = [] } = planOf(term);
  return {
    steps,
    isFinal,
    labs: term.labs.map((lab) => labStatus(term, lab, steps)),
    next: describeJob(term, next),
    also: also.map((job) => describeChore(term, job)),
    later: later.map((job) => describeJob(term, job)),
  };
}

function labStatus(term: TermFacts, lab: LabFacts, steps: readonly Step[]): LabStatus {
  return {
    lab: lab.lab,
    studentCount: lab.entries.length,
    workCount: lab.entries.filter((one) => one.hasWork).length,
    releasedCount: lab.entries.filter((one) => one.isReleased).length,
    isEarly: isEarlyIn(term, lab),
    whyOpen: whyOpen(term, lab),
    summary: summaryOf(term, lab, steps),
  };
}

function summaryOf(term: TermFacts, lab: LabFacts, steps: readonly Step[]): string {
  if (lab.waitsForRules) return 'waits for your answer about the rules';
  if (term.now <= lab.dueAt && lacksRepositories(term, lab)) return 'not handed out';
  const own = steps.filter((step) => step.lab === lab.lab && !step.isRoutine);
  // The run that prints the table does these next, so they would hide the state of the lab.
  const first = own.find(({ task }) => task !== 'tell' && task !== 'publish');
  if (first === undefined && lab.entries.some((one) => one.waitsForEarlierLab))
    return 'waits for an earlier lab';
  if (first === undefined) return lab.entries.some((one) => one.needsApproval) ? 'record approvals' : 'final';
  const text = taskText(term, [first]);
  const { length } = lab.entries.filter((one) => isRepairing(term, one) && !one.isHeldBack);
  if (kindOf(first) !== 'wait' || length === 0) return text;
  return `${length} ${length === 1 ? "doesn't" : "don't"} pass yet; ${text}`;
}

function whyOpen({ now, timeZone }: TermFacts, lab: LabFacts): string | undefined {
  const waiting = waitingIn(lab);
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
  const seenAt = Math.min(...waiting.map(({ awaited }) => lookedAt(awaited)));
  if (seenAt > until)
    return 'no one has said whether more work came from those whom the last download leaves out';
  return `work was accepted until ${format(until)}, and ${seenAt === 0 ? 'no collection is recorded since' : `was last collected on ${format(seenAt)}`}`;
}

/** One sentence for all labs with the same reason. */
export function whyNotFinal(labs: readonly Pick<LabStatus, 'lab' | 'whyOpen'>[]): string[] {
  return [...groupBy(labs, ({ whyOpen = '' }) => whyOpen)].flatMap(([why, same]) =>
    why === '' ? [] : `${labNames(same)} ${same.length === 1 ? 'is' : 'are'} not final: ${why}.`,
  );
}

export const STATUS_COLUMNS = ['collected', 'work', 'released', 'next'] as const;

/** A row of the table. `format` gets the time of the last collection. */
export function statusCells(
  { lab, workCount, studentCount, releasedCount, summary }: LabStatus,
  seen: readonly Seen[],
  format: (at: number) => string,
): string[] {
  const times = seen.flatMap((line) =>
    line.lab === lab && isSource(line.what) && line.at ? Date.parse(line.at) : [],
  );
  return [
    times.length === 0 ? '' : format(Math.max(...times)),
    times.length + workCount === 0 ? '' : `${workCount} of ${studentCount}`,
    releasedCount === 0 ? '' : String(releasedCount),
    summary,
  ];
}
