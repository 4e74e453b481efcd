import { Temporal } from 'temporal-polyfill';
import { type Adjustment, adjustedScore, inForce, type LabAdjustment, labAdjustment } from './adjustments.ts';
import { type Approval, approvalsOf } from './approval.ts';
import { bestInLab } from './best-in-lab.ts';
import type { DatedCourse } from './course.ts';
import { type FinalGrade, finalGradeOf } from './final-grade.ts';
import { chargedDays, gradeLabs, isPractice, type LabGrade, type LabLine, type Work } from './lab-grade.ts';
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
  /** Points for the other parts of the final grade that are graded, by name. */
  readonly marks: ReadonlyMap<string, Rational>;
}

/** When a lab is due for one student. */
interface DueDates {
  readonly deadline: Deadline;
  /** The extension that set this deadline, if any. */
  readonly extension: Extension | undefined;
  /** Later submissions are ignored. This is the course's last day or a later extension, unless `maxLateDays` ends earlier. */
  readonly cutoff: Temporal.Instant;
}

/** One student's result in one lab, with everything that it was computed from. */
export interface LabAssessment {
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
  /** Undefined if the student needs none. */
  readonly approval: Approval | undefined;
  /** False if the oral exam was not passed, or an approval is missing. */
  readonly passed: boolean;
  /** Only the approval is missing, and an attempt is left. */
  readonly isWaiting: boolean;
}

/** The grades of one student. */
export interface Grades extends FinalGrade {
  readonly login: string;
  readonly labs: readonly LabAssessment[];
  readonly grade: LabGrade;
  /** Whether the student passed all labs, the lab grade and the oral exam. Undefined if it depends on a missing lab grade or approval. */
  readonly labPartPassed: boolean | undefined;
  /** Adjustments in force that apply to all labs. */
  readonly general: readonly Adjustment[];
  /** A misconduct case is open. */
  readonly held: boolean;
}

/** When `lab` is due for a student. The latest extension counts, unless it is earlier than the deadline. */
export function dueDatesOf(
  course: DatedCourse,
  lab: string,
  extensions: readonly Extension[],
  forgivenDays = 0,
): DueDates {
  const entry = course.labs.find(({ id }) => id === lab);
  if (entry === undefined) throw new RangeError(`${lab} is not in the course`);
  const { timeZone } = course;
  const { graceMinutes, maxLateDays } = course.slipDays;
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
  const end = Temporal.Instant.compare(due, lastDay) > 0 ? due : lastDay;
  if (maxLateDays === undefined || entry.grading === 'practice') return { deadline, extension, cutoff: end };
  const latest = lastInstant(deadline, graceMinutes, maxLateDays + forgivenDays);
  return { deadline, extension, cutoff: Temporal.Instant.compare(latest, end) < 0 ? latest : end };
}

/** The submission to count for each lab. Undefined means no submission. */
export type Picked = ReadonlyMap<string, Submission | undefined>;

/**
 * Computes the grades of one student, with the submissions in `pick` if it is given. Throws `RangeError` if a choice by staff
 * is invalid.
 */
export function gradesOf(course: DatedCourse, record: StudentRecord, pick?: Picked): Grades {
  const rows = inForce(record.adjustments);
  const entries = [...course.labs].sort((a, b) => labNumber(a.id) - labNumber(b.id));
  const approvals = approvalsOf(course, rows, record.exemptions);
  let freeDays = course.slipDays.free;
  const prepared = entries.map(({ id }) => {
    const exemption = record.exemptions.find(({ lab }) => lab === id);
    const adjustment = labAdjustment(rows, id);
    const dueDates = dueDatesOf(course, id, record.extensions, adjustment.forgivenDays);
    const outcomeOf = (submission: Submission | undefined): { daysLate: number; work: Work } => {
      const daysLate = submission === undefined ? 0 : daysLateOf(course, dueDates, submission);
      return {
        daysLate,
        work: workOf(exemption, adjustment, submission, isPractice(course, id) ? 0 : daysLate),
      };
    };
    const best = (accepted: readonly Submission[]): Submission | undefined => {
      const options = accepted.map((submission) => ({ submission, ...outcomeOf(submission) }));
      return bestInLab(course, id, options, { freeDays, weights: weightsOf(course, record) });
    };
    const { submissions = [], choice } = record.work.get(id) ?? {};
    const counted = countedSubmission(
      submissions,
      dueDates.cutoff,
      choice?.commit,
      course.counts === 'best' ? best : undefined,
    );
    const submission = pick === undefined ? counted.submission : pick.get(id);
    const { daysLate, work } = outcomeOf(submission);
    freeDays = Math.max(0, freeDays - chargedDays(work));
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
      approval: approvals.get(id),
    };
    return { inputs, work };
  });
  const grade = gradeLabs(course, new Map(prepared.map(({ inputs, work }) => [inputs.lab, work])));
  const labs = prepared.flatMap(({ inputs }): LabAssessment[] => {
    const line = grade.labs.find(({ lab }) => lab === inputs.lab);
    if (line === undefined) return [];
    const isEnough = line.passed && !inputs.adjustment.oralNotPassed;
    const state = inputs.approval?.state ?? 'approved';
    return [
      {
        line,
        passed: isEnough && state === 'approved',
        isWaiting: isEnough && state === 'waiting',
        ...inputs,
      },
    ];
  });
  const general = rows.filter(({ lab }) => lab === undefined);
  const isFailed =
    grade.passed === false ||
    general.some(({ kind }) => kind === 'oral-not-passed') ||
    labs.some(({ lab, passed, isWaiting }) => !passed && !isWaiting && !isPractice(course, lab));
  const labPartPassed = isFailed ? false : labs.some(({ isWaiting }) => isWaiting) ? undefined : grade.passed;
  return {
    login: record.login,
    labs,
    grade,
    labPartPassed,
    general,
    held: labs.some(({ adjustment }) => adjustment.held) || general.some(({ kind }) => kind === 'misconduct'),
    ...finalGradeOf(course, record.marks, grade.grade, labPartPassed),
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

/** The sum of the weights of the labs from which a student is not exempt. */
export function weightsOf({ labs }: DatedCourse, { exemptions }: StudentRecord): Rational {
  return Rational.sum(
    labs
      .filter(({ id }) => !exemptions.some(({ lab }) => lab === id))
      .map(({ weight }) => Rational.of(weight ?? 0)),
  );
}

/** A lab's score in all outputs: after adjustments and, in mode `lab-score`, extra days. Undefined if the student is exempt. */
export function scoreOf({ line }: LabAssessment): Rational | undefined {
  return line.work.kind === 'exempt' ? undefined : (line.counted ?? line.work.score);
}

/** The points that extra days took off a lab's own score, if any. */
export function deductionOf({ line: { work, counted } }: LabAssessment): Rational | undefined {
  if (work.kind === 'exempt' || counted === undefined || counted.equals(work.score)) return undefined;
  return work.score.minus(counted);
}

/** Like `scoreOf`, but undefined if there is neither a submission nor an adjustment of the score. */
export function givenScore(assessment: LabAssessment): Rational | undefined {
  const { adjustment, line } = assessment;
  const isGiven = adjustment.setTo !== undefined || adjustment.rows.some(({ kind }) => kind === 'points');
  return line.work.kind === 'nothing' && !isGiven ? undefined : scoreOf(assessment);
}

export function freeDaysLeft({ slipDays }: DatedCourse, { labs }: Grades): number {
  return labs.reduce((days, { line }) => days - line.ledger.free, slipDays.free);
}
