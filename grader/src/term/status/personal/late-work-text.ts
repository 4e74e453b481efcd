/**
 * What the pages say about branches and earlier versions. A whole group may read it.
 *
 * Once a lab is due, the page says that unmerged branches don't count. The text doesn't depend on the group's points.
 */

import { studentCommandLine } from '../../../course/command-line.ts';
import { labName } from '../../../course/policy/lab-id.ts';
import { ignoredText } from '../../../course/policy/late-wording.ts';
import { isBy } from '../../../course/policy/submissions.ts';
import { BRANCH_RULE, GOING_BACK, MERGE_RULE, TIME_RULE } from '../../../course/rules/time-rule.ts';
import { escapeInline } from '../../../feedback/formats/markdown-text.ts';
import {
  type Book,
  hasRepository,
  isDueFor,
  type StudentLabEntry,
  unmergedBranches,
} from '../../gradebook/gradebook.ts';
import { isFailing, isFixed, isRequired, noticeOf } from './notices.ts';

/** The names of the branches that she is told about, while a merge is accepted. */
export function uncountedBranches(book: Book, one: StudentLabEntry): string[] {
  if (!isRequired(book, one) || !isDueFor(book, one.login, one.work.lab)) return [];
  if (!canSubmit(book, one)) return [];
  return unmergedBranches(book, one)
    .map(({ name }) => name)
    .sort();
}

/** Paragraphs of Markdown for the readers of one page, who share their work in a lab. */
export function lateWorkText(book: Book, readers: readonly StudentLabEntry[]): string[] {
  const required = readers.filter((one) => isRequired(book, one));
  const [first] = required;
  if (required.every(isFixed)) return [];
  if (first === undefined || !required.every((one) => canSubmit(book, one))) return [];
  const { work, assessment } = first;
  const fails = required.every((one) => isFailing(noticeOf(book, one)));
  const hasWork = work.pushes.length + assessment.submissions.length > 0;
  const branches = uncountedBranches(book, first);
  if (!fails && branches.length === 0) return [];
  return [
    ...(branches.length > 0 ? [branchText(book, work.lab, branches)] : []),
    ...(hasRepository(book, work) ? [TIME_RULE] : []),
    ...(hasWork && book.course.counts !== 'best' ? [GOING_BACK] : []),
  ];
}

export function canSubmit({ now }: Book, { assessment }: StudentLabEntry): boolean {
  return assessment.windows.some(({ closes }) => isBy(now, closes));
}

function branchText({ course }: Book, lab: string, branches: readonly string[]): string {
  const names = branches.map((name) => `“${escapeInline(name)}”`).join(', ');
  const { maxLateDays } = course.slipDays;
  return [
    `The work for ${labName(lab)} on the ${branches.length > 1 ? 'branches' : 'branch'} ${names} doesn't count.`,
    BRANCH_RULE,
    MERGE_RULE,
    ...(maxLateDays === undefined ? [] : [`${ignoredText(maxLateDays)}, unless staff give you more time.`]),
    course.counts === 'best'
      ? 'A merge is another submission, and your best one counts.'
      : 'An accepted merge replaces your submission, even if it is worse.',
    `If you want that work to count, merge it on your computer, and run \`${studentCommandLine(lab, '--check')}\` before you push.`,
  ].join(' ');
}
