/** Runs all rules on a student's lab, and decides which of their findings hold the student back. */

import type { LabLine } from '../../../../course/policy/grades/lab-grade.ts';
import { dependsOnEarlierLabs } from '../../../../course/policy/late-rule.ts';
import { once } from '../../../lookup.ts';
import type { Book } from '../../facts/book/book.ts';
import { isConfirmed } from '../../facts/book/confirmed.ts';
import { oncePerLab } from '../../facts/book/once-per-lab.ts';
import type { ShownScore } from '../../grades/score.ts';
import { formatScore, shownScore } from '../../grades/score.ts';
import { type StudentLab, studentLab } from '../../grades/student-lab.ts';
import { failedByClosing, failedByDays } from '../consequences/failed-by-days.ts';
import { changedScores, runningAttempts, vanishedScores } from '../consequences/released.ts';
import { approvalProblems } from '../decisions/approvals.ts';
import {
  doubleDecisions,
  mistypedExtensions,
  openMisconduct,
  outdatedPoints,
} from '../decisions/decisions.ts';
import { unimportedMarks } from '../decisions/unimported-marks.ts';
import { unreadFiles } from '../decisions/unread-files.ts';
import { unreadMarks } from '../decisions/unread-marks.ts';
import { CATEGORIES, type Category, type Finding, type Found } from '../finding.ts';
import { identicalCode, similarCode } from '../inquiries/copying.ts';
import { openRequests } from '../inquiries/requests.ts';
import { traitsOf } from '../kinds.ts';
import { weighMissingWork } from '../missing-work.ts';
import { changedGroups } from '../people/groups.ts';
import { changedLogins, unclearRows } from '../people/logins.ts';
import { unknownSections } from '../people/sections.ts';
import type { Rule } from '../platform-rules.ts';
import { platformRules } from '../platform-rules.ts';
import type { Remedy } from '../remedy.ts';
import { overlookedWork, resultNotes, unreliableResult } from '../results/results.ts';
import {
  hiddenViolations,
  idleLifts,
  ignoredPoints,
  missingSearches,
  unsafePasses,
} from '../results/safety.ts';
import { unknownRivals, unreliableRivals } from '../versions/other-work.ts';
import { doubtfulVersions, hiddenWork } from '../versions/staff-costs.ts';
import { unusedFurtherWork, unusedOnlyWork } from '../versions/unused-rows.ts';
import {
  costlyMerges,
  costlySubmissions,
  idleChoices,
  ignoredSubmissions,
  unknownVersion,
} from '../versions/versions.ts';
import { waitOf } from '../waiting.ts';
import { findUnwaived } from './waived-findings.ts';

/** Everything that can need attention. `report.json` and `labs.csv` list the findings in this order. */
const allRules = once((): readonly Rule[] => [
  { category: 'blocker', find: openMisconduct, evenIfExempt: true },
  { category: 'blocker', find: unclearRows, evenIfExempt: true },
  { category: 'blocker', find: unknownSections },
  { category: 'changed', find: changedScores, evenIfExempt: true },
  { category: 'note', find: ignoredSubmissions },
  { category: 'note', find: idleChoices },
  { category: 'note', find: resultNotes },
  { category: 'anomaly', find: ignoredPoints },
  { category: 'anomaly', find: outdatedPoints },
  { category: 'anomaly', find: doubleDecisions, evenIfExempt: true },
  { category: 'anomaly', find: runningAttempts },
  { category: 'anomaly', find: unreadFiles },
  { category: 'anomaly', find: unreadMarks },
  { category: 'anomaly', find: unimportedMarks },
  { category: 'anomaly', find: unusedOnlyWork },
  { category: 'anomaly', find: overlookedWork },
  { category: 'anomaly', find: undecidedDays },
  { category: 'anomaly', find: changedLogins },
  { category: 'anomaly', find: changedGroups },
  { category: 'anomaly', find: vanishedScores },
  { category: 'anomaly', find: mistypedExtensions },
  { category: 'anomaly', find: hiddenViolations },
  { category: 'anomaly', find: missingSearches },
  { category: 'anomaly', find: unsafePasses },
  { category: 'anomaly', find: idleLifts },
  { category: 'anomaly', find: approvalProblems, evenIfExempt: true },
  ...platformRules().rules,
  { category: 'blocker', find: unreliableResult },
  { category: 'blocker', find: unknownVersion },
  { category: 'identical', find: identicalCode, evenIfExempt: true },
  { category: 'similar', find: similarCode, evenIfExempt: true },
  { category: 'anomaly', find: hiddenWork, evenIfExempt: true },
  { category: 'anomaly', find: doubtfulVersions },
  { category: 'anomaly', find: unknownRivals },
  { category: 'blocker', find: unreliableRivals },
  { category: 'failure', find: failedByDays },
  { category: 'failure', find: failedByClosing },
  { category: 'failure', find: unusedFurtherWork },
  { category: 'failure', find: costlyMerges },
  { category: 'note', find: costlySubmissions },
  { category: 'regrade', find: openRequests, evenIfExempt: true },
]);

/** The categories that can hold a student back. */
export const BLOCKING: readonly Category[] = ['blocker', 'anomaly'];

/** The findings of each rule. Grades with and without doubts share their lines. */
const foundIn = oncePerLab(() => new WeakMap<LabLine, (readonly Finding[])[]>());

/** What needs attention in a student's lab. Only the rules of `categories` run, and only they read results. */
export function findingsOf(
  book: Book,
  one: StudentLab,
  categories: readonly Category[] = CATEGORIES,
): Finding[] {
  const isExempt = one.assessment.exemption !== undefined || one.assessment.adjustment.isCarried;
  const cache = foundIn(book, one.work.lab);
  const known = cache.get(one.assessment.line) ?? [];
  cache.set(one.assessment.line, known);
  const findings: Finding[] = [];
  allRules().forEach((rule, index) => {
    if (!categories.includes(rule.category) || (isExempt && !rule.evenIfExempt)) return;
    known[index] ??= apply(rule, one, book);
    findings.push(...known[index]);
  });
  if (!findings.some(({ isBlocking }) => isBlocking)) return findings;
  // A release leaves out a student who is held back.
  return findings.map((finding) =>
    finding.kind === 'changed-score' ? { ...finding, remedies: [] } : finding,
  );
}

/** Most rules find nothing, and the answer of each is kept for every student and lab. */
const NOTHING: readonly Finding[] = [];

function apply(rule: Rule, one: StudentLab, book: Book): readonly Finding[] {
  const all = findUnwaived(rule.find, one, book);
  if (all.length === 0) return NOTHING;
  return all
    .map((found) => weighMissingWork(found, one.assessment))
    .flatMap(({ subject = '', category = rule.category, remedies = [], needsChoice, ...found }) => {
      const key = `${found.kind} ${subject}`.trim();
      if (category !== 'blocker' && isConfirmed(book, one.login, one.work.lab, key)) return [];
      const score = shownScore(one.release, one.login, one.assessment);
      // A score that is already released stays so.
      const isBlocking = category === 'blocker' || (category === 'anomaly' && score.status !== 'released');
      const canConfirm = rule.category === 'anomaly' && !needsChoice && !traitsOf(found.kind).isOfAllLabs;
      const offered = category === 'note' ? [] : canConfirm ? withConfirmation(remedies, score) : remedies;
      return {
        ...found,
        remedies: offered,
        category,
        key,
        isBlocking,
        waitsFor: waitOf(book, one, found.kind),
      };
    });
}

/** A confirmation accepts the score as it is now, which may not be the released one. */
function withConfirmation(remedies: readonly Remedy[], { status, current }: ShownScore): Remedy[] {
  const usual =
    current.points === undefined && !current.exempt ? 'Accept no points for now' : 'Keep the grade';
  const label = status === 'changed' ? `Change the score to ${formatScore(current)}` : usual;
  // A button with another `finding` decides something else.
  if (remedies.every((one) => one.type !== 'confirm' || one.finding !== undefined))
    return [...remedies, { type: 'confirm', label }];
  return remedies.map((one) => (one.type === 'confirm' ? { label, ...one } : one));
}

/** What a late lab costs depends on the free days that the earlier labs leave. */
function undecidedDays({ login, assessment: { lab, line }, grades }: StudentLab, book: Book): Found[] {
  if (line.ledger.days === 0 || !dependsOnEarlierLabs(book.course, lab)) return [];
  const earlier = grades.labs.slice(
    0,
    grades.labs.findIndex((one) => one.lab === lab),
  );
  const held = earlier.find((one) =>
    findingsOf(book, studentLab(book, login, one.lab, grades), BLOCKING).some(({ isBlocking }) => isBlocking),
  );
  if (held === undefined) return [];
  const text = `the cost of its late days depends on ${held.lab}, which is held back`;
  return [{ kind: 'undecided-days', subject: held.lab, text }];
}
