import { Temporal } from 'temporal-polyfill';
import { adjustedScore, inForce, type LabAdjustment, labAdjustment } from './adjustments.ts';
import { approvalsOf } from './approval.ts';
import type { DueDates, Exemption, Extension, Grades, LabAssessment, StudentRecord } from './assessment.ts';
import { bestInLab } from './best-in-lab.ts';
import type { DatedCourse } from './course.ts';
import { chargedDays, gradeLabs, isPractice, labLine, type Work } from './lab-grade.ts';
import { labNumber } from './lab-id.ts';
import { daysLate, lastInstant } from './lateness.ts';
import { ledgerLine } from './ledger.ts';
import { limitedScore } from './limit.ts';
import { withOutlook } from './outlook.ts';
import { Rational } from './rational.ts';
import { isInResit, type Resit, resitsOf } from './resits.ts';
import { countedSubmission, type Submission } from './submissions.ts';

export type {
  Choice,
  Exemption,
  Extension,
  Grades,
  LabAssessment,
  LabSubmissions,
  StudentRecord,
} from './assessment.ts';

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
    const usual = dueDatesOf(course, id, record.extensions, adjustment.forgivenDays);
    const resits = resitsOf(course, adjustment.rows, usual.cutoff);
    const dueDates = { ...usual, cutoff: resits[0]?.from ?? usual.cutoff };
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
    const { submissions = [], choice } = (adjustment.isCarried ? undefined : record.work.get(id)) ?? {};
    const resitOf = ({ first }: Submission): Resit | undefined =>
      resits.find((one) => isInResit(one, first.at));
    const chosen = submissions.find(
      ({ commits }) => choice && commits.some((commit) => commit.startsWith(choice.commit)),
    );
    const first = countedSubmission(
      submissions.filter((one) => resitOf(one) === undefined),
      dueDates.cutoff,
      chosen && resitOf(chosen) ? undefined : choice?.commit,
      course.counts === 'best' ? best : undefined,
    );
    const picked = pick?.get(id);
    let submission = pick === undefined || (picked && resitOf(picked)) ? first.submission : picked;
    let { daysLate, work } = outcomeOf(submission);
    const days = chargedDays(work);
    const worthOf = (one: Work): Rational => {
      const { passed, counted } = labLine(course, id, one, ledgerLine(id, days, freeDays));
      return (counted ?? (one.kind === 'exempt' ? Rational.ZERO : one.score)).plus(
        Rational.of(passed ? 1000 : 0),
      );
    };
    let resit: Resit | undefined;
    let beforeResit = work;
    // The better attempt counts.
    for (const attempt of exemption === undefined ? resits : []) {
      beforeResit = work;
      const own = submissions.filter((one) => resitOf(one) === attempt);
      const last = countedSubmission(own, attempt.end).submission;
      for (const one of chosen && own.includes(chosen)
        ? [chosen]
        : course.counts === 'best'
          ? own
          : last
            ? [last]
            : []) {
        const score = Rational.min(limitedScore(one, adjustment).score, Rational.of(attempt.cap ?? 100));
        const again: Work = { kind: 'handed-in', score, days, isResit: true };
        if (submission === undefined || worthOf(again).exceeds(worthOf(work)))
          [submission, work, resit] = [one, again, attempt];
      }
    }
    const counted = resit === undefined ? first : ({ ...first, because: 'resit' } as const);
    freeDays = Math.max(0, freeDays - days);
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
      resits,
      resit,
      beforeResit,
      daysLate,
      approval: approvals.get(id),
    };
    return { inputs, work };
  });
  const grade = gradeLabs(course, new Map(prepared.map(({ inputs, work }) => [inputs.lab, work])));
  const labs = prepared.flatMap(({ inputs }): Omit<LabAssessment, 'isOpen'>[] => {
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
  const held =
    labs.some(({ adjustment }) => adjustment.held) || general.some(({ kind }) => kind === 'misconduct');
  return withOutlook(course, { login: record.login, labs, grade, general, held }, record.marks);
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
