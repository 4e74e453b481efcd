/** Finds the file of rules that students get: the one that grades them. */

import { join } from 'node:path';
import { commandLine } from '../../../../course/command-line.ts';
import { FILE, textHere } from '../../../../course/course-here.ts';
import { type Course, hasDates, readCourse } from '../../../../course/policy/course.ts';
import { readText } from '../../../../files/text.ts';
import { now } from '../../../../files/times.ts';
import { plainText } from '../../../../plain-text.ts';
import { hasSavedRules, heldEdit, isOtherTerm, ownPolicyFile } from '../../facts/rules/policy.ts';
import { TERM_RECORD } from '../../folder/term-record.ts';
import { changesBetween } from './rule-changes.ts';
import { formatChanges, readEditedRules } from './rules.ts';

export interface TermRules {
  readonly path: string;
  readonly text: string;
  readonly course: Course;
}

/**
 * The rules in a private folder that replace `labs/course.json`. Undefined if there are none, if they are the same, or if the folder
 * has another term, whose rules won't grade the students of this course.
 */
export function termRules(folder: string): TermRules | undefined {
  const held = heldEdit(folder);
  if (held !== undefined) return { path: join(folder, TERM_RECORD), ...held.policy };
  const path = ownPolicyFile(folder);
  if (path === undefined) return undefined;
  const text = readText(path, 'json');
  const course = readCourse(text, path);
  if (isOtherTerm({ folder, course })) return undefined;
  return hasSavedRules(folder) && isUnedited(course) ? undefined : { path, text, course };
}

function isUnedited(saved: Course): boolean {
  const here = readCourse(textHere(), FILE);
  return hasDates(saved) && hasDates(here) && changesBetween(saved, here).length === 0;
}

/** Like `termRules`, and tells staff that students don't get `labs/course.json`. */
export function announceTermRules(folder: string): TermRules | undefined {
  const rules = termRules(folder);
  if (rules === undefined) return undefined;
  const { path, course } = rules;
  console.error(formatRulesNote(path));
  const edits = hasDates(course) ? readEditedRules({ folder, course, now: now() }) : undefined;
  if (edits !== undefined && edits.undecided.length > 0)
    console.error(
      `${formatChanges(edits)}\nTo apply this, run \`${commandLine('deadline')}\` in a terminal, and repeat this command.`,
    );
  return rules;
}

export function formatRulesNote(path: string): string {
  return plainText(`Note: this term's rules come from ${path}, not from ${FILE}.`);
}
