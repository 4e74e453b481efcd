import type { Course, DatedCourse } from '../../../course/policy/course.ts';
import { dayCount, localTime, plainTime } from '../../../course/policy/dates.ts';
import { freeDaysLeft, type Grades, type LabAssessment } from '../../../course/policy/grades/grades.ts';
import { hasGradedLabs, isFailedByDays, isPractice } from '../../../course/policy/grades/lab-grade.ts';
import { extraDayName, tooLateText } from '../../../course/policy/grades/late-text.ts';
import { labName, labNumber } from '../../../course/policy/lab-id.ts';
import { lateSentences } from '../../../course/policy/late-wording.ts';
import { formatCount, plainText } from '../../../plain-text.ts';
import { type Release, releaseFor } from '../facts/tables/releases.ts';
import { describeLimit } from './limit-text.ts';
import { formatScore, type ShownScore, shownScore } from './score.ts';

/** Describes the slip days of one student: a line for each lab, then the remaining days and the lab grade. */
export function ledgerText(course: DatedCourse, grades: Grades, releases: readonly Release[]): string[] {
  const { free, mode } = course.slipDays;
  const { grade, mean, slipCost, extraDays } = grades.grade;
  const left = freeDaysLeft(course, grades);
  const balance =
    extraDays === 0 ? `${dayCount(left)} left.` : `All free days used, plus ${extraDays} extra.`;
  const scoreIn = (one: LabAssessment) =>
    shownScore(releaseFor(releases, one.lab, grades.login), grades.login, one);
  const rules = lateSentences(course).map(({ text }) => text);
  const lines = [
    ...(rules.length === 0 ? [] : [`The rules say: ${rules.join(' ')}`, '']),
    ...grades.labs.flatMap((one) => {
      const release = releaseFor(releases, one.lab, grades.login);
      const released =
        release === undefined ? '' : ` Released by ${release.by}, ${localTime(release.at, course.timeZone)}.`;
      const score = scoreIn(one);
      const limit = score.status === 'released' ? describeLimit(one) : undefined;
      return [
        `${labLine(course, one)}${scoreText(score)}${released}`,
        ...(limit === undefined ? [] : [`       ${plainText(limit)}`]),
      ];
    }),
    '',
    free === 0 ? `${formatCount(extraDays, 'late day')} charged.` : balance,
  ];
  if (grade === undefined || mean === undefined) return [...lines, noGradeText(course)];
  const calculation =
    mode === 'lab-grade' ? `${mean.toFixed2()} - ${slipCost.toFixed2()} for ${extraDayName(course)}s = ` : '';
  const drafts = grades.labs
    .filter((one) => scoreIn(one).status !== 'released')
    .map(({ lab }) => labNumber(lab));
  const status =
    drafts.length === 0
      ? 'all labs are released'
      : `not released yet: lab${drafts.length === 1 ? '' : 's'} ${drafts.join(', ')}`;
  return [...lines, `Lab grade so far: ${calculation}${grade.toFixed2()} (${status}).`];
}

export function noGradeText(course: Course): string {
  return `No lab grade: ${hasGradedLabs(course) ? 'the student is exempt from all graded labs' : 'all labs are pass/fail'}.`;
}

function scoreText({ status, released, current }: ShownScore): string {
  if (released === undefined) return '';
  return ` Score: ${formatScore(released)}${status === 'changed' ? `; not released: ${formatScore(current)}` : ''}.`;
}

function labLine(
  course: DatedCourse,
  {
    lab,
    line,
    counted: { submission, because },
    dueDates,
    exemption,
    daysLate,
    adjustment,
    resit,
    resits,
  }: LabAssessment,
): string {
  const name = labName(lab);
  if (exemption !== undefined) return `${name}  exempt (${exemption.source}).`;
  if (adjustment.isCarried) return `${name}  carried over from an earlier term.`;
  const again = resits.map(
    ({ until, cap }) =>
      `, resit until ${plainTime(until)}${cap === undefined ? '' : ` for at most ${formatCount(cap, 'point')}`}`,
  );
  const extended = `${dueDates.extension === undefined ? '' : ' (extended)'}${again.join('')}`;
  const due = `${name}  due ${plainTime(dueDates.deadline.local)}${extended}`;
  const at = resit === undefined ? submission?.at : submission?.arrival.at;
  if (at === undefined) {
    if (because === 'no-time') return `${due}; submitted at an unknown time.`;
    if (because === 'all-too-late') return `${due}; submitted only ${tooLateText(course, dueDates)}.`;
    return `${due}; not submitted.`;
  }
  const submitted = `${due}; ${because === 'best' ? 'best submission' : 'submitted'} ${localTime(at, course.timeZone)}`;
  if (resit !== undefined)
    return `${submitted}, in the resit.${line.ledger.days === 0 ? '' : ` The first attempt used ${dayCount(line.ledger.days)}.`}`;
  if (daysLate === 0) return `${submitted}, on time.`;
  if (isPractice(course, lab)) return `${submitted}, ${dayCount(daysLate)} late, at no cost (practice).`;
  const { days, free, extra, freeBefore } = line.ledger;
  const notCharged =
    days < daysLate
      ? `, ${daysLate - days} of them not charged (${adjustment.rows.map(({ source }) => source).join(', ')})`
      : '';
  const charged =
    days === 0 || course.slipDays.free === 0
      ? ''
      : `: ${free} of ${freeBefore} free days${extra === 0 ? '' : `, ${extra} extra`}`;
  const failed = isFailedByDays(course, line) ? ` Not passed because of the ${extraDayName(course)}s.` : '';
  return `${submitted}, ${dayCount(daysLate)} late${notCharged}${charged}.${failed}`;
}
