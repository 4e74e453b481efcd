/** What a student reads beside a score. A release records it, so that her page shows no later draft. */

import { isDeepStrictEqual } from 'node:util';
import type { DatedCourse } from '../../../course/policy/course.ts';
import { dayCount } from '../../../course/policy/dates.ts';
import type { LabAssessment } from '../../../course/policy/grades/grades.ts';
import { tooLateText } from '../../../course/policy/grades/late-text.ts';
import { reasonForStudent } from '../facts/tables/adjustment-rows.ts';
import { forLogin, type Release, type ScoreDetails } from '../facts/tables/releases.ts';
import { idlePoints } from './idle-points.ts';
import { costlyCap, describeLimit, sanctionOf } from './limit-text.ts';
import type { StudentLab } from './student-lab.ts';

const USUAL: ScoreDetails = { submitted: 'on time', reasons: [] };

export function scoreDetails(course: DatedCourse, assessment: LabAssessment): ScoreDetails {
  const { adjustment, approval } = assessment;
  const idle = idlePoints(assessment);
  const points = adjustment.rows
    .filter(({ kind }) => kind === 'points')
    .map((row) => {
      const value = Number(row.value);
      const remark = value !== 0 && idle.includes(row) ? ', without effect on the score' : '';
      return `${value > 0 ? '+' : ''}${row.value}${remark}: ${reasonForStudent(row)}`;
    });
  const attempts = (approval?.attempts ?? []).map(({ reason }, index) => `Attempt ${index + 1}: ${reason}`);
  const sanction = sanctionOf(assessment);
  const cap = costlyCap(assessment);
  const forgiven = Math.min(assessment.daysLate, adjustment.forgivenDays);
  return {
    submitted: submittedText(course, assessment),
    reasons: [
      sanction === undefined ? [] : `Set to ${sanction} for misconduct`,
      cap === undefined ? [] : `Capped at ${cap} in the resit`,
      points,
      describeLimit(assessment) ?? [],
      forgiven === 0 ? [] : `${dayCount(forgiven)} not charged, because you registered late`,
      attempts,
    ].flat(),
  };
}

/** Each release lists the whole class, so it leaves out the usual details. */
export function detailsToRelease(course: DatedCourse, ready: readonly StudentLab[]): Release['details'] {
  return Object.fromEntries(
    ready
      .map(({ login, assessment }) => [login.toLowerCase(), scoreDetails(course, assessment)] as const)
      .filter(([, details]) => !isDeepStrictEqual(details, USUAL)),
  );
}

export function releasedDetails({ details }: Release, login: string): ScoreDetails {
  return details === undefined ? { submitted: '', reasons: [] } : (forLogin(details, login) ?? USUAL);
}

function submittedText(
  course: DatedCourse,
  { counted: { submission, because }, dueDates, daysLate, adjustment }: LabAssessment,
): string {
  if (adjustment.isCarried) return 'carried over';
  if (because === 'resit') return 'in the resit';
  if (because === 'all-too-late') return `only ${tooLateText(course, dueDates)}`;
  if (submission === undefined) return 'no';
  return daysLate === 0 ? USUAL.submitted : `${dayCount(daysLate)} late`;
}
