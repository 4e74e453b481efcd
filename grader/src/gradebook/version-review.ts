import { Temporal } from 'temporal-polyfill';
import { counted as countOf } from '../plain-text.ts';
import type { OwnerWork } from './book.ts';
import type { DatedCourse } from './policy/course.ts';
import { type LabStanding, type Standing, type StudentRecord, standingOf } from './policy/standing.ts';
import type { SubmissionRow } from './submissions.ts';

interface LateFlag {
  readonly kind: 'late';
  readonly text: string;
  readonly summary: string;
}

/** Flags a late submission that costs more points for its days than it earns. */
export function flagHarmfulSubmission(
  course: DatedCourse,
  record: StudentRecord,
  { grade, labs }: Standing,
  { lab, line }: LabStanding,
): LateFlag[] {
  if (line.work.kind !== 'handed-in' || line.ledger.days === 0 || grade.grade === undefined) return [];
  const others = labs.map((one) => [one.lab, one.lab === lab ? undefined : one.counted.submission] as const);
  const without = standingOf(course, record, new Map(others)).grade.grade;
  if (without === undefined || !without.exceeds(grade.grade)) return [];
  const summary = 'the late submission lowers the lab grade';
  const butFailed = line.passed ? ', but the lab would not be passed' : '';
  return [
    {
      kind: 'late',
      summary,
      text: `${summary}: without it, the grade would be ${without.toFixed2()} instead of ${grade.grade.toFixed2()}${butFailed}`,
    },
  ];
}

/** The ungraded submissions that may count: older ones can't, nor can any if staff chose one. */
export function pendingRows(
  { counted, dueDates }: LabStanding,
  work: OwnerWork | undefined,
): readonly SubmissionRow[] {
  if (counted.because === 'chosen') return [];
  const from = counted.submission?.at;
  return (work?.ungraded ?? []).filter(({ submittedAt }) => {
    if (submittedAt === undefined) return true;
    const at = Temporal.Instant.from(submittedAt);
    const isInTime = Temporal.Instant.compare(at, dueDates.cutoff) <= 0;
    return isInTime && (from === undefined || Temporal.Instant.compare(at, from) >= 0);
  });
}

/** The reasons why the version that counts isn't known yet. */
export function versionBlockers(standing: LabStanding, work: OwnerWork | undefined): string[] {
  const { counted } = standing;
  const blockers: string[] = [];
  blockers.push(...pendingRows(standing, work).map(({ source }) => `not graded yet: ${source}`));
  for (const { first } of counted.undated)
    blockers.push(`commit ${first.commit.slice(0, 12)} has no submission time; add it to submissions.csv`);
  if (counted.submission?.trusted === false)
    blockers.push(
      `the submission time is only the date of commit ${counted.submission.first.commit.slice(0, 12)}, which can be set to anything; enter the time in submissions.csv with timeSource "staff"`,
    );
  return blockers;
}

export function versionFlags({ counted, submissions }: LabStanding): string[] {
  const { submission, tooLate, because } = counted;
  const flags: string[] = [];
  if (tooLate.length > 0 && because !== 'chosen')
    flags.push(`${countOf(tooLate.length, 'submission')} after the last day ignored`);
  for (const one of submissions.filter(({ isRestored }) => isRestored)) {
    if (one !== submission)
      flags.push(
        `the last push restored the files of ${one.first.commit.slice(0, 12)}, but a later version counts; if that is wrong, choose this commit in choices.csv`,
      );
  }
  return flags;
}
