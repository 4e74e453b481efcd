/**
 * Whether the rules that a term saved at its first release still match `labs/course.json`. A term without saved rules follows each
 * edit, unless that makes collected work worse off.
 *
 * Staff edit only that file, and a person says once whether an edit applies to this term. A yes changes the saved rules, and a no is
 * noted beside them. Until then, the term goes on under the saved rules.
 *
 * A lab waits only if the two sets of rules disagree on whether its deadline, release or close has passed: a score can be released
 * again, but feedback can't be taken back. `../rule-effects.ts` finds the grades that don't become final meanwhile.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { commandLine } from '../../../../course/command-line.ts';
import { FILE, textHere } from '../../../../course/course-here.ts';
import { type DatedCourse, hasDates, readCourse, readDatedCourse } from '../../../../course/policy/course.ts';
import { dueDatesOf } from '../../../../course/policy/grades/due-dates.ts';
import { scheduleOf } from '../../../../course/policy/grades/schedule.ts';
import { lastInstant } from '../../../../course/policy/lateness.ts';
import { timesIn } from '../../../../course/policy/sections.ts';
import { isBy } from '../../../../course/policy/submissions.ts';
import { formatJson } from '../../../../files/json.ts';
import { readText } from '../../../../files/text.ts';
import { writeFile } from '../../../../files/write.ts';
import { plainText } from '../../../../plain-text.ts';
import { UsageError, unlessInvalid } from '../../../../usage-error.ts';
import { type Book, readBook } from '../../facts/book/book.ts';
import { oncePerBook } from '../../facts/book/once-per-lab.ts';
import type { Harm } from '../../facts/rules/harm.ts';
import {
  acceptRules,
  DECLINED_RULES,
  hasSavedRules,
  heldEdit,
  isOtherTerm,
  keepCourse,
  RELEASED_COURSE,
  readPolicy,
} from '../../facts/rules/policy.ts';
import { addLines, changeFolder } from '../../facts/store/change.ts';
import { upgradeDeclinedRule } from '../../facts/upgrade/decisions.ts';
import { changesBetween, formatChange, type RuleChange, withChanges } from './rule-changes.ts';

interface EditedRules {
  /** The edited file. */
  readonly file: string;
  readonly undecided: readonly RuleChange[];
  readonly declined: readonly RuleChange[];
  /** These labs get no verdict, release or page. Their late days are in doubt, so personal pages leave out the sum of all labs. */
  readonly waitingLabs: readonly string[];
  /** Why a term without saved rules doesn't follow the edit. */
  readonly harms: readonly Harm[];
}

const UNEDITED: EditedRules = { file: FILE, undecided: [], declined: [], waitingLabs: [], harms: [] };

export function readEditedRules({
  folder,
  course,
  now,
}: Pick<Book, 'folder' | 'course' | 'now'>): EditedRules {
  const held = heldEdit(folder);
  if (held !== undefined) {
    const { file, edited, harms } = held;
    const waitingLabs = course.labs
      .map(({ id }) => id)
      .filter((id) => harms.some(({ lab = id }) => lab === id) || isInDispute(course, edited, id, now));
    return { file, undecided: changesBetween(course, edited), declined: [], waitingLabs, harms };
  }
  if (!hasSavedRules(folder) || isOtherTerm({ folder, course })) return UNEDITED;
  // A stage that doesn't exist must not keep a running term from opening.
  const here = readCourse(textHere(), FILE);
  if (!hasDates(here)) return UNEDITED;
  const path = join(folder, DECLINED_RULES);
  const lines = existsSync(path) ? readText(path, 'log').split(/\r?\n/).map(upgradeDeclinedRule) : [];
  const all = changesBetween(course, here);
  const declined = all.filter((change) => lines.includes(JSON.stringify(change)));
  const undecided = all.filter((change) => !declined.includes(change));
  if (undecided.length === 0) return { ...UNEDITED, declined };
  // An error in the edited rules is shown after the answer, and must not prevent the question.
  const edited = unlessInvalid(() => rulesAfter(course, undecided)) ?? here;
  const waitingLabs = course.labs.map(({ id }) => id).filter((lab) => isInDispute(course, edited, lab, now));
  return { ...UNEDITED, undecided, declined, waitingLabs };
}

/** Whether two sets of rules disagree on how many of a lab's deadline, release and close have passed in some section. */
function isInDispute(course: DatedCourse, edited: DatedCourse, lab: string, now: string): boolean {
  const sections = [course, edited]
    .flatMap(({ labs }) => labs.flatMap(({ id, deadline }) => (id === lab ? timesIn(deadline) : [])))
    .flatMap(({ section }) => section ?? []);
  return (sections.length === 0 ? [''] : sections).some(
    (section) => passedMoments(course, lab, section, now) !== passedMoments(edited, lab, section, now),
  );
}

function passedMoments(course: DatedCourse, lab: string, section: string, now: string): number {
  if (!course.labs.some(({ id }) => id === lab)) return 0;
  const schedule = scheduleOf(course, { sections: [{ section, at: now }], grants: [] }, () => []);
  const { deadline, freeUntil, cutoff } = dueDatesOf(course, lab, schedule);
  return [lastInstant(deadline), freeUntil, cutoff].filter((end) => !isBy(now, end)).length;
}

/** The rules after a yes. Throws `UsageError` if they are invalid, which they can be without an edit that was declined. */
export function rulesAfter(course: DatedCourse, changes: readonly RuleChange[]): DatedCourse {
  return readDatedCourse(formatJson(withChanges(course, changes)), RELEASED_COURSE);
}

export const editedRules = oncePerBook(readEditedRules);

export function waitsForRules(book: Book, lab: string): boolean {
  return editedRules(book).waitingLabs.includes(lab);
}

export function formatChanges({ file, undecided }: EditedRules): string {
  const lines = undecided.map((change) => `  ${plainText(formatChange(change))}`);
  return [`${plainText(file)} differs from the rules of this term:`, ...lines].join('\n');
}

/** Throws `UsageError` if one of the labs waits for the answer. */
export function requireDecidedRules(book: Book, labs: readonly string[]): void {
  const lab = labs.find((id) => waitsForRules(book, id));
  if (lab === undefined) return;
  throw new UsageError(
    `${formatChanges(editedRules(book))}\n${lab} depends on this. First run \`${commandLine('deadline')}\` in a terminal, and say whether it applies.`,
  );
}

/** From now on, the term has saved rules. */
export function declineChanges(folder: string, changes: readonly RuleChange[]): void {
  const lines = changes.map((change) => JSON.stringify(change));
  changeFolder(folder, () => {
    keepCourse(folder, readPolicy(folder).course);
    addLines(join(folder, DECLINED_RULES), lines);
  });
}

/** Throws `UsageError` and changes nothing if the new rules are invalid, or the term's tables don't fit them. */
export function applyChanges(folder: string, changes: readonly RuleChange[]): void {
  changeFolder(folder, () => {
    const text = formatJson(withChanges(readPolicy(folder).course, changes));
    try {
      readBook(folder, readDatedCourse(text, RELEASED_COURSE), { withChoices: false });
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      throw new UsageError(`The rules were not changed, because this would follow:\n${error.message}`);
    }
    if (hasSavedRules(folder)) writeFile(join(folder, RELEASED_COURSE), text);
    acceptRules(folder, readDatedCourse(text, RELEASED_COURSE));
  });
}
