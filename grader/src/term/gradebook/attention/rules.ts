import { canFailByDays } from '../../../course/policy/late-rule.ts';
import type { Book } from '../book/book.ts';
import { shownScore } from '../scores/score.ts';
import { type StudentLab, studentLab } from '../scores/student-lab.ts';
import { approvalProblems } from './approvals.ts';
import { identicalCode, similarCode } from './copying.ts';
import { doubleDecisions, mistypedExtensions, openMisconduct, outdatedPoints } from './decisions.ts';
import { costlyFavors } from './favors.ts';
import { CATEGORIES, type Category, type Finding, type Found } from './finding.ts';
import type { FindingKind } from './kinds.ts';
import { harmfulSubmissions, lateFailures, outdatedChoices } from './lateness.ts';
import { changedScores, runningAttempts, vanishedScores } from './released.ts';
import type { Remedy } from './remedy.ts';
import { changedGroups, changedLogins } from './renames.ts';
import { missedWork } from './repositories.ts';
import { openRequests } from './requests.ts';
import {
  doubtfulResits,
  overlookedWork,
  possiblyBetterResults,
  resultNotes,
  unreliableResult,
} from './results.ts';
import { hiddenViolations, idleLifts, ignoredPoints, missingSearches, unsafePasses } from './safety.ts';
import { unreadFiles } from './unread-files.ts';
import {
  changedTimes,
  competingUploads,
  doubtfulUploads,
  unassignedUploads,
  undecidedTimes,
  uploadsOfMembers,
  uploadsWithoutCode,
} from './uploads.ts';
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
  { category: 'anomaly', find: unequalPoints },
  { category: 'note', find: resultNotes },
  { category: 'anomaly', find: ignoredPoints },
  { category: 'anomaly', find: outdatedPoints },
  { category: 'anomaly', find: doubleDecisions, evenIfExempt: true },
  { category: 'anomaly', find: doubtfulResits },
  { category: 'anomaly', find: runningAttempts },
  { category: 'anomaly', find: unreadFiles },
  { category: 'anomaly', find: overlookedWork },
  { category: 'anomaly', find: undecidedDays },
  { category: 'anomaly', find: changedLogins },
  { category: 'anomaly', find: lateFailures },
  { category: 'anomaly', find: changedGroups },
  { category: 'anomaly', find: missedWork },
  { category: 'anomaly', find: vanishedScores },
  { category: 'anomaly', find: outdatedChoices },
  { category: 'anomaly', find: mistypedExtensions },
  { category: 'anomaly', find: hiddenViolations },
  { category: 'anomaly', find: missingSearches },
  { category: 'anomaly', find: unsafePasses },
  { category: 'anomaly', find: idleLifts },
  { category: 'anomaly', find: approvalProblems, evenIfExempt: true },
  { category: 'anomaly', find: unassignedUploads },
  { category: 'anomaly', find: uploadsOfMembers },
  { category: 'anomaly', find: changedTimes },
  { category: 'anomaly', find: doubtfulUploads },
  { category: 'blocker', find: competingUploads },
  { category: 'blocker', find: undecidedTimes },
  { category: 'blocker', find: uploadsWithoutCode },
  { category: 'blocker', find: unreliableResult },
  { category: 'blocker', find: unknownVersion },
  { category: 'blocker', find: possiblyBetterResults },
  { category: 'identical', find: identicalCode, evenIfExempt: true },
  { category: 'similar', find: similarCode, evenIfExempt: true },
  { category: 'anomaly', find: harmfulSubmissions },
  { category: 'anomaly', find: costlyFavors },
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
  const isExempt = one.assessment.exemption !== undefined || one.assessment.adjustment.isCarried;
  const findings = RULES.flatMap((rule) => {
    if (!categories.includes(rule.category) || (isExempt && !rule.evenIfExempt)) return [];
    return rule.find(one, book).flatMap(({ subject = '', category = rule.category, ...found }): Finding[] => {
      const remedies = category === 'note' ? [] : withConfirmation(rule, found);
      const finding = { ...found, remedies, category, key: `${found.kind} ${subject}`.trim() };
      if (rule.category !== 'blocker' && isConfirmed(book, one, finding.key)) return [];
      if (category !== 'anomaly') return [{ ...finding, isBlocking: category === 'blocker' }];
      // A score that is already released stays so.
      return [
        { ...finding, isBlocking: shownScore(one.release, one.login, one.assessment).status !== 'released' },
      ];
    });
  });
  if (!findings.some(({ isBlocking }) => isBlocking)) return findings;
  // A release leaves out a student who is held back.
  return findings.map((finding) =>
    finding.kind === 'changed-score' ? { ...finding, remedies: [] } : finding,
  );
}

/** Their own remedies settle these for all labs at once. */
const OF_ALL_LABS: readonly FindingKind[] = ['unread-file', 'possible-rename', 'renamed-login'];

/** Staff can confirm each anomaly. */
function withConfirmation({ category }: Rule, { kind, remedies = [] }: Found): readonly Remedy[] {
  const isNeeded =
    category === 'anomaly' && !OF_ALL_LABS.includes(kind) && remedies.every(({ type }) => type !== 'confirm');
  return isNeeded ? [...remedies, { type: 'confirm' }] : remedies;
}

/** What a late lab costs depends on the free days that the earlier labs leave. */
function undecidedDays({ login, assessment: { lab, line }, grades }: StudentLab, book: Book): Found[] {
  const { free, mode, pointsPerExtraDay, percentPerExtraDay } = book.course.slipDays;
  const costsScore = mode === 'lab-score' && (pointsPerExtraDay > 0 || percentPerExtraDay !== undefined);
  if (free === 0 || line.ledger.days === 0 || !(costsScore || canFailByDays(book.course, lab))) return [];
  const earlier = grades.labs.slice(
    0,
    grades.labs.findIndex((one) => one.lab === lab),
  );
  const held = earlier.find((one) =>
    findingsOf(book, studentLab(book, login, one.lab), BLOCKING).some(({ isBlocking }) => isBlocking),
  );
  if (held === undefined) return [];
  const text = `the cost of its late days depends on ${held.lab}, which is held back`;
  return [{ kind: 'undecided-days', subject: held.lab, text }];
}

function isConfirmed({ confirmations }: Book, { login, work: { lab } }: StudentLab, key: string): boolean {
  return confirmations.some((row) => row.login === login && row.lab === lab && row.anomaly === key);
}
