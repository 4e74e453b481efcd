/** A form or printed command counts once, and only for the facts on which it was offered. */

import type { DatedCourse } from '../../../course/policy/course.ts';
import { sha256 } from '../../../files/hash.ts';
import { UsageError } from '../../../usage-error.ts';
import { isRecorded, type Recorded } from '../actions/adjust.ts';
import { decide } from '../actions/decide.ts';
import { type Book, openBook } from '../book/book.ts';
import { changeFolder } from '../tables/change.ts';
import { decisionOf, excludes } from '../tables/decided.ts';
import { FIELDS, type Step, subjectsOf } from './action.ts';
import { outdated, requireCurrent } from './seen-facts.ts';

/** Identifies a step with a basis, whoever takes it. */
export function keyOf({ type, lab, name, values }: Step): string | undefined {
  if (!values.basis) return undefined;
  const fields = FIELDS.filter((field) => field !== 'reason' || type === 'points');
  return sha256(JSON.stringify([type, lab, name, fields.map((field) => values[field] || '')])).slice(0, 12);
}

/** `decide` for a command that may have a basis. `step` is the remedy for which it was printed. */
export function decideOnce(
  folder: string,
  course: DatedCourse,
  step: Step,
  decision: Parameters<typeof decide>[2],
): Recorded {
  return changeFolder(folder, () =>
    step.values.basis && isRepeated(openBook(folder, course), step, decision.by)
      ? { rows: [], notes: [] }
      : decide(folder, course, decision, keyOf(step)),
  );
}

/** Whether a step with a basis was taken, and still stands. Otherwise, throws `UsageError` if its basis is out of date. */
export function isRepeated(book: Book, step: Step, by?: string): boolean {
  const key = keyOf(step);
  if (key === undefined) return false;
  const { adjustments } = book;
  // A revocation is about the lab of its adjustment.
  const lab = step.lab || adjustments.find(({ id }) => id === step.values.id)?.lab;
  if (lab === undefined)
    throw new UsageError('--basis requires --lab, or the whole id of an adjustment in a lab.');
  const { work, logins } = subjectsOf(book, { name: step.name, lab });
  if (isRecorded(book, key)) {
    const revoked = new Set(adjustments.flatMap(({ kind, value }) => (kind === 'revoke' ? value : [])));
    if (isRecorded({ ...book, adjustments: adjustments.filter(({ id }) => !revoked.has(id)) }, key))
      return true;
    throw outdated(work, 'it was recorded and revoked');
  }
  const { log, lines, rows } = work.historyOf(logins);
  const active = lines.filter((line) => log.isActive(line));
  const last = active.findLast((line) => line.key === key);
  const stands =
    last !== undefined &&
    rows.some((row) => row.state === 'counts' && decisionOf(row) === decisionOf(last)) ===
      (last.change === 'add') &&
    !active.some((line) => excludes(line, last) && log.knew(line, last));
  if (!stands) requireCurrent(work, logins, step, by);
  return stands;
}
