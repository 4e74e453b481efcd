/** Rules about students whose group has changed. */

import type { Adjustment } from '../../../../course/policy/adjustments.ts';
import { lastInstant } from '../../../../course/policy/lateness.ts';
import { isBy } from '../../../../course/policy/submissions.ts';
import { labNames } from '../../../../course/rules/conditions.ts';
import { isOldReasonForGroup } from '../../../../files/formats/gradebook.ts';
import { parseLocalTime } from '../../../../files/times.ts';
import { formatCount } from '../../../../plain-text.ts';
import { sameName } from '../../../names.ts';
import type { Book } from '../../facts/book/book.ts';
import { isConfirmed } from '../../facts/book/confirmed.ts';
import { keptGroupKey } from '../../facts/book/kept-groups.ts';
import { groupsLeft, joinedAfter, labsLeft } from '../../facts/book/membership.ts';
import { pushHistory } from '../../facts/tables/push-history.ts';
import { forLogin } from '../../facts/tables/releases.ts';
import { type SubmissionRow, TRUST } from '../../facts/tables/submissions.ts';
import { releasedScore } from '../../grades/score.ts';
import type { StudentLab } from '../../grades/student-lab.ts';
import type { Found } from '../finding.ts';
import { enterWork, type Remedy } from '../remedy.ts';
import { idOfRow, rowName } from '../version-text.ts';

export function changedGroups(one: StudentLab, book: Book): Found[] {
  const { login, assessment, release } = one;
  const { lab, owner, pushes } = one.work;
  const hasWork = pushes.length + assessment.submissions.length > 0;
  const found = groupsLeft(book, lab, owner, login).flatMap((other): Found | [] => {
    // These points would add to later work of the new group, which therefore needs another decision.
    if (!hasWork && assessment.adjustment.rows.some((row) => standsForWork(row, other))) return [];
    const isRemedied = isEntered(one, sharedWork(one, book, other)) || hasFittedExtension(one, book, other);
    if (isRemedied && assessment.daysLate === 0) return [];
    const reason = `For the work in ${other}`;
    const text = `the group of ${login} has changed, so the work of ${other} no longer counts; ${standing(one)}`;
    const remedies = keepingGroup(book, login, lab, other);
    if (!book.isOwner(lab, other)) remedies.push({ type: 'rename', old: other, new: owner });
    remedies.push(...againstLateDays(one, book, other, reason));
    // Points that were released have their own finding, which offers to keep them.
    if (!hasWork && forLogin(release?.scores, login)?.points === undefined)
      remedies.push({
        type: 'points',
        request: 'none',
        reason,
        label: `Give points for the work in ${other}`,
      });
    return { kind: 'group-changed', subject: `${other} ${owner}`, text, remedies };
  });
  if (!joinedAfter(book, lab, owner, login, assessment.counted.submission?.first.at)) return found;
  const text = `the work of ${owner} that counts was pushed before ${login} was known as a member; ${standing(one)}`;
  return [...found, { kind: 'group-changed', subject: owner, text }];
}

/** Whether staff have yet to decide about a group that she has left. */
export function hasOpenGroupChange(one: StudentLab, book: Book): boolean {
  const { login, work } = one;
  return (
    groupsLeft(book, work.lab, work.owner, login).length > 0 &&
    changedGroups(one, book).some(
      ({ kind, subject }) => !isConfirmed(book, login, work.lab, `${kind} ${subject}`),
    )
  );
}

/** One button for all labs that are over. */
function keepingGroup(book: Book, login: string, lab: string, group: string): Remedy[] {
  const labs = labsLeft(book, login, group);
  if (!labs.includes(lab)) return [];
  const isAlone = sameName(group, login) && !book.isOwner(lab, group);
  const label = `Keep ${isAlone ? `${login} alone` : `the old group ${group}`} for ${labNames(labs.map((id) => ({ id })))}`;
  return [{ type: 'confirm', finding: keptGroupKey(group), label }];
}

/** Whether a row gives points in place of work: no result counted when it was recorded, and it answers no regrade request. */
function standsForWork(row: Adjustment, group: string): boolean {
  if (row.kind !== 'points') return false;
  const isInPlace = row.request === 'none' && row.result === undefined;
  return (isInPlace && Number(row.value) >= 0) || isOldReasonForGroup(row.reason, group);
}

/** Whether the student's extension ends exactly at one of the submissions, as the one that `againstLateDays` offers does. */
function hasFittedExtension({ assessment }: StudentLab, { course }: Book, group: string): boolean {
  const { extension } = assessment.dueDates;
  if (extension === undefined) return false;
  return (
    assessment.submissions.some(
      ({ first: { at } }) =>
        at !== undefined && parseLocalTime(at, course.timeZone).value === extension.until,
    ) || isOldReasonForGroup(extension.reason, group)
  );
}

/** What a confirmation would keep. */
function standing({ login, assessment, work }: StudentLab): string {
  const { points } = releasedScore(assessment);
  if (points !== undefined)
    return `${login} now has a score of ${points} and ${formatCount(assessment.daysLate, 'late day')}`;
  return work.ungraded.length > 0 ? 'the new work is not graded yet' : `${login} now has no points`;
}

/** The last punctual push of the earlier group. */
function sharedWork({ assessment }: StudentLab, book: Book, other: string): SubmissionRow | undefined {
  const due = lastInstant(assessment.dueDates.deadline);
  return pushHistory(book.rowsOf(assessment.lab, other)).findLast(
    ({ submittedAt, timeSource }) => submittedAt && TRUST[timeSource] <= TRUST.push && isBy(submittedAt, due),
  );
}

function isEntered({ work }: StudentLab, shared: SubmissionRow | undefined): boolean {
  return work.pushes.some((row) => row.timeSource === 'staff' && shared && idOfRow(row) === idOfRow(shared));
}

/** The earlier group's work, or else an extension: a submission would count for new partners too, and doesn't help if his code has changed. */
function againstLateDays(one: StudentLab, book: Book, other: string, reason: string): Remedy[] {
  const { lab, owner, members } = one.work;
  const late = one.assessment.counted.submission?.first.at;
  if (one.assessment.daysLate === 0 || late === undefined) return [];
  const shared = sharedWork(one, book, other);
  if (
    shared &&
    !isEntered(one, shared) &&
    members.every((login) => groupsLeft(book, lab, owner, login).includes(other))
  ) {
    const { repository, commit, submittedAt: at } = shared;
    const label = `Add the on-time work of ${other}, ${rowName(book, shared)}`;
    return [enterWork(repository, commit, at, label)];
  }
  const until = parseLocalTime(late, book.course.timeZone).value;
  return until === undefined ? [] : [{ type: 'extension', until, reason, label: 'Charge no late days' }];
}
