import type { DatedCourse } from '../../course/policy/course.ts';
import { tooLateText } from '../../course/policy/late-text.ts';
import { lastInstant } from '../../course/policy/lateness.ts';
import { Rational } from '../../course/policy/rational.ts';
import {
  type LabStanding,
  type Standing,
  type StudentRecord,
  scoreOf,
  standingOf,
} from '../../course/policy/standing.ts';
import { comparePushes, isBy, lastPushed, type Submission } from '../../course/policy/submissions.ts';
import { counted as countOf } from '../../plain-text.ts';
import type { OwnerWork } from './book.ts';
import { lateFailures } from './late-failure.ts';
import type { SubmissionRow } from './submissions.ts';

interface LateFlag {
  readonly kind: 'late';
  readonly text: string;
  readonly summary: string;
}

/** Flags a push after the deadline that leaves a student worse off than the last punctual version, or than no submission. */
export function flagHarmfulSubmission(
  course: DatedCourse,
  record: StudentRecord,
  standing: Standing,
  own: LabStanding,
  work: OwnerWork | undefined,
): LateFlag[] {
  const { lab, line, counted, dueDates } = own;
  if (line.work.kind !== 'handed-in' || counted.submission === undefined) return [];
  // That is an anomaly with the same remedy.
  if (lateFailures(course, own, work).length > 0) return [];
  const flag = (summary: string, details: string): LateFlag[] => [
    { kind: 'late', summary, text: `${summary}: ${details}` },
  ];
  const instead = (submission: Submission | undefined): Standing =>
    standingOf(
      course,
      record,
      new Map(standing.labs.map((one) => [one.lab, one.lab === lab ? submission : one.counted.submission])),
    );

  const due = lastInstant(dueDates.deadline, course.slipDays.graceMinutes);
  const isPushedLate = !isBy(lastPushed(own.submissions, dueDates.cutoff)?.push.at, due);
  if (isPushedLate && course.counts !== 'best' && counted.because !== 'chosen') {
    const row = work?.pushes.findLast(({ submittedAt }) => isBy(submittedAt, due));
    if (row !== undefined && work?.ungraded.includes(row))
      return flag(
        'the last punctual version is not graded and may be better',
        `${row.source}; run \`npm run grade -- batch\``,
      );
    const punctual = lastPushed(own.submissions, due)?.submission;
    if (punctual !== undefined && isWorse(standing, instead(punctual), lab))
      return flag(
        'the late version gives a worse grade than the last punctual one',
        `commit ${formatVersion(counted.submission)} and costs ${countOf(line.ledger.days, 'day')}, commit ${formatVersion(punctual)}; choose one of them in choices.csv`,
      );
  }

  const { grade } = standing.grade;
  if (line.ledger.days === 0 || grade === undefined) return [];
  const without = instead(undefined).grade.grade;
  if (without === undefined || !without.exceeds(grade)) return [];
  const butFailed = line.passed ? ', but the lab would not be passed' : '';
  return flag(
    'the late submission lowers the lab grade',
    `without it, the grade would be ${without.toFixed2()} instead of ${grade.toFixed2()}${butFailed}`,
  );
}

function formatVersion({ first, points }: Submission): string {
  return `${first.commit.slice(0, 12)} has ${countOf(points, 'point')}${(first.limit?.pointsBefore ?? 0) > points ? ' (limited)' : ''}`;
}

function isWorse(actual: Standing, other: Standing, lab: string): boolean {
  const points = ({ labs }: Standing): Rational =>
    Rational.sum(labs.flatMap((one) => (one.lab === lab ? (scoreOf(one) ?? []) : [])));
  // Early in the term, both grades can be at their minimum of 0.
  const unbounded = ({ grade }: Standing): Rational => (grade.mean ?? Rational.ZERO).minus(grade.slipCost);
  // A later lab can fail for lack of the free days that this one uses.
  const failsLab = other.labs.some(({ line }, index) => line.passed && !actual.labs[index]?.line.passed);
  return failsLab || points(other).exceeds(points(actual)) || unbounded(other).exceeds(unbounded(actual));
}

/** The ungraded pushes that may count, or that may show that the late code which counts was pushed earlier. */
function pendingRows(
  course: DatedCourse,
  { counted: { submission, because }, submissions, dueDates, daysLate }: LabStanding,
  work: OwnerWork | undefined,
): readonly SubmissionRow[] {
  if (work === undefined || work.ungraded.length === 0) return [];
  const last = lastPushed(submissions, dueDates.cutoff)?.push;
  const lateCode =
    daysLate === 0
      ? undefined
      : work.pushes.find(({ commit }) => commit === submission?.first.commit)?.codeHash;
  return work.ungraded.filter((row) => {
    const at = row.submittedAt;
    if (
      lateCode !== undefined &&
      row.codeHash === lateCode &&
      submission !== undefined &&
      comparePushes({ ...row, at }, submission.first) < 0
    )
      return true;
    if (because === 'chosen') return false;
    if (at === undefined) return true;
    return (
      isBy(at, dueDates.cutoff) &&
      (course.counts === 'best' ||
        last === undefined ||
        comparePushes({ ...row, at, commit: last.commit }, last) >= 0)
    );
  });
}

/** The reasons why the version that counts isn't known yet. */
export function versionBlockers(
  course: DatedCourse,
  standing: LabStanding,
  work: OwnerWork | undefined,
): string[] {
  const { counted } = standing;
  const blockers: string[] = [];
  blockers.push(...pendingRows(course, standing, work).map(({ source }) => `not graded yet: ${source}`));
  for (const { first } of counted.undated)
    blockers.push(`commit ${first.commit.slice(0, 12)} has no submission time; add it to submissions.csv`);
  if (counted.submission?.trusted === false)
    blockers.push(
      `the submission time is only the date of commit ${counted.submission.first.commit.slice(0, 12)}, which can be set to anything; enter the time in submissions.csv with timeSource "staff"`,
    );
  return blockers;
}

export function versionFlags(
  course: DatedCourse,
  { counted, submissions, daysLate, dueDates }: LabStanding,
  work: OwnerWork | undefined,
): string[] {
  const { submission, tooLate, because } = counted;
  const flags: string[] = [];
  // `deadline` doesn't grade these pushes, but during the term they can mean that an extension is missing.
  const skipped =
    course.slipDays.maxLateDays === undefined
      ? []
      : (work?.ungraded ?? []).filter(
          ({ submittedAt: at }) => at !== undefined && !isBy(at, dueDates.cutoff),
        );
  const ignoredCount = tooLate.length + skipped.length;
  if (ignoredCount > 0 && because !== 'chosen')
    flags.push(`${countOf(ignoredCount, 'submission')} ${tooLateText(course, dueDates)} ignored`);
  if (submission?.first.code === undefined || daysLate === 0 || because === 'chosen') return flags;
  const twin = submissions
    .slice(0, submissions.indexOf(submission))
    .find(({ first, points }) => first.code === submission.first.code && points !== submission.points);
  if (twin !== undefined)
    flags.push(
      `late commit ${formatVersion(submission)} and commit ${formatVersion(twin)}, although only comments or formatting differ; grade the lab again, or choose one of them in choices.csv`,
    );
  return flags;
}
