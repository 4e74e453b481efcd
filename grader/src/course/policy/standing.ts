import { Temporal } from 'temporal-polyfill';
import { type Adjustment, adjustedScore, inForce, type LabAdjustment, labAdjustment } from './adjustments.ts';
import type { DatedCourse } from './course.ts';
import { gradeLabs, isPractice, type LabGrade, type LabLine, type Work } from './lab-grade.ts';
import { labNumber } from './lab-id.ts';
import { type Deadline, daysLate, lastInstant } from './lateness.ts';
import { type AppliedLimit, limitedScore } from './limit.ts';
import { Rational } from './rational.ts';
import { type Counted, countedSubmission, type Submission } from './submissions.ts';

/** A later deadline for one student and lab. */
export interface Extension {
  readonly lab: string;
  /** Local time in the course's time zone, such as `2020-02-23T23:59`. */
  readonly until: string;
  readonly reason: string;
  readonly source: string;
}

export interface Exemption {
  readonly lab: string;
  readonly reason: string;
  readonly source: string;
}

/** A decision by staff about which submission counts. */
export interface Choice {
  readonly commit: string;
  readonly reason: string;
  readonly source: string;
}

/** The submissions of a student or group for one lab. */
export interface LabSubmissions {
  readonly submissions: readonly Submission[];
  readonly choice: Choice | undefined;
}

/** Everything that determines the grades of one student. */
export interface StudentRecord {
  readonly login: string;
  /** By lab. */
  readonly work: ReadonlyMap<string, LabSubmissions>;
  readonly extensions: readonly Extension[];
  readonly exemptions: readonly Exemption[];
  /** Including revoked ones. */
  readonly adjustments: readonly Adjustment[];
  /** Points for the project and the exam, once they are graded. */
  readonly project: Rational | undefined;
  readonly exam: Rational | undefined;
}

/** When a lab is due for one student. */
interface DueDates {
  readonly deadline: Deadline;
  /** The extension that set this deadline, if any. */
  readonly extension: Extension | undefined;
  /** Later submissions are ignored. This is the course's last day, or a later extension. */
  readonly cutoff: Temporal.Instant;
}

/** One student's result in one lab, with everything that it was computed from. */
export interface LabStanding {
  readonly lab: string;
  readonly line: LabLine;
  readonly dueDates: DueDates;
  readonly counted: Counted;
  readonly submissions: readonly Submission[];
  readonly choice: Choice | undefined;
  readonly exemption: Exemption | undefined;
  readonly adjustment: LabAdjustment;
  readonly limit: AppliedLimit | undefined;
  /** Including days that are not charged. */
  readonly daysLate: number;
  /** False if the oral exam was not passed. */
  readonly passed: boolean;
}

/** The grades of one student. */
export interface Standing {
  readonly login: string;
  readonly labs: readonly LabStanding[];
  readonly grade: LabGrade;
  /** Whether the student passed all labs, the lab grade and the oral exam. Undefined if it depends on a missing lab grade. */
  readonly labPartPassed: boolean | undefined;
  /** Adjustments in force that apply to all labs. */
  readonly general: readonly Adjustment[];
  /** A misconduct case is open. */
  readonly held: boolean;
  /** The final grade in points. Undefined while a part is missing. */
  readonly final: Rational | undefined;
  readonly finalPassed: boolean | undefined;
}

/** When `lab` is due for a student. The latest extension counts, unless it is earlier than the deadline. */
export function dueDatesOf(course: DatedCourse, lab: string, extensions: readonly Extension[]): DueDates {
  const entry = course.labs.find(({ id }) => id === lab);
  if (entry === undefined) throw new RangeError(`${lab} is not in the course`);
  const { timeZone } = course;
  const { graceMinutes } = course.slipDays;
  // Local times in ISO 8601 can be compared as strings.
  const extension = extensions
    .filter((one) => one.lab === lab && one.until > entry.deadline)
    .reduce<Extension | undefined>(
      (latest, one) => (latest === undefined || one.until > latest.until ? one : latest),
      undefined,
    );
  const deadline = { local: extension?.until ?? entry.deadline, timeZone };
  const lastDay = lastInstant({ local: course.lastDay, timeZone }, graceMinutes);
  const due = lastInstant(deadline, graceMinutes);
  return { deadline, extension, cutoff: Temporal.Instant.compare(due, lastDay) > 0 ? due : lastDay };
}

/** The submission to count for each lab. Undefined means no submission. */
export type Picked = ReadonlyMap<string, Submission | undefined>;

/**
 * Computes the grades of one student, with the submissions in `pick` if it is given. Throws `RangeError` if a choice by staff
 * is invalid.
 */
export function standingOf(course: DatedCourse, record: StudentRecord, pick?: Picked): Standing {
  const rows = inForce(record.adjustments);
  const entries = [...course.labs].sort((a, b) => labNumber(a.id) - labNumber(b.id));
  const prepared = entries.map(({ id }) => {
    const dueDates = dueDatesOf(course, id, record.extensions);
    const { submissions = [], choice } = record.work.get(id) ?? {};
    const counted = countedSubmission(submissions, dueDates.cutoff, choice?.commit);
    const submission = pick === undefined ? counted.submission : pick.get(id);
    const exemption = record.exemptions.find(({ lab }) => lab === id);
    const adjustment = labAdjustment(rows, id);
    const daysLate = submission === undefined ? 0 : daysLateOf(course, dueDates, submission);
    const work = workOf(exemption, adjustment, submission, isPractice(course, id) ? 0 : daysLate);
    const inputs = {
      lab: id,
      dueDates,
      submissions,
      choice,
      counted: { ...counted, submission },
      exemption,
      adjustment,
      limit:
        exemption === undefined
          ? submission?.first.limit && limitedScore(submission, adjustment).limit
          : undefined,
      daysLate,
    };
    return { inputs, work };
  });
  const grade = gradeLabs(course, new Map(prepared.map(({ inputs, work }) => [inputs.lab, work])));
  const labs = prepared.flatMap(({ inputs }): LabStanding[] => {
    const line = grade.labs.find(({ lab }) => lab === inputs.lab);
    return line === undefined
      ? []
      : [{ line, passed: line.passed && !inputs.adjustment.oralNotPassed, ...inputs }];
  });
  const general = rows.filter(({ lab }) => lab === undefined);
  const isFailed =
    general.some(({ kind }) => kind === 'oral-not-passed') ||
    labs.some(({ lab, passed }) => !passed && !isPractice(course, lab));
  const labPartPassed = isFailed ? false : grade.passed;
  return {
    login: record.login,
    labs,
    grade,
    labPartPassed,
    general,
    held: labs.some(({ adjustment }) => adjustment.held) || general.some(({ kind }) => kind === 'misconduct'),
    ...finalOf(course, record, grade.grade, labPartPassed),
  };
}

/** How many days late a submission is. 0 if its time is unknown. */
export function daysLateOf(course: DatedCourse, { deadline }: DueDates, { at }: Submission): number {
  return at === undefined ? 0 : daysLate(deadline, at, course.slipDays.graceMinutes);
}

/** The outcome of a lab with this submission and these adjustments. */
export function workOf(
  exemption: Exemption | undefined,
  adjustment: LabAdjustment,
  submission: Submission | undefined,
  late: number,
): Work {
  if (exemption !== undefined) return { kind: 'exempt' };
  if (submission === undefined) return { kind: 'nothing', score: adjustedScore(Rational.ZERO, adjustment) };
  return {
    kind: 'handed-in',
    score: limitedScore(submission, adjustment).score,
    days: Math.max(0, late - adjustment.forgivenDays),
  };
}

function finalOf(
  course: DatedCourse,
  { project, exam }: StudentRecord,
  labs: Rational | undefined,
  labPartPassed: boolean | undefined,
): Pick<Standing, 'final' | 'finalPassed'> {
  const shares = course.finalGrade;
  // A part without a share doesn't exist. The lab part must always be passed.
  const marks = [
    { share: shares.project, points: project },
    { share: shares.exam, points: exam },
  ].filter(({ share }) => share > 0);
  if (labPartPassed === undefined || marks.some(({ points }) => points === undefined))
    return { final: undefined, finalPassed: undefined };
  const parts = shares.labs > 0 ? [{ share: shares.labs, points: labs }, ...marks] : marks;
  const weighted = parts.flatMap(({ share, points }) => points?.times(Rational.of(share)) ?? []);
  return {
    final: weighted.length < parts.length ? undefined : Rational.sum(weighted).over(Rational.of(100)),
    finalPassed: labPartPassed && marks.every(({ points }) => points?.exceeds(Rational.of(course.passAbove))),
  };
}

/** A lab's score in all outputs: after adjustments and, in mode `lab-score`, extra days. Undefined if the student is exempt. */
export function scoreOf({ line }: LabStanding): Rational | undefined {
  return line.work.kind === 'exempt' ? undefined : (line.counted ?? line.work.score);
}

/** The points that extra days took off a lab's own score, if any. */
export function deductionOf({ line: { work, counted } }: LabStanding): Rational | undefined {
  if (work.kind === 'exempt' || counted === undefined || counted.equals(work.score)) return undefined;
  return work.score.minus(counted);
}

/** Like `scoreOf`, but undefined if there is neither a submission nor an adjustment of the score. */
export function givenScore(standing: LabStanding): Rational | undefined {
  const { adjustment, line } = standing;
  const isGiven = adjustment.setTo !== undefined || adjustment.rows.some(({ kind }) => kind === 'points');
  return line.work.kind === 'nothing' && !isGiven ? undefined : scoreOf(standing);
}
