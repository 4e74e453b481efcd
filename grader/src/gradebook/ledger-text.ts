import type { Course } from '../course/policy/course.ts';
import { dayCount, localTime, plainTime } from '../course/policy/dates.ts';
import { hasGradedLabs } from '../course/policy/lab-grade.ts';
import type { LabStanding, Standing } from '../course/policy/standing.ts';
import { counted, plainText } from '../plain-text.ts';
import { describeLimit } from './limit-text.ts';
import { type Release, releaseFor } from './releases.ts';
import { formatScore, type ShownScore, shownScore } from './score.ts';

/** Describes the slip days of one student: a line for each lab, then the remaining days and the lab grade. */
export function ledgerText(course: Course, standing: Standing, releases: readonly Release[]): string[] {
  const { free, pointsPerExtraDay, mode } = course.slipDays;
  const { grade, mean, slipCost, extraDays } = standing.grade;
  const left = standing.labs.reduce((days, { line }) => days - line.ledger.free, free);
  const deductedFrom = mode === 'lab-grade' ? 'the lab grade' : 'the score of the late lab';
  const scoreIn = (one: LabStanding) =>
    shownScore(releaseFor(releases, one.lab, standing.login), standing.login, one);
  const lines = [
    `${counted(free, 'free slip day')} for the whole term, used in the order of the labs. Each extra day takes ${pointsPerExtraDay} points off ${deductedFrom}.`,
    '',
    ...standing.labs.flatMap((one) => {
      const release = releaseFor(releases, one.lab, standing.login);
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
    extraDays === 0 ? `${dayCount(left)} left.` : `All free days used, plus ${extraDays} extra.`,
  ];
  if (grade === undefined || mean === undefined) return [...lines, noGradeText(course)];
  const calculation =
    mode === 'lab-grade' ? `${mean.toFixed2()} - ${slipCost.toFixed2()} for extra days = ` : '';
  const drafts = standing.labs
    .filter((one) => scoreIn(one).status !== 'released')
    .map(({ lab }) => lab.slice(3));
  const status =
    drafts.length === 0
      ? 'all labs are released'
      : `draft; not released yet: lab${drafts.length === 1 ? '' : 's'} ${drafts.join(', ')}`;
  return [...lines, `Lab grade so far: ${calculation}${grade.toFixed2()} (${status}).`];
}

export function noGradeText(course: Course): string {
  return `No lab grade: ${hasGradedLabs(course) ? 'the student is exempt from all graded labs' : 'all labs are pass/fail'}.`;
}

function scoreText({ status, released, current }: ShownScore): string {
  if (released === undefined) return '';
  return ` Score: ${formatScore(released)}${status === 'changed' ? `; draft: ${formatScore(current)}` : ''}.`;
}

function labLine(
  course: Course,
  { lab, line, counted: { submission, because }, dueDates, exemption, daysLate, adjustment }: LabStanding,
): string {
  const name = `Lab ${lab.slice(3)}`;
  if (exemption !== undefined) return `${name}  exempt (${exemption.source}).`;
  const extended = dueDates.extension === undefined ? '' : ' (extended)';
  const due = `${name}  due ${plainTime(dueDates.deadline.local)}${extended}`;
  const at = submission?.at;
  if (at === undefined) {
    if (because === 'no-time') return `${due}; submitted at an unknown time.`;
    if (because === 'all-too-late') return `${due}; submitted only after the last day.`;
    return `${due}; not submitted.`;
  }
  const submitted = `${due}; submitted ${localTime(at, course.timeZone)}`;
  if (daysLate === 0) return `${submitted}, on time.`;
  const { days, free, extra, freeBefore } = line.ledger;
  const notCharged =
    days < daysLate
      ? `, ${daysLate - days} of them not charged (${adjustment.rows.map(({ source }) => source).join(', ')})`
      : '';
  const charged =
    days === 0 ? '' : `: ${free} of ${freeBefore} free days${extra === 0 ? '' : `, ${extra} extra`}`;
  return `${submitted}, ${dayCount(daysLate)} late${notCharged}${charged}.`;
}
