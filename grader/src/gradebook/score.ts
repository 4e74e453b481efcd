import { isDeepStrictEqual } from 'node:util';
import type { DatedCourse } from '../course/policy/course.ts';
import { Rational } from '../course/policy/rational.ts';
import {
  deductionOf,
  givenScore,
  type LabStanding,
  type Standing,
  type StudentRecord,
  standingOf,
} from '../course/policy/standing.ts';
import { counted } from '../plain-text.ts';
import { UsageError } from '../usage-error.ts';
import type { Release, ReleasedScore } from './releases.ts';

/** A student's current score in one lab, as a release records it. */
export function releasedScore(standing: LabStanding): ReleasedScore {
  if (standing.exemption !== undefined) return { exempt: true };
  const { days } = standing.line.ledger;
  const points = givenScore(standing)?.toDecimal();
  const deducted = deductionOf(standing)?.toDecimal();
  return {
    ...(points === undefined ? {} : { points }),
    ...(deducted === undefined ? {} : { deducted }),
    ...(days === 0 ? {} : { days }),
    ...(standing.limit?.isCostly ? { limitedTo: standing.limit.points } : {}),
    ...(standing.limit?.liftedBy ? { limitLifted: true } : {}),
    ...(standing.adjustment.oralNotPassed ? { oralNotPassed: true } : {}),
  };
}

export function formatScore(score: ReleasedScore): string {
  const { points = 'no', days, deducted, oralNotPassed, exempt } = score;
  if (exempt) return 'exempt';
  const late = days === undefined ? '' : `, ${counted(days, 'day')} charged`;
  const cost = deducted === undefined ? '' : ` (${deducted} deducted)`;
  return `${points} ${points === '1' ? 'point' : 'points'}${limitSuffix(score)}${late}${cost}${oralNotPassed ? ', oral exam not passed' : ''}`;
}

/** Follows the points of a score. */
export function limitSuffix({ limitedTo, limitLifted }: ReleasedScore): string {
  if (limitLifted) return ' (limit lifted)';
  return limitedTo === undefined ? '' : ' (limited)';
}

/** A student's score in one lab, for all outputs. */
export interface ShownScore {
  readonly status: 'draft' | 'released' | 'changed';
  /** The only score that students and Canvas get. Undefined for a draft. */
  readonly released: ReleasedScore | undefined;
  /** What the next release would record. Only for staff. */
  readonly current: ReleasedScore;
}

/** `release` is the last one to this student. */
export function shownScore(release: Release | undefined, login: string, standing: LabStanding): ShownScore {
  const current = releasedScore(standing);
  if (release === undefined) return { status: 'draft', released: undefined, current };
  const released = release.scores?.[login.toLowerCase()] ?? current;
  return { status: isDeepStrictEqual(released, current) ? 'released' : 'changed', released, current };
}

export function pointsOf({ points }: ReleasedScore): Rational | undefined {
  return points
    ?.split('/')
    .map(Rational.parse)
    .reduce((numerator, denominator) => numerator.over(denominator));
}

/** Describes how a student's score changed since its release, if it did. */
export function changesSince(release: Release | undefined, login: string, standing: LabStanding): string[] {
  const { status, released, current } = shownScore(release, login, standing);
  if (released === undefined || status !== 'changed') return [];
  return [
    `changed from ${formatScore(released)} to ${formatScore(current)} since the release; release the lab again`,
  ];
}

export interface Records {
  readonly course: DatedCourse;
  readonly recordOf: (login: string, lab?: string) => StudentRecord;
}

/** Throws `UsageError` if the course has no such lab. */
export function labStandingOf(book: Records, login: string, lab: string): LabStanding {
  const own = standingForLab(book, login, lab).labs.find((one) => one.lab === lab);
  if (own === undefined) throw new UsageError(`The course has no ${lab}.`);
  return own;
}

/** The grades that decide one lab's score. Reads the results of other labs only if their late days can change it. */
export function standingForLab({ course, recordOf }: Records, login: string, lab: string): Standing {
  const alone = standingOf(course, recordOf(login, lab));
  const sharesDays =
    course.slipDays.mode === 'lab-score' && alone.labs.some(({ line }) => line.ledger.days > 0);
  return sharesDays ? standingOf(course, recordOf(login)) : alone;
}
