/** Why submitted code can't be loaded. She reads it whether her work passes, fails or is held back, so it gives no points away. */

import { labName } from '../../../course/policy/lab-id.ts';
import { escapeInline } from '../../../feedback/formats/markdown-text.ts';
import { endedPublicly } from '../../../judging/result/audience.ts';
import { withAdvice } from '../../../judging/result/problem-text.ts';
import type { CheckResult, Result } from '../../../judging/result/schema.ts';
import { type Book, hasRepository, pendingRows, type StudentLabEntry } from '../../gradebook/gradebook.ts';
import { isRequired, lastWork, noticeOf } from './notices.ts';

const MAX_ERRORS = 5;
const MAX_LENGTH = 400;

/** The errors of her last work, as plain text, until a release shows them. */
export function loadErrors(book: Book, one: StudentLabEntry): string[] {
  const state = noticeOf(book, one)?.state;
  if (!book.course.earlyVerdict || state === undefined || state === 'failed') return [];
  // A push that isn't graded yet may have repaired them.
  if (pendingRows(book.course, one.assessment, one.work).length > 0) return [];
  const result = one.work.resultOf(lastWork(book, one).at(-1))?.result;
  return result ? loadErrorsIn(result) : [];
}

export function loadErrorsIn(result: Result): string[] {
  const problems = result.problems.map(({ path, line, message, instead }) =>
    withAdvice(line > 0 ? `${path}:${line}: ${message}` : message, instead),
  );
  const failures = requiredPublicChecks(result)
    .filter((check) => failedToLoad(check) && endedPublicly(check, result))
    .flatMap(({ failure }) => (failure && failure.kind !== 'blocked' ? failure : []))
    .map(({ place, message }) => ({ at: place ? `${place.path}:${place.line}: ` : '', message }));
  // Checks word the error of one line in different ways.
  const distinct = new Map(failures.map(({ at, message }) => [at || message, at + message]));
  return [...new Set([...problems, ...distinct.values()])];
}

export function requiredPublicChecks({ checks, parts }: Result): CheckResult[] {
  return checks.filter(({ hidden, part }) => !hidden && !parts.some(({ id, bonus }) => id === part && bonus));
}

export function failedToLoad({ failure }: CheckResult): boolean {
  return (
    failure?.kind === 'blocked' || failure?.kind === 'missing-export' || failure?.isWhileLoading === true
  );
}

/** Paragraphs of Markdown, with the errors that all readers of a page have. */
export function loadErrorText(book: Book, readers: readonly StudentLabEntry[]): string[] {
  const [own = [], ...others] = readers
    .filter((one) => isRequired(book, one))
    .map((one) => loadErrors(book, one));
  const errors = own.filter((error) => others.every((theirs) => theirs.includes(error)));
  const work = readers[0]?.work;
  if (work === undefined || errors.length === 0) return [];
  const compare = hasRepository(book, work)
    ? "run `git status` to see what you haven't added or pushed, and `git pull` to get what we graded"
    : 'compare your files and their names with those that you uploaded';
  return [
    `We can't load all of your ${book.course.counts === 'best' ? 'last ' : ''}submission for ${labName(work.lab)}:`,
    errorList(errors),
    `If it works on your computer, ${compare}.`,
  ];
}

/** A list in Markdown. */
export function errorList(errors: readonly string[]): string {
  const items = errors
    .slice(0, MAX_ERRORS)
    .map((text) => escapeInline(text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text));
  if (errors.length > MAX_ERRORS) items.push(`and ${errors.length - MAX_ERRORS} more`);
  return items.map((item) => `- ${item}`).join('\n');
}
