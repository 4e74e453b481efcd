import { Temporal } from 'temporal-polyfill';
import { type Adjustment, inForce, labAdjustment } from './adjustments.ts';
import { type Approval, approvalsOf } from './approval.ts';
import type { Grades, LabAssessment, StudentRecord } from './assessment.ts';
import type { DatedCourse } from './course.ts';
import { dueDatesOf } from './due-dates.ts';
import { chargedDays, gradeLabs, type LabLine, type Work } from './lab-grade.ts';
import { labNumber } from './lab-id.ts';
import { limitedScore } from './limit.ts';
import { withOutlook } from './outlook.ts';
import { Rational } from './rational.ts';
import { inRecordedOrder } from './recorded-order.ts';
import { resitsOf } from './resits.ts';
import { firstAttemptResult, type LabFacts, laterResults, type Picked, standingResult } from './standing.ts';
import { windowsOf } from './windows.ts';

export type {
  Choice,
  Exemption,
  Extension,
  Grades,
  LabAssessment,
  LabSubmissions,
  StudentRecord,
} from './assessment.ts';
export { daysLateOf, dueDatesOf } from './due-dates.ts';
export { type Picked, workOf } from './standing.ts';

/**
 * Computes the grades of one student, with the submissions in `pick` if it is given. Throws `RangeError` if a choice by staff
 * is invalid.
 */
export function gradesOf(course: DatedCourse, record: StudentRecord, pick?: Picked): Grades {
  const rows = inForce(inRecordedOrder(record.adjustments, course.timeZone));
  const results = resultsInOrder(course, record, rows, pick);
  const grade = gradeLabs(course, new Map(results.map(({ inputs, work }) => [inputs.lab, work])));
  const approvals = approvalsOf(course, rows, record.exemptions);
  const labs = results.flatMap(({ inputs }) => {
    const line = grade.labs.find(({ lab }) => lab === inputs.lab);
    return line === undefined ? [] : [withVerdict(inputs, line, approvals.get(inputs.lab))];
  });
  const general = rows.filter(({ lab }) => lab === undefined);
  const held =
    labs.some(({ adjustment }) => adjustment.held) || general.some(({ kind }) => kind === 'misconduct');
  return withOutlook(course, { login: record.login, labs, grade, general, held }, record.marks);
}

/** A lab's outcome, and what it was computed from. */
interface LabResult {
  readonly inputs: Omit<LabAssessment, 'line' | 'approval' | 'passed' | 'isWaiting' | 'isOpen'>;
  readonly work: Work;
}

/** Labs are decided in order, each with the slip days that the earlier ones leave. */
function resultsInOrder(
  course: DatedCourse,
  record: StudentRecord,
  rows: readonly Adjustment[],
  pick: Picked | undefined,
): LabResult[] {
  let freeDays = course.slipDays.free;
  return course.labs
    .toSorted((a, b) => labNumber(a.id) - labNumber(b.id))
    .map(({ id }) => {
      const result = resultOf(factsOf(course, record, rows, id, freeDays), pick);
      freeDays = Math.max(0, freeDays - chargedDays(result.work));
      return result;
    });
}

function factsOf(
  course: DatedCourse,
  record: StudentRecord,
  rows: readonly Adjustment[],
  lab: string,
  freeDays: number,
): LabFacts {
  const adjustment = labAdjustment(rows, lab);
  const dueDates = dueDatesOf(course, lab, record.extensions, adjustment.forgivenDays);
  const resits = resitsOf(course, adjustment.rows, dueDates.cutoff);
  const windows = windowsOf(dueDates.cutoff, resits);
  const { submissions = [], choice } = (adjustment.isCarried ? undefined : record.work.get(lab)) ?? {};
  const exemption = record.exemptions.find((one) => one.lab === lab);
  const weights = (): Rational => weightsOf(course, record);
  return {
    course,
    lab,
    dueDates,
    resits,
    windows,
    submissions,
    choice,
    exemption,
    adjustment,
    freeDays,
    weights,
  };
}

/** Each window has a result, and the best one stands. */
function resultOf(facts: LabFacts, pick: Picked | undefined): LabResult {
  const { lab, dueDates, resits, windows, submissions, choice, exemption, adjustment } = facts;
  const first = firstAttemptResult(facts, windows[0], pick);
  const later = laterResults(facts, first);
  const { window, counted, daysLate, work } = standingResult(facts, first, later);
  const cutoff = window.resit === undefined ? window.end : first.window.end;
  const lastStart = resits.at(-1)?.from ?? dueDates.cutoff;
  const earlier = later.filter(({ window: { end } }) => Temporal.Instant.compare(end, lastStart) <= 0);
  const submission = exemption === undefined ? counted.submission : undefined;
  const inputs = {
    lab,
    dueDates: { deadline: dueDates.deadline, extension: dueDates.extension, cutoff },
    windows,
    submissions,
    choice,
    counted,
    exemption,
    adjustment,
    limit: submission?.first.limit && limitedScore(submission, adjustment).limit,
    resits,
    resit: window.resit,
    beforeResit: standingResult(facts, first, earlier).work,
    daysLate,
  };
  return { inputs, work };
}

/** A lab is passed with enough points, no failed oral exam, and its approval if it needs one. */
function withVerdict(
  inputs: LabResult['inputs'],
  line: LabLine,
  approval: Approval | undefined,
): Omit<LabAssessment, 'isOpen'> {
  const isEnough = line.passed && !inputs.adjustment.oralNotPassed;
  const state = approval?.state ?? 'approved';
  return {
    line,
    approval,
    passed: isEnough && state === 'approved',
    isWaiting: isEnough && state === 'waiting',
    ...inputs,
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
