/**
 * Waiting is no case for a person. A finding that ends by itself still holds the student back, but doesn't need attention.
 * One that waits for `deadline` becomes a case when a run has failed to end it.
 */

import { byOwner } from '../../lookup.ts';
import type { Book } from '../facts/book/book.ts';
import { oncePerBook, oncePerLab } from '../facts/book/once-per-lab.ts';
import { readSeen } from '../facts/store/seen.ts';
import { awaitedBy } from '../grades/age/awaited.ts';
import { firstDueAt, isDueFor } from '../grades/age/moments.ts';
import type { StudentLab } from '../grades/student-lab.ts';
import type { Finding } from './finding.ts';
import { type FindingKind, traitsOf } from './kinds.ts';

const lastFailures = oncePerBook(({ folder }) =>
  byOwner(
    readSeen(folder).flatMap(({ lab, what, owner = '', tasks = [] }) =>
      what === 'failed' ? { lab, owner, tasks } : [],
    ),
  ),
);

/** Undefined if a finding of this kind doesn't end by itself. */
export function waitOf(book: Book, one: StudentLab, kind: FindingKind): Finding['waitsFor'] {
  const runUnlessFailed = (task: string): 'run' | undefined =>
    lastFailures(book)(one.work.lab, one.work.owner)[0]?.tasks.includes(task) ? undefined : 'run';
  const { endsBy, isAboutRecords } = traitsOf(kind);
  if (!isAboutRecords && isInLaterSection(book, one)) return 'date';
  if (endsBy === 'grading') return runUnlessFailed('grade');
  if (endsBy === 'collecting')
    return awaitedBy(book, one)?.source === 'github' ? runUnlessFailed('collect') : undefined;
  return endsBy;
}

/** The lab is collected for all sections once the first is due. */
function isInLaterSection(book: Book, { login, work: { lab } }: StudentLab): boolean {
  return !isDueFor(book, login, lab) && isCollectable(book, lab);
}

const isCollectable = oncePerLab(({ course, now }, lab) => firstDueAt(course, lab) < Date.parse(now));

/** A finding that is left after a run has collected and graded. */
export function afterRun(finding: Finding): Finding {
  return finding.waitsFor === 'run' ? { ...finding, waitsFor: undefined } : finding;
}
