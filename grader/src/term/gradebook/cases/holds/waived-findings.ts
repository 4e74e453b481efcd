/** Which findings a waiver settles, and which facts must be unchanged for that. The rules themselves know no waivers. */

import type { Book } from '../../facts/book/book.ts';
import { workOfOwners } from '../../facts/book/rows-of.ts';
import { stampOf } from '../../facts/results/waivers.ts';
import { isWaivedInGrade, isWaivedInLab, stampsIn } from '../../grades/age/waived.ts';
import { shownScore } from '../../grades/score.ts';
import type { StudentLab } from '../../grades/student-lab.ts';
import { failedByClosing, failedByDays } from '../consequences/failed-by-days.ts';
import { unimportedMarks } from '../decisions/unimported-marks.ts';
import { unreadMarks } from '../decisions/unread-marks.ts';
import type { Finding, Found } from '../finding.ts';
import type { Find } from '../platform-rules.ts';
import { idOfRow } from '../version-text.ts';
import { hiddenWork } from '../versions/staff-costs.ts';
import { unusedFurtherWork, unusedOnlyWork } from '../versions/unused-rows.ts';

type IsWaived = (book: Book, one: StudentLab, found: Found) => boolean;

const WAIVED = new Map<Find, IsWaived>([
  [failedByDays, (book, one) => isWaivedInGrade(book, one, 'late-days')],
  [failedByClosing, (book, one) => isWaivedInGrade(book, one, 'ignored-work')],
  [unusedOnlyWork, isRowWaived],
  [unusedFurtherWork, isRowWaived],
  [hiddenWork, isCarriedScoreWaived],
  [
    unimportedMarks,
    (book, one) => isWaivedInLab(book, one, 'read-marks', [stampsIn(book, one.work.lab).sheet]),
  ],
  [unreadMarks, isColumnWaived],
]);

/** Runs a rule, and leaves out what a waiver settles. A branch stays as a note, as it does in a lab that passed. */
export function findUnwaived(find: Find, one: StudentLab, book: Book): Found[] {
  return find(one, book).flatMap((found): Found | [] => {
    if (found.kind === 'other-branch')
      return isBranchWaived(book, one, found) ? { ...found, category: 'note' } : found;
    return WAIVED.get(find)?.(book, one, found) ? [] : found;
  });
}

/** Staff were already asked about a branch that is among the waiver's facts, so that one still needs their answer. */
function isBranchWaived(book: Book, one: StudentLab, { subject = '', category }: Found): boolean {
  return (
    category !== 'note' &&
    isWaivedInGrade(book, one, 'ignored-work') &&
    !isWaivedInLab(book, one, 'ignored-work', [stampOf(subject)])
  );
}

function isRowWaived(book: Book, one: StudentLab, { subject }: Found): boolean {
  const rows = book.unusedRows().filter((row) => idOfRow(row).slice(0, 12) === subject);
  return (
    rows.every(({ owner, lab }) => book.enrollment.isPlainName(owner, lab)) &&
    isWaivedInGrade(book, one, 'used-rows')
  );
}

function isCarriedScoreWaived(book: Book, one: StudentLab): boolean {
  const { login, assessment, release, work } = one;
  if (release === undefined || shownScore(release, login, assessment).status !== 'released') return false;
  const facts = [release.at, ...work.graded.map(({ path }) => path)];
  return isWaivedInLab(book, one, 'carried-score', facts.map(stampOf));
}

function isColumnWaived(book: Book, one: StudentLab): boolean {
  const { term } = stampsIn(book, one.work.lab);
  return one.release !== undefined && isWaivedInGrade(book, one, 'read-marks', [term]);
}

/** Such a request or suspicion is still listed, but doesn't keep the grade from being final. */
export function isCaseWaived(book: Book, one: StudentLab, finding: Finding): boolean {
  return isWaivedInLab(book, one, 'closed-cases', stampsBehind(book, one.work.lab, finding));
}

function stampsBehind(book: Book, lab: string, { category, request, owners = [] }: Finding): string[] {
  if (request !== undefined) return [stampOf(request.url)];
  if (category === 'similar') return [stampsIn(book, lab).similar];
  return workOfOwners(book, lab, owners).flatMap(({ graded }) => graded.map(({ path }) => stampOf(path)));
}

/** Whether all these labs were closed with today's roster, marks and exams. */
export function areGapsWaived(book: Book, all: readonly StudentLab[]): boolean {
  return all.every((one) => isWaivedInLab(book, one, 'closed-cases', [stampsIn(book, one.work.lab).term]));
}
