/** Which pushes matter for a grade. They are graded, and compared with the one that counts. */
import type { DatedCourse } from '../course.ts';
import type { Choice, LabAssessment } from '../grades/assessment.ts';
import { hasSeen } from '../grades/choice.ts';
import { daysLate } from '../lateness.ts';
import { type Ends, isInTime, type Push, type Submission, timeOfFiles } from '../submissions.ts';
import { contenders, isInWindow } from '../windows.ts';

/** A push, graded or not. */
export interface Version extends Pick<Push, 'commit' | 'code' | 'at' | 'writtenAt'> {
  readonly submission?: Submission | undefined;
}

/**
 * A `decisive` push may count as things stand, or give its time to the one that does. A `rival` counts only if staff choose it. An
 * `unknown` one may have the code of a late candidate, which only grading tells.
 */
export type Role = 'decisive' | 'rival' | 'unknown';

/**
 * The pushes that the rules can select, the last punctual one, the last of each late day, each that a late merge or going back replaced,
 * all that are newer than a choice, and earlier pushes of late code. `versions` are oldest first. `otherEnds` are those that attempts
 * would have without a favor.
 *
 * `branches` are the commits of branches that staff entered. Each is a rival, and so is the version before it.
 */
export function candidatesAmong<T extends Version>(
  course: DatedCourse,
  { windows, dueDates, choice }: Pick<LabAssessment, 'windows' | 'dueDates' | 'choice'>,
  versions: readonly T[],
  otherEnds: readonly Ends[] = [],
  branches: readonly string[] = [],
): ReadonlyMap<T, Role> {
  const roles = new Map<T, Role>();
  const add = (role: Role, some: Iterable<T>): void => {
    for (const one of some)
      if (role === 'decisive' || (roles.get(one) ?? 'unknown') === 'unknown') roles.set(one, role);
  };
  const dayOf = (at: string | undefined): number => (at === undefined ? 0 : daysLate(dueDates.deadline, at));
  const chosen = versions.filter((one) => choice !== undefined && isNamed(choice, one));
  const unseen = choice === undefined ? versions : unseenBy(choice, versions);
  // A basis tells whether the points or terms of older work have changed since. Without one, that work is settled.
  const isOpen = (one: T): boolean => !choice || Boolean(choice.basis) || unseen.includes(one);

  add('decisive', chosen);
  add(
    'decisive',
    unseen.filter(({ at }) => at === undefined),
  );
  for (const window of windows) {
    const own = contenders(course, window, versions);
    const isDecided = chosen.some((one) => windows.length === 1 || isInWindow(window, one));
    if (isDecided) add('rival', own.filter(isOpen));
    else add('decisive', own);
  }
  const accepted = versions.filter((one) => windows.some((window) => isInWindow(window, one)));
  const inFirstAttempt = accepted.filter((one) =>
    windows.some((window) => !window.resit && isInWindow(window, one)),
  );
  const lastOfDays = new Map(inFirstAttempt.map((one) => [dayOf(one.at), one])).values();
  const lastOfWindows = windows.map((window) => accepted.findLast((one) => isInWindow(window, one)));
  const replaced = accepted.filter((_, index) => {
    const next = accepted[index + 1];
    // A merge of changes to the same file looks like any other push, so the last push may be one.
    return hasOlderFiles(next) || (next?.writtenAt !== undefined && lastOfWindows.includes(next));
  });
  const unfavored = otherEnds.flatMap((ends) => accepted.findLast((one) => isInTime(one, ends)) ?? []);
  add('rival', [...lastOfDays, ...replaced, ...unfavored].filter(isOpen));
  const isBranch = (one: T | undefined): boolean => one !== undefined && branches.includes(one.commit);
  add(
    'rival',
    accepted.filter((one, index) => isBranch(one) || isBranch(accepted[index + 1])).filter(isOpen),
  );
  if (choice !== undefined)
    add(
      'rival',
      accepted.filter((one) => unseen.includes(one)),
    );

  for (const [late, role] of [...roles].filter(([{ at }]) => dayOf(at) > 0)) {
    const day = dayOf(late.submission?.first.at ?? late.at);
    for (const one of versions.slice(0, versions.indexOf(late))) {
      if (one.code === undefined || late.code === undefined) add('unknown', [one]);
      else if (one.code === late.code) add(dayOf(timeOfFiles(one)) < day ? role : 'rival', [one]);
    }
  }
  return roles;
}

/** Only pushes after the lab's deadline have a time of their files. */
function hasOlderFiles(version: Version | undefined): boolean {
  return version !== undefined && timeOfFiles(version) !== version.at;
}

/** A choice without a basis saw nothing newer than the chosen work. */
export function unseenBy<T extends Version>(choice: Choice, versions: readonly T[]): readonly T[] {
  if (choice.basis) return versions.filter(({ commit }) => !hasSeen(choice, commit));
  return versions
    .slice(versions.findIndex((one) => isNamed(choice, one)) + 1)
    .filter(({ at }) => at !== undefined);
}

/** Either id can be shortened. */
function isNamed(choice: Choice, { commit }: Version): boolean {
  return commit.startsWith(choice.commit) || choice.commit.startsWith(commit);
}
