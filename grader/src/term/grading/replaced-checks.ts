/**
 * Notes which checks a term is graded with, and keeps it from going back to earlier ones without a person's answer.
 * A colleague who hasn't pulled a fix has checks that differ from the term's, just as its author does.
 */

import { resolve } from 'node:path';
import { courseRoot } from 'harness/runtime';
import type { Lab } from '../../course/catalogue.ts';
import { checksHash } from '../../course/checks-hash.ts';
import { labName } from '../../course/policy/lab-id.ts';
import { now } from '../../files/times.ts';
import { ifInGit } from '../../git.ts';
import { UsageError } from '../../usage-error.ts';
import {
  changeFolder,
  isPastTerm,
  readCourseOf,
  readSeen,
  recordSeen,
  requireOwnCourse,
  type Seen,
  wereReplaced,
} from '../gradebook/gradebook.ts';
import type { ResultStore } from './result-store.ts';

/** The folders of a course that its checks are built from. */
const SOURCES = ['labs', 'skeletons', 'solutions-private'];

/** A version of a lab's checks. */
export interface Checks {
  readonly lab: string;
  readonly hash: string;
  /** Whether this checkout has them. Results to merge can have others. */
  readonly isHere: boolean;
}

/** Asks yes or no. No option can answer instead. */
export type Ask = (question: string, option: null) => Promise<boolean | undefined>;

class DoubtfulChecks extends UsageError {
  readonly reason: string;
  readonly accept: () => void;

  constructor(reason: string, advice: string, accept: () => void) {
    super(`${reason}\n${advice} To use these checks anyway, answer in a terminal, without --yes.`);
    this.reason = reason;
    this.accept = accept;
  }
}

/** A checkout without the hidden checks outdates no result, and replaces no official one. */
export function checksOf(labs: readonly Lab[]): Checks[] {
  return labs
    .filter(({ staff }) => staff)
    .map((lab) => ({ lab: lab.manifest.id, hash: checksHash(lab), isHere: true }));
}

/** Notes that the term is graded with these checks from now on. Throws `UsageError` if that needs an answer: see `askingAboutChecks`. */
export function adoptChecks(folder: string, all: readonly Checks[]): void {
  requireOwnCourse(folder);
  const changed = (): Checks[] => all.filter(({ lab, hash }) => lastChecks(folder, lab)?.hash !== hash);
  if (changed().length === 0) return;
  changeFolder(folder, () => {
    const isPast = isPastTerm(readCourseOf(folder));
    for (const checks of changed()) {
      const doubt = doubtAbout(folder, checks, isPast);
      if (doubt !== undefined) throw new DoubtfulChecks(...doubt, () => record(folder, checks));
    }
    if (!isPast) for (const checks of changed()) record(folder, checks);
  });
}

/** Like `adoptChecks`, if `store` has the results of a term. Results in any other folder change no grade. */
export function adoptChecksFor({ term, folder }: ResultStore, all: readonly Checks[]): void {
  if (term !== undefined && resolve(term, 'results') === resolve(folder)) adoptChecks(term, all);
}

/** Runs `work`. If `adoptChecks` stops it and a person agrees to the checks, runs it again. */
export async function askingAboutChecks<T>(ask: Ask | undefined, work: () => T): Promise<T> {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof DoubtfulChecks)) throw error;
    if (!(await ask?.(`${error.reason}\nUse these checks for the whole class?`, null))) throw error;
    error.accept();
    return askingAboutChecks(ask, work);
  }
}

function doubtAbout(
  folder: string,
  { lab, hash, isHere }: Checks,
  isPast: boolean,
): [reason: string, advice: string] | undefined {
  const last = lastChecks(folder, lab);
  const subject = `The checks of ${labName(lab)} ${isHere ? 'in this checkout' : 'that gave these scores'}`;
  const pull = `Pull the course, and ${isHere ? 'try again' : 'grade again if the scores still differ'}.`;
  if (wereReplaced(folder, lab, hash, last?.hash))
    return [`${subject} have been replaced by others in this term.`, pull];
  if (last === undefined) return undefined;
  if (!isHere) return [`${subject} are neither those of this term nor those in this checkout.`, pull];
  if (isPast)
    return [
      `${subject} are not those of this term, and the course has the dates of a later one.`,
      'Grade with the version of the course that this term used.',
    ];
  if (last.commit !== undefined && lacksCommit(last.commit))
    return [`${subject} lack commit ${last.commit.slice(0, 12)}, with which this term was graded.`, pull];
  return undefined;
}

function lastChecks(folder: string, lab: string): Seen | undefined {
  return readSeen(folder).find((line) => line.lab === lab && line.what === 'checks');
}

/** The commit shows a missing fix even if the term was never graded with the checks before it. */
function record(folder: string, { lab, hash, isHere }: Checks): void {
  const log = isHere ? ifInGit(courseRoot(), 'log', '-1', '--format=%H', '--', ...SOURCES) : undefined;
  // The latest line counts, and a colleague's clock can be ahead.
  const at = Math.max(Date.parse(now()), Date.parse(lastChecks(folder, lab)?.at ?? '1970') + 1);
  const commit = log?.toString().trim() || undefined;
  recordSeen(folder, [{ lab, what: 'checks', at: new Date(at).toISOString(), hash, commit }]);
}

/** False for a course that isn't in git, where that is unknown. */
function lacksCommit(commit: string): boolean {
  const isAncestor = (name: string): boolean =>
    ifInGit(courseRoot(), 'merge-base', '--is-ancestor', name, 'HEAD') !== undefined;
  return isAncestor('HEAD') && !isAncestor(commit);
}
