/**
 * Whether the rules that a term saved at its first release still match `labs/course.json`.
 *
 * Staff edit only that file, and a person says once whether an edit applies to this term. Until then, grades use the saved rules, and
 * students learn nothing that depends on the edit. A yes changes the saved rules, and a no is noted beside them.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Temporal } from 'temporal-polyfill';
import { commandLine } from '../../../course/command-line.ts';
import { FILE, readCourseHere } from '../../../course/course-here.ts';
import { hasDates, readDatedCourse } from '../../../course/policy/course.ts';
import { formatJson } from '../../../files/json.ts';
import { readText } from '../../../files/text.ts';
import { writeFile } from '../../../files/write.ts';
import { plainText } from '../../../plain-text.ts';
import { UsageError } from '../../../usage-error.ts';
import { type Book, readBook } from '../book/book.ts';
import { oncePerBook } from '../book/once-per-lab.ts';
import { addLines, changeFolder } from '../tables/change.ts';
import { DECLINED_RULES, hasSavedRules, RELEASED_COURSE, readPolicy } from '../tables/policy.ts';
import { dueAt } from './moments.ts';
import { isPastTerm } from './results.ts';
import {
  affectsLabPart,
  changesBetween,
  dependentLabs,
  formatChange,
  type RuleChange,
  withChanges,
} from './rule-changes.ts';

interface EditedRules {
  readonly undecided: readonly RuleChange[];
  readonly declined: readonly RuleChange[];
  /** These labs get no verdict, release or page. */
  readonly waitingLabs: readonly string[];
  /** Personal pages leave out the sum of all labs. */
  readonly isLabPartWaiting: boolean;
}

const UNEDITED: EditedRules = { undecided: [], declined: [], waitingLabs: [], isLabPartWaiting: false };

export function readEditedRules({
  folder,
  course,
  now,
}: Pick<Book, 'folder' | 'course' | 'now'>): EditedRules {
  if (!hasSavedRules(folder) || isPastTerm(course)) return UNEDITED;
  const here = readCourseHere();
  if (!hasDates(here)) return UNEDITED;
  const path = join(folder, DECLINED_RULES);
  const lines = existsSync(path) ? readText(path, 'log').split(/\r?\n/) : [];
  const all = changesBetween(course, here);
  const declined = all.filter((change) => lines.includes(JSON.stringify(change)));
  const undecided = all.filter((change) => !declined.includes(change));
  const localNow = Temporal.Instant.from(now)
    .toZonedDateTimeISO(course.timeZone)
    .toPlainDateTime()
    .toString();
  const waitingLabs = [
    ...new Set(undecided.flatMap((change) => dependentLabs(course, here, change, localNow))),
  ];
  const isLabPartWaiting =
    undecided.some(affectsLabPart) || waitingLabs.some((lab) => dueAt(course, lab) < Date.parse(now));
  return { undecided, declined, waitingLabs, isLabPartWaiting };
}

export const editedRules = oncePerBook(readEditedRules);

export function waitsForRules(book: Book, lab: string): boolean {
  return editedRules(book).waitingLabs.includes(lab);
}

export function formatChanges(changes: readonly RuleChange[]): string {
  const lines = changes.map((change) => `  ${plainText(formatChange(change))}`);
  return [`${FILE} differs from the rules of this term:`, ...lines].join('\n');
}

/** Throws `UsageError` if one of the labs waits for the answer. */
export function requireDecidedRules(book: Book, labs: readonly string[]): void {
  const lab = labs.find((id) => waitsForRules(book, id));
  if (lab === undefined) return;
  throw new UsageError(
    `${formatChanges(editedRules(book).undecided)}\n${lab} depends on this. First run \`${commandLine('deadline')}\` in a terminal, and say whether it applies.`,
  );
}

export function declineChanges(folder: string, changes: readonly RuleChange[]): void {
  const lines = changes.map((change) => JSON.stringify(change));
  changeFolder(folder, () => addLines(join(folder, DECLINED_RULES), lines));
}

/** Throws `UsageError` and changes nothing if the new rules are invalid, or the term's tables don't fit them. */
export function applyChanges(folder: string, changes: readonly RuleChange[]): void {
  changeFolder(folder, () => {
    const text = formatJson(withChanges(readPolicy(folder).course, changes));
    try {
      readBook(folder, readDatedCourse(text, RELEASED_COURSE), { withChoices: false });
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      throw new UsageError(`The rules were not changed, because this would be the result:\n${error.message}`);
    }
    writeFile(join(folder, RELEASED_COURSE), text);
  });
}
