/**
 * What the pages say about branches and earlier versions. A whole group may read it.
 *
 * Once a lab is due, the owners of a branch are told that it doesn't count. A merge replaces their submission, so those
 * who know that they pass are told to leave it.
 */

import { commandLine } from '../../../course/command-line.ts';
import { labName } from '../../../course/policy/lab-id.ts';
import { isBy } from '../../../course/policy/submissions.ts';
import { BRANCH_RULE, GOING_BACK, TIME_RULE } from '../../../course/rules/time-rule.ts';
import { escapeInline } from '../../../feedback/formats/markdown-text.ts';
import { dueAt } from '../../gradebook/age/moments.ts';
import { hasRepository } from '../../gradebook/age/sources.ts';
import { unmergedBranches } from '../../gradebook/attention/branches.ts';
import type { Book } from '../../gradebook/book/book.ts';
import { releasedVerdict } from '../../gradebook/scores/score.ts';
import type { StudentLabEntry } from '../../gradebook/term.ts';
import { isFailing, isRequired, noticeOf } from './notices.ts';

/** The names of the branches that she is told about, while a merge is accepted. */
export function uncountedBranches(book: Book, one: StudentLabEntry): string[] {
  if (!isRequired(book, one) || Date.parse(book.now) <= dueAt(book.course, one.work.lab)) return [];
  if (!canSubmit(book, one)) return [];
  return unmergedBranches(book, one)
    .map(({ name }) => name)
    .sort();
}

/** Paragraphs of Markdown for the readers of one page, who share their work in a lab. */
export function lateWorkText(book: Book, readers: readonly StudentLabEntry[]): string[] {
  const required = readers.filter((one) => isRequired(book, one));
  const [first] = required;
  if (first === undefined || !required.every((one) => canSubmit(book, one))) return [];
  const { work, assessment } = first;
  const fails = required.every((one) => isFailing(noticeOf(book, one)));
  const passes = required.every((one) => isKnownToPass(book, one));
  const hasWork = work.pushes.length + assessment.submissions.length > 0;
  const branches = uncountedBranches(book, first);
  const rules = [
    ...(hasRepository(book, work) && (fails || branches.length > 0) ? [TIME_RULE] : []),
    ...(fails && hasWork ? [GOING_BACK] : []),
  ];
  return [
    ...(branches.length > 0 ? [branchText(work.lab, branches, !passes)] : []),
    ...(rules.length > 0 ? [rules.join(' ')] : []),
  ];
}

/** An approval may still be missing, but more code doesn't bring that. */
function isKnownToPass(book: Book, one: StudentLabEntry): boolean {
  const state = noticeOf(book, one)?.state ?? releasedVerdict(book.course, one.work.lab, one.score);
  return state === 'passes' || state === 'enough' || state === 'passed' || state === 'waiting';
}

function canSubmit({ now }: Book, { assessment }: StudentLabEntry): boolean {
  return assessment.windows.some(({ closes }) => isBy(now, closes));
}

function branchText(lab: string, branches: readonly string[], shouldMerge: boolean): string {
  const names = branches.map((name) => `“${escapeInline(name)}”`).join(', ');
  const advice = shouldMerge
    ? `If that work is your solution, merge it into the default branch. A merge replaces your submission, so run \`${commandLine(lab, '--check')}\` before you push it.`
    : 'You can leave it there. A merge would replace your submission, even with fewer points or more late days.';
  return `The work for ${labName(lab)} on the ${branches.length > 1 ? 'branches' : 'branch'} ${names} doesn't count. ${BRANCH_RULE} ${advice}`;
}
