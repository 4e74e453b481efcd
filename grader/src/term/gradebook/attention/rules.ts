import type { Book } from '../book/book.ts';
import { shownScore } from '../scores/score.ts';
import type { StudentLab } from '../scores/student-lab.ts';
import { approvalProblems } from './approvals.ts';
import { identicalCode, similarCode } from './copying.ts';
import {
  changedScores,
  ignoredPoints,
  mistypedExtensions,
  openMisconduct,
  vanishedScores,
} from './decisions.ts';
import { CATEGORIES, type Category, type Finding, type Found } from './finding.ts';
import { harmfulSubmissions, lateFailures } from './lateness.ts';
import { changedGroups, changedLogins } from './renames.ts';
import { missedWork } from './repositories.ts';
import { openRequests } from './requests.ts';
import { possiblyBetterResults, resultNotes, unreliableResult } from './results.ts';
import { hiddenViolations, idleLifts, unsafePasses } from './safety.ts';
import { ignoredSubmissions, unequalPoints, unknownVersion } from './versions.ts';

interface Rule {
  readonly category: Category;
  readonly find: (one: StudentLab, book: Book) => Found[];
  /** Whether it also applies to a student who is exempt from the lab. */
  readonly evenIfExempt?: true;
}

/** Everything that can need attention. `report.json` and `labs.csv` list the findings in this order. */
const RULES: readonly Rule[] = [
  { category: 'blocker', find: openMisconduct, evenIfExempt: true },
  { category: 'changed', find: changedScores, evenIfExempt: true },
  { category: 'note', find: ignoredSubmissions },
  { category: 'note', find: unequalPoints },
  { category: 'note', find: resultNotes },
  { category: 'limit', find: ignoredPoints, evenIfExempt: true },
  { category: 'anomaly', find: changedLogins },
  { category: 'anomaly', find: lateFailures },
  { category: 'anomaly', find: changedGroups },
  { category: 'anomaly', find: missedWork },
  { category: 'anomaly', find: vanishedScores },
  { category: 'anomaly', find: mistypedExtensions },
  { category: 'anomaly', find: hiddenViolations },
  { category: 'anomaly', find: unsafePasses },
  { category: 'anomaly', find: idleLifts },
  { category: 'anomaly', find: approvalProblems, evenIfExempt: true },
  { category: 'blocker', find: unreliableResult },
  { category: 'blocker', find: unknownVersion },
  { category: 'blocker', find: possiblyBetterResults },
  { category: 'identical', find: identicalCode, evenIfExempt: true },
  { category: 'similar', find: similarCode, evenIfExempt: true },
  { category: 'late', find: harmfulSubmissions, evenIfExempt: true },
  { category: 'regrade', find: openRequests, evenIfExempt: true },
];

/** The categories that can hold a student back. */
export const BLOCKING: readonly Category[] = ['blocker', 'anomaly'];

/** What needs attention in a student's lab. Only the rules of `categories` run, and only they read results. */
export function findingsOf(
  book: Book,
  one: StudentLab,
  categories: readonly Category[] = CATEGORIES,
): Finding[] {
  const isExempt = one.assessment.exemption !== undefined;
  return RULES.flatMap(({ category, find, evenIfExempt }) => {
    if (!categories.includes(category) || (isExempt && !evenIfExempt)) return [];
    return find(one, book).flatMap(({ subject = '', isBlocking = false, ...found }): Finding[] => {
      const finding = { ...found, category, key: `${found.kind} ${subject}`.trim() };
      if (category !== 'anomaly') return [{ ...finding, isBlocking: category === 'blocker' }];
      if (isConfirmed(book, one, finding.key)) return [];
      // A score that is already released stays so.
      const isReleased = shownScore(one.release, one.login, one.assessment).status === 'released';
      return [{ ...finding, isBlocking: isBlocking && !isReleased }];
    });
  });
}

function isConfirmed({ confirmations }: Book, { login, work: { lab } }: StudentLab, key: string): boolean {
  return confirmations.some((row) => row.login === login && row.lab === lab && row.anomaly === key);
}
