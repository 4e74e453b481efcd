/**
 * Work that reached the default branch late, but was on another branch before.
 *
 * The last code that was pushed before the deadline, to any branch, keeps the time of that push if it is merged with identical files.
 * Only the last code does, so a student can't prepare several branches and choose one later. Staff decide about the others.
 * Files are compared, not commits, so a squash or rebase is a merge too. All times are GitHub's.
 */

import { dueDatesOf } from '../../course/policy/grades/due-dates.ts';
import { lastInstant } from '../../course/policy/lateness.ts';
import { isBy } from '../../course/policy/submissions.ts';
import { dueAt } from '../../term/gradebook/age/moments.ts';
import type { Book } from '../../term/gradebook/book/book.ts';
import type { Observation } from '../../term/gradebook/tables/collected.ts';
import type { Owner } from '../../term/gradebook/tables/owners.ts';
import { isFromPlatform } from '../../term/gradebook/tables/push-history.ts';
import type { SubmissionLine } from '../../term/grading/submissions-file.ts';
import type { PushEvent } from './client.ts';

export interface History {
  /** The pushes to all branches, oldest first. */
  readonly events: readonly PushEvent[];
  /** The submissions on the default branch, oldest first. */
  readonly lines: readonly SubmissionLine[];
  /** Identifies the student's files in a commit. Undefined if it has no work on the lab. */
  readonly workAt: (commit: string) => string | undefined;
}

interface Merges {
  /** The pushes to other branches that become submissions now. */
  readonly punctual: readonly PushEvent[];
  /** The other merges, for staff. */
  readonly observed: readonly Observation[];
}

export function findMerges(book: Book, owner: Owner, history: History): Merges {
  const { events, lines, workAt } = history;
  const rows = book.rowsOf(owner.lab, owner.owner).filter((row) => row.timeSource !== 'commit-unverified');
  const isStored = (commit: string): boolean => rows.some((row) => row.commit === commit);
  const punctual: PushEvent[] = [];
  const observed: Observation[] = [];
  for (const line of lines.filter(isFromPlatform)) {
    const { commit, submittedAt: mergedAt = '' } = line;
    if (Date.parse(mergedAt) <= dueAt(book.course, owner.lab)) continue;
    const work = workAt(commit);
    if (work === undefined || lines.find((one) => workAt(one.commit) === work) !== line) continue;
    const first = events.find((one) => one.at < mergedAt && workAt(one.commit) === work);
    if (first?.otherBranch === undefined) continue;
    const last = lastPunctualPushes(book, owner, history, mergedAt).find(
      (one) => workAt(one.commit) === work,
    );
    // A stored time may already be part of a grade, so only staff change it.
    if (last !== undefined && !isStored(commit) && !isStored(last.commit)) punctual.push(last);
    else observed.push({ kind: 'merged-branch', name: first.otherBranch, commit, pushedAt: first.at });
  }
  return { punctual, observed };
}

/** The last code before the deadline of each member for whom the merge is late. There is none after the course's last day. */
function lastPunctualPushes(
  book: Book,
  { lab, members }: Owner,
  history: History,
  mergedAt: string,
): PushEvent[] {
  const { lastDay, timeZone, slipDays } = book.course;
  if (!isBy(mergedAt, lastInstant({ local: lastDay, timeZone }, slipDays.graceMinutes))) return [];
  return members.flatMap((login) => {
    const { deadline } = dueDatesOf(book.course, lab, book.extensionsOf(login));
    const due = lastInstant(deadline, slipDays.graceMinutes);
    if (isBy(mergedAt, due)) return [];
    return (
      lastChange(
        history.events.filter(({ at }) => isBy(at, due)),
        history.workAt,
      ) ?? []
    );
  });
}

/** The last push that changed the lab's code. Starting or updating a side branch with the code of another branch is no change. */
function lastChange(events: readonly PushEvent[], workAt: History['workAt']): PushEvent | undefined {
  return events.findLast(({ commit, otherBranch }, index) => {
    const work = workAt(commit);
    const previous = events.slice(0, index).findLast((one) => one.otherBranch === otherBranch);
    if (work === undefined || (previous !== undefined && workAt(previous.commit) === work)) return false;
    const origin = events.find((one) => workAt(one.commit) === work);
    return otherBranch === undefined || otherBranch === origin?.otherBranch;
  });
}
